/** A whole check from texts, as a page in the browser makes it: without files, played in this thread. */
import { expect, test } from 'vitest'
import { observe } from '../src/check/observe/observe.ts'
import type { Ask } from '../src/check/occasions/occasion.ts'
import { readGathered } from '../src/check/reading/read-files.ts'
import { SetCheck, type SetCheckOptions } from '../src/check/set-check.ts'
import { parseSettings } from '../src/check/settings/index.ts'
import { standardRegistry } from '../src/standard-registry.ts'
import { answered } from './testing-check.ts'

const WEB = `
apiVersion: apps/v1
kind: Deployment
metadata: {name: web, namespace: shop}
spec:
  replicas: 1
  strategy: {type: Recreate}
  selector: {matchLabels: {app: web}}
  template:
    metadata: {labels: {app: web}}
    spec: {containers: [{name: web, image: web, readinessProbe: {httpGet: {port: 80}}, ports: [{containerPort: 80}]}]}
---
apiVersion: v1
kind: Service
metadata: {name: web, namespace: shop}
spec: {selector: {app: web}, ports: [{port: 80}]}
`

function checkOf(settingsText: string, more: Partial<SetCheckOptions> = {}, text = WEB): SetCheck {
  const file = { text, encoding: 'utf-8', bom: false, lineEnds: '\n' } as const
  const read = readGathered({ files: [{ source: { name: 'k8s/web.yaml', ...file }, isNamed: false }], complaints: [] })
  const { settings } = parseSettings(settingsText, 'seatrial.yaml')
  return new SetCheck(
    { title: 'k8s', rendered: 'as is', ...read },
    { settings, seed: 1, trials: 1, occasions: ['rollout'], findsFixes: false, today: '2026-12-18', ...more },
  )
}

test('an accepted finding stays among the findings, and a replay can be added to it', () => {
  const told: string[] = []
  const replay = { command: 'replay', scenarioId: '1', traceHash: '2', faults: 0, steps: 1 }
  const check = checkOf(
    'version: 1\naccepted: [{finding: update-stops-the-service, object: shop/*, reason: small}]\n',
    {
      onFound: ({ title, places }) => told.push(`${places[0]?.file}:${places[0]?.line} ${title}`),
      onFinding: (finding) => check.addReplay(finding, replay),
    },
  )
  answered(check.run())
  const { findings, occasions, subject } = check.outcome()
  expect(subject).toBe('k8s: Deployment web (1 replica), Service web')
  expect(occasions.map(({ id, verdict }) => `${id} ${verdict}`)).toEqual(['comes-up passed', 'rollout failed'])
  expect(findings).toMatchObject([{ id: 'update-stops-the-service', accepted: { reason: 'small' }, replay }])
  expect(told).toEqual([expect.stringMatching(/^k8s\/web\.yaml:7 /)])
})

test('a check that is ended early has the occasions that were over', () => {
  const check = checkOf('')
  const runs = check.run()
  const { value } = runs.next()
  const registry = standardRegistry()
  runs.next((value as readonly Ask[]).map(({ scenario, options }) => observe(scenario, registry, options)))
  expect(check.outcome()).toMatchObject({ occasions: [{ id: 'comes-up', verdict: 'passed' }], findings: [] })
})

test('an occasion is reported as soon as its own runs have ended, and the plan before', () => {
  const news: string[] = []
  const check = checkOf('', {
    occasions: ['rollout', 'drain'],
    onPlan: (occasions) => news.push(occasions.map(({ id }) => id).join(' ')),
    onOccasion: ({ id, verdict }) => news.push(`${id} ${verdict}`),
  })
  const registry = standardRegistry()
  const play = ({ scenario, options, onSeen }: Ask) => {
    const seen = observe(scenario, registry, options)
    onSeen?.(seen)
    return seen
  }
  const runs = check.run()
  const { value } = runs.next()
  const round = runs.next((value as readonly Ask[]).map(play)).value as readonly Ask[]
  expect(news).toEqual(['comes-up passed', 'rollout drain'])
  // The runs of the other occasion are under way.
  play(round.find(({ scenario }) => scenario.name === 'check-rollout')!)
  expect(news.slice(2)).toEqual(['rollout failed'])
})

test('a zone of one node has the verdict on a lost node, and not before that is known', () => {
  const news: string[] = []
  const check = checkOf('', {
    occasions: ['zone-lost', 'node-lost'],
    onOccasion: ({ id, verdict, remark }) => news.push(`${id} ${verdict} ${remark ?? ''}`),
  })
  answered(check.run())
  expect(news.slice(1)).toEqual(['node-lost failed ', 'zone-lost failed the same as a lost node'])
})

test('once its time is over a check begins nothing new, and says what it left out', () => {
  const options = { occasions: ['rollout', 'scaling'], trials: 3, findsFixes: true, isLate: () => true } as const
  const check = checkOf('', options, WEB.replace('replicas: 1', 'replicas: 2'))
  answered(check.run())
  const { occasions, findings, untested } = check.outcome()
  expect(occasions.map(({ id, trials }) => `${id} ${trials}`)).toEqual(['comes-up 1', 'rollout 1', 'scaling 1'])
  expect(findings.map(({ id, fix }) => [id, fix])).toEqual([
    ['update-stops-the-service', undefined],
    ['rollout-loses-requests', undefined],
  ])
  expect(untested).toEqual([
    expect.stringMatching(/^further trials of 2 occasions and fixes for 2 findings: .*--budget/),
  ])
})

test('a page, which cannot load modules, says that the invariants of seatrial.yaml were not judged', () => {
  expect(checkOf('version: 1\ninvariants: [two-zones.ts]').outcome().untested).toEqual([
    expect.stringMatching(/^own invariants \(two-zones\.ts\) were not judged: a page cannot load modules/),
  ])
})
