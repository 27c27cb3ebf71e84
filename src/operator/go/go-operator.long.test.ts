// An operator written in Go with its standard library alone, compiled by the Go of this machine, does its work inside the simulation.
import { spawnSync } from 'node:child_process'
import { cpSync, mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterAll, beforeAll, describe, expect, test } from 'vitest'
import type { Resource } from '../../objects/index.ts'
import { standardRegistry } from '../../standard-registry.ts'
import { buildProject, openProject } from '../project/open-project.ts'
import type { ProjectFiles } from '../project/project.ts'
import { readProject } from '../project/read-project.ts'
import { runOperator } from '../run/run.ts'
import type { Deed, PlannedFault } from '../run/trial.ts'

const hasGo = spawnSync('go', ['version']).status === 0

const WEBSITES = 'websites.example.com' as Resource
const SECONDS = 1_000_000

describe.skipIf(!hasGo)(
  hasGo ? 'an operator in Go' : 'an operator in Go (left out: there is no Go)',
  () => {
    let folder: string
    let files: ProjectFiles

    beforeAll(async () => {
      folder = mkdtempSync(join(tmpdir(), 'go-operator-'))
      cpSync('fixtures/operators/websites', folder, { recursive: true })
      const io = { out: () => {}, err: () => {}, environment: process.env, folder, onInterrupt: () => () => {} }
      const options = { keepIn: join(folder, '.seatrial'), environment: process.env }
      files = await buildProject(await readProject(io, ['.']), options)
    }, 600_000)
    afterAll(() => rmSync(folder, { recursive: true, force: true }))

    const play = async (seed: string, faults: readonly PlannedFault[] = []) => {
      const project = await openProject(files)
      const [sample] = project.samples
      const larger = { ...sample!, spec: { text: 'Sale', replicas: 3 } }
      const rest: Deed = { do: 'rest', atMostMicros: 120 * SECONDS }
      const life: Deed[] = [{ do: 'apply', object: sample! }, rest, { do: 'apply', object: larger }, rest]
      return runOperator(project, life, faults, { seed, registry: standardRegistry() })
    }

    test('follows its custom resource with the rights of its ServiceAccount', async () => {
      const { states, exits, requests, output } = await play('1')
      expect(exits).toEqual([])
      expect(requests.filter(({ code }) => code === 403)).toEqual([])
      expect(output.join('')).toContain('started')
      const statuses = states.map(({ objects, isAtRest }) => [
        isAtRest,
        (objects.get(WEBSITES)?.get('default/shop') as { status?: object } | undefined)?.status,
      ])
      expect([statuses[1], statuses[3]]).toEqual([
        [true, { ready: 2 }],
        [true, { ready: 3 }],
      ])
      expect(states[3]?.objects.get('configmaps')?.get('default/shop')).toMatchObject({
        data: { 'index.html': 'Sale' },
      })
    })

    test('the same seed gives the same run, with a crash in it', async () => {
      const crash: PlannedFault = {
        kind: 'operator-crash',
        from: { after: 'write', verb: 'create', resource: 'configmaps', key: 'default/shop', nth: 1, plusMicros: 0 },
        forMicros: 2 * SECONDS,
        parameters: {},
      }
      const [one, again, other] = [await play('7', [crash]), await play('7', [crash]), await play('8', [crash])]
      expect(one.struck).toHaveLength(1)
      expect(one.states.at(-1)?.objects.get(WEBSITES)?.get('default/shop')).toMatchObject({ status: { ready: 3 } })
      expect(again.traceHash).toBe(one.traceHash)
      expect(other.traceHash).not.toBe(one.traceHash)
    })

    test('its own webhook changes and refuses objects', async () => {
      const project = await openProject(files)
      const [sample] = project.samples
      const refused = { ...sample!, spec: { text: 'secret' } }
      const rest: Deed = { do: 'rest', atMostMicros: 60 * SECONDS }
      const life: Deed[] = [{ do: 'apply', object: sample! }, rest, { do: 'apply', object: refused }]
      const { states } = await runOperator(project, life, [], { seed: '1', registry: standardRegistry() })
      expect(states[1]?.objects.get(WEBSITES)?.get('default/shop')?.metadata.annotations).toEqual({
        'example.com/reviewed': 'yes',
      })
      expect(states[2]?.refusal).toContain('this text is secret')
    })

    test('a program that is not changed is not compiled again', async () => {
      const io = { out: () => {}, err: () => {}, environment: process.env, folder, onInterrupt: () => () => {} }
      const lines: string[] = []
      const options = {
        keepIn: join(folder, '.seatrial'),
        environment: process.env,
        onProgress: (line: string) => void lines.push(line),
      }
      const { program } = await buildProject(await readProject(io, ['.']), options)
      expect([program.wasm, lines]).toEqual([files.program.wasm, []])
    })
  },
  600_000,
)
