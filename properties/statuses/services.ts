/** EndpointSlices and Endpoints agree with their Service and its pods. Follows the documentation "EndpointSlices". */
import { isLeftOver } from '../../src/cluster/convergence.ts'
import type { Truth } from '../../src/cluster/index.ts'
import {
  type EndpointSlice,
  isPodReady,
  isPodTerminal,
  keyOf,
  labelsInclude,
  type Pod,
  resolvePort,
  type Service,
} from '../../src/objects/index.ts'
import { subjectOf } from '../system/blocked.ts'
import { type Audit, byController, isLive } from './counts.ts'

/** An endpoint in words, so that two lists of them can be compared. */
function described(name: string, address: string, state: readonly boolean[], ports: readonly string[]): string {
  const words = ['ready', 'serving', 'terminating'].filter((_, index) => state[index])
  return `${name} at ${address} (${[...words, ...ports.toSorted()].join(', ')})`
}

function listedIn(truth: Truth, slices: readonly EndpointSlice[]): readonly string[] {
  return slices.flatMap(({ endpoints, ports = [] }) =>
    endpoints
      .filter((one) => !isLeftOver(truth, one))
      .map(({ targetRef, addresses: [address = ''], conditions = {} }) => {
        const { ready = true, serving = ready, terminating = false } = conditions
        const texts = ports.map(({ port, protocol }) => `${port}/${protocol}`)
        return described(`${targetRef?.name} ${targetRef?.uid}`, address, [ready, serving, terminating], texts)
      }),
  )
}

function wantedOf({ spec }: Service, pod: Pod): string {
  const ports = (spec.ports ?? []).flatMap(({ port, targetPort = port, protocol }) => {
    const number = resolvePort(pod.spec, targetPort, protocol)
    return number === undefined ? [] : [`${number}/${protocol}`]
  })
  const state = [isOffered(spec, pod), isPodReady(pod), !isLive(pod)]
  return described(`${pod.metadata.name} ${pod.metadata.uid}`, pod.status?.podIP ?? '', state, ports)
}

function isOffered({ publishNotReadyAddresses }: Service['spec'], pod: Pod): boolean {
  return publishNotReadyAddresses === true || (isPodReady(pod) && isLive(pod))
}

function selectedBy(truth: Truth, { metadata, spec }: Service): readonly Pod[] {
  return [...truth.list('pods')].filter(
    (pod) =>
      pod.metadata.namespace === metadata.namespace &&
      pod.status?.podIP !== undefined &&
      !isPodTerminal(pod) &&
      labelsInclude(spec.selector, pod.metadata.labels),
  )
}

function* differences(subject: string, list: string, listed: readonly string[], wanted: readonly string[]) {
  const [has, needs] = [new Set(listed), new Set(wanted)]
  for (const entry of needs) if (!has.has(entry)) yield `${subject}: its ${list} lack ${entry}`
  for (const entry of has) if (!needs.has(entry)) yield `${subject}: its ${list} have ${entry}, which is outdated`
}

export const services: Audit = function* ({ truth }) {
  const slicesOf = byController(truth.list('endpointslices'))
  for (const service of [...truth.list('services')].filter(isLive)) {
    const { spec, metadata } = service
    if (spec.type === 'ExternalName') continue
    const subject = subjectOf(service)
    const legacy = truth.get('endpoints', keyOf(service))
    const addresses = (legacy?.subsets ?? []).flatMap((subset) => (subset.addresses ?? []).map(({ ip }) => ip))
    if (spec.selector === undefined) {
      if (legacy === undefined || !isLive(legacy) || addresses.length === 0) continue
      const mirrors = [...truth.list('endpointslices')].filter(
        (slice) =>
          slice.metadata.namespace === metadata.namespace &&
          slice.metadata.labels?.['kubernetes.io/service-name'] === metadata.name,
      )
      const mirrored = mirrors.flatMap(({ endpoints }) => endpoints.flatMap((one) => one.addresses))
      yield* differences(
        subject,
        'mirrored slices',
        mirrored.filter((one) => addresses.includes(one)),
        addresses,
      )
      continue
    }
    const pods = selectedBy(truth, service)
    const wanted = pods.map((pod) => wantedOf(service, pod))
    yield* differences(subject, 'slices', listedIn(truth, slicesOf(metadata.uid)), wanted)
    if (legacy === undefined || !isLive(legacy)) continue
    const offered = pods.filter((pod) => isOffered(spec, pod)).map(({ status }) => status?.podIP ?? '')
    // Endpoints too keep a pod that was not ready when it finished. Only such a Service lists it among the ready ones.
    const ready = (legacy.subsets ?? []).flatMap((subset) => subset.addresses ?? [])
    const listed = ready.filter((one) => spec.publishNotReadyAddresses !== true || !isLeftOver(truth, one))
    yield* differences(
      subject,
      'Endpoints',
      listed.map(({ ip }) => ip),
      offered,
    )
  }
}
