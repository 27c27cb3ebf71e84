/** Autoscalers of workloads other than Deployments: each kind that has a `scale` subresource grows with its load. */
import { expect, test } from 'vitest'
import { SECOND } from '../kernel/index.ts'
import { exampleDefinition, membersOf } from '../objects/custom/example.ts'
import { type HorizontalPodAutoscaler, type KubeObject, neededKinds, type Resource } from '../objects/index.ts'
import { clientOf, deploymentOf, serviceOf, TestCluster } from './testing.ts'

const { spec: WEB } = deploymentOf('web', 2, { resources: { requests: { cpu: '100m' }, limits: { cpu: '400m' } } })

function autoscalerOf(apiVersion: string, kind: string): HorizontalPodAutoscaler {
  const target = { type: 'Utilization', averageUtilization: 50 } as const
  return {
    apiVersion: 'autoscaling/v2',
    kind: 'HorizontalPodAutoscaler',
    metadata: { name: 'web', namespace: 'default' },
    spec: {
      scaleTargetRef: { apiVersion, kind, name: 'web' },
      ...{ minReplicas: 2, maxReplicas: 5 },
      metrics: [{ type: 'Resource', resource: { name: 'cpu', target } }],
    },
  }
}

function busyWorld(...objects: KubeObject[]): TestCluster {
  const world = new TestCluster({
    topology: { etcdMembers: 1, nodes: 2, kinds: neededKinds(objects), kubernetes: '1.36' },
    apps: { 'registry.example/web': { cpuPerRequestMicros: SECOND / 10 } },
  })
  world.boot(...objects)
  const { now: startMicros } = world.cluster.kernel
  // 400m for 200m that two pods request, and hardly anything after two minutes.
  const rates = [{ atMicros: startMicros + 120 * SECOND, everyMicros: 10 * SECOND }]
  world.cluster.startTraffic([clientOf('web', { startMicros, rates })])
  return world
}

test.each([
  ['StatefulSet', 'apps/v1', 'statefulsets', { ...WEB, strategy: undefined, serviceName: 'web' }],
  ['ReplicaSet', 'apps/v1', 'replicasets', { ...WEB, strategy: undefined }],
  ['ReplicationController', 'v1', 'replicationcontrollers', { ...WEB, strategy: undefined, selector: { app: 'web' } }],
] as const)('a busy %s gets more pods, and its own ones again once the load is gone', (kind, apiVersion, resource, {
  strategy: _none,
  ...spec
}) => {
  const workload = { apiVersion, kind, metadata: { name: 'web', namespace: 'default' }, spec } as unknown as KubeObject
  const world = busyWorld(workload, serviceOf('web'), autoscalerOf(apiVersion, kind))
  world.run(90 * SECOND)
  expect(world.readyPods('web')).toHaveLength(5)
  expect(new Set(world.readyPods('web').map(({ metadata }) => metadata.ownerReferences?.[0]?.kind))).toEqual(
    new Set([kind]),
  )
  world.run(420 * SECOND)
  expect(world.readyPods('web')).toHaveLength(2)
  expect(world.cluster.truth.get(resource, 'default/web')).toMatchObject({ spec: { replicas: 2 } })
  expect(world.cluster.unconverged()).toEqual([])
})

test('so does a kind of a CustomResourceDefinition, at the places that its scale names', () => {
  const number = { type: 'integer' } as const
  const definition = exampleDefinition(
    'Fleet',
    membersOf({ spec: membersOf({ boats: number }), status: membersOf({ afloat: number, crew: { type: 'string' } }) }),
    {
      version: {
        subresources: {
          scale: {
            specReplicasPath: '.spec.boats',
            statusReplicasPath: '.status.afloat',
            labelSelectorPath: '.status.crew',
          },
        },
      },
    },
  )
  const fleet = {
    apiVersion: 'example.com/v1',
    kind: 'Fleet',
    metadata: { name: 'web', namespace: 'default' },
    spec: { boats: 2 },
    status: { afloat: 2, crew: 'app=web' },
  } as KubeObject
  // The pods that an operator of the kind would make.
  const pods = { ...deploymentOf('web', 2), spec: WEB } as KubeObject
  const world = busyWorld(definition, pods, serviceOf('web'), fleet, autoscalerOf('example.com/v1', 'Fleet'))
  world.run(60 * SECOND)
  const resource = 'fleets.example.com' as Resource
  expect(world.cluster.truth.get(resource, 'default/web')).toMatchObject({ spec: { boats: 5 } })
})
