/** Service. Models k8s.io/api core/v1 and kubernetes pkg/apis/core (defaults, ValidateService), v1.33. IPv4 only. */
import { copyWith } from '../base/copy.ts'
import { defineKind } from '../base/kind.ts'
import type { Service, ServicePort } from './service-parts.ts'
import { isExternal, validateService, validateServiceUpdate } from './validate-service.ts'

export type { Service, ServicePort } from './service-parts.ts'

const CLIENT_IP_TIMEOUT_SECONDS = 10_800

export const SERVICES = defineKind<'services', Service>({
  resource: 'services',
  group: '',
  kind: 'Service',
  metadataChecks: [1, 0],
  namespaced: true,
  shortNames: ['svc'],
  subresources: ['status'],
  isCore: true,
  createsOnUpdate: true,
  fields: {
    spec: {
      type: 'string',
      clusterIP: 'string',
      clusterIPs: ['string'],
      selector: 'strings-by-name',
      ports: [
        {
          name: 'string',
          protocol: 'string',
          port: 'integer',
          targetPort: 'integer-or-string',
          nodePort: 'integer',
          appProtocol: '-string',
        },
        'port',
      ],
      sessionAffinity: 'string',
      sessionAffinityConfig: { clientIP: { timeoutSeconds: 'integer' } },
      externalTrafficPolicy: 'string',
      internalTrafficPolicy: 'string',
      publishNotReadyAddresses: 'boolean',
      externalName: 'string',
      externalIPs: ['string'],
      ipFamilies: ['-string'],
      ipFamilyPolicy: '-string',
      allocateLoadBalancerNodePorts: '!boolean',
      healthCheckNodePort: '!integer',
      loadBalancerClass: '!string',
      loadBalancerIP: '!string',
      loadBalancerSourceRanges: ['!string'],
      trafficDistribution: 'string',
    },
  },
  needed: [['spec']],
  selectable: {
    'spec.clusterIP': (object) => (object as Service).spec.clusterIP ?? '',
    'spec.type': (object) => (object as Service).spec.type ?? '',
  },
  returnsDeleted: true,
  tableRank: 50,
  columns: {
    header: ['TYPE', 'CLUSTER-IP', 'PORT(S)'],
    row: ({ spec }) => [spec.type ?? 'ClusterIP', spec.clusterIP ?? '<none>', servicePorts(spec.ports ?? [])],
  },
  defaults: defaultService,
  validate: validateService,
  validateUpdate: validateServiceUpdate,
  validateStatusUpdate(errors, { spec, status }) {
    const { ingress = [] } = (status?.loadBalancer ?? {}) as { readonly ingress?: readonly unknown[] }
    if (ingress.length > 0 && spec.type !== 'LoadBalancer')
      errors.forbidden('status.loadBalancer.ingress', "may only be used when `spec.type` is 'LoadBalancer'")
  },
  updated: withoutOldType,
  created: (service, metadata) => copyWith(service, { metadata, status: { loadBalancer: {} } }),
})

/** An empty selector is stored as none: it selects no pod, and people write the Endpoints. */
function withoutEmptySelector(service: Service): Service {
  if (service.spec.selector === undefined || Object.keys(service.spec.selector).length > 0) return service
  const { selector: _selector, ...spec } = service.spec
  return copyWith(service, { spec })
}

function defaultService(given: Service): Service {
  const service = withoutEmptySelector(given)
  const before = service.spec
  const type = before.type || 'ClusterIP'
  const sessionAffinity = before.sessionAffinity || 'None'
  const ports = before.ports?.every(isCompletePort) === true ? before.ports : before.ports?.map(defaultServicePort)
  const isInside = type === 'ClusterIP' || type === 'NodePort' || type === 'LoadBalancer'
  const internalTrafficPolicy = before.internalTrafficPolicy ?? (isInside ? 'Cluster' : undefined)
  const externalTrafficPolicy =
    before.externalTrafficPolicy || (isExternal({ ...before, type }) ? 'Cluster' : undefined)
  const sessionAffinityConfig = affinityConfigOf(before.sessionAffinityConfig, sessionAffinity)
  if (
    before.type === type &&
    before.sessionAffinity === sessionAffinity &&
    before.ports === ports &&
    before.internalTrafficPolicy === internalTrafficPolicy &&
    before.externalTrafficPolicy === externalTrafficPolicy &&
    before.sessionAffinityConfig === sessionAffinityConfig
  ) {
    return service
  }
  const { sessionAffinityConfig: _config, ...rest } = before
  return copyWith(service, {
    spec: copyWith(sessionAffinityConfig === before.sessionAffinityConfig ? before : rest, {
      type,
      sessionAffinity,
      ...(ports === undefined ? {} : { ports }),
      ...(internalTrafficPolicy === undefined ? {} : { internalTrafficPolicy }),
      ...(externalTrafficPolicy === undefined ? {} : { externalTrafficPolicy }),
      ...(sessionAffinityConfig === undefined ? {} : { sessionAffinityConfig }),
    }),
  })
}

type AffinityConfig = Service['spec']['sessionAffinityConfig']

function affinityConfigOf(given: AffinityConfig, sessionAffinity: string): AffinityConfig {
  if (sessionAffinity === 'None') return undefined
  if (sessionAffinity !== 'ClientIP' || given?.clientIP?.timeoutSeconds !== undefined) return given
  return { clientIP: { timeoutSeconds: CLIENT_IP_TIMEOUT_SECONDS } }
}

function isCompletePort(port: ServicePort): boolean {
  return !!port.protocol && !!port.targetPort
}

function defaultServicePort(port: ServicePort): ServicePort {
  if (isCompletePort(port)) return port
  return { ...port, protocol: port.protocol || 'TCP', targetPort: port.targetPort || port.port }
}

/** A change of the type takes along what the old one had got by default, unless the client changes that, too. */
function withoutOldType(after: Service, before: Service): Service {
  const { externalTrafficPolicy: policy } = after.spec
  if (!policy || policy !== before.spec.externalTrafficPolicy || isExternal(after.spec)) return after
  const { externalTrafficPolicy: _policy, ...spec } = after.spec
  return copyWith(after, { spec })
}

function servicePorts(ports: NonNullable<Service['spec']['ports']>): string {
  return (
    ports
      .map((port) => `${port.port}${port.nodePort === undefined ? '' : `:${port.nodePort}`}/${port.protocol ?? 'TCP'}`)
      .join(',') || '<none>'
  )
}
