/** The data about kinds equals the output of its script, and the data written by hand fits to it. */
import { execFileSync } from 'node:child_process'
import { readFileSync } from 'node:fs'
import { expect, test } from 'vitest'
import { fieldsOf, isBuiltInGroup, kindsOf, versionsOf } from './fields.ts'
import { VALUES, ZERO_WILL_DO } from './values.ts'

test('the file is what the script writes', () => {
  const written = execFileSync(process.execPath, ['.ci/kubernetes-fields.mjs', '--print'], { encoding: 'utf8' })
  expect(written).toBe(readFileSync('src/check/reading/kubernetes-fields.ts', 'utf8'))
})

test('kinds by apiVersion, with their scope', () => {
  expect(kindsOf('apps/v1')?.get('Deployment')).toEqual({ type: 'V1Deployment', namespaced: true })
  expect(kindsOf('v1')?.get('Node')).toEqual({ type: 'V1Node', namespaced: false })
  expect(kindsOf('apps/v9')).toBeUndefined()
  expect(versionsOf('ServiceCIDR')[0]).toBe('networking.k8s.io/v1')
  expect([isBuiltInGroup(''), isBuiltInGroup('apps'), isBuiltInGroup('example.com')]).toEqual([true, true, false])
})

test('fields with their types', () => {
  const fields = fieldsOf('V1EnvVar')
  expect(fields.get('name')).toEqual({ shape: 's', isRequired: true })
  expect(fields.get('valueFrom')).toEqual({ shape: 'V1EnvVarSource', isRequired: false })
  expect(fieldsOf('V1Secret').get('data')?.shape).toBe('{}y')
  expect(fieldsOf('V1ResourceRequirements').get('limits')?.shape).toBe('{}q')
})

test.each([...Object.keys(VALUES), ...ZERO_WILL_DO])('%s is a field', (name) => {
  const [type = '', field = ''] = name.split('.')
  expect(fieldsOf(type).has(field)).toBe(true)
})
