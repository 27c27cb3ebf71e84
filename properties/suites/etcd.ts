/** Suites for consensus and storage: clients of etcd, and members that die, join, leave and follow each other as leaders. */
import fc from 'fast-check'
import { SMALL_TOPOLOGY, type Topology } from '../../src/cluster/index.ts'
import type { Recipe } from '../../src/trial/index.ts'
import { LEAN, SECOND, type SuiteList, suite } from './recipes.ts'
import { service, web } from './workloads.ts'

const MILLISECOND = 1_000
/** One replica of everything except etcd. */
const ETCD_ONLY: Topology = { ...LEAN, etcdMembers: 3, apiServers: 1, nodes: 1, zones: 1 }

/** Clients whose values are large: a log that grows fast, appends that take time. */
const WRITERS_OF_LARGE_VALUES: Recipe['etcdClients'] = {
  kinds: ['delete', 'txn', 'range', 'serializable-get'],
  valueBytes: [100, 600_000, 600_000],
  everyMicros: [60 * MILLISECOND, 200 * MILLISECOND],
}

export const ETCD_SUITES: SuiteList = [
  suite('elections', 'elections of etcd whose members are cut off, killed, paused and slow', {
    objects: [],
    traffic: false,
    faults: {
      kinds: [
        'partition',
        'crash-process',
        'pause-process',
        'disk-trouble',
        'loss-burst',
        'duplicate-messages',
        'reorder-messages',
      ],
      least: 1,
      most: 5,
    },
    quietStartMicros: 0,
    durationMicros: 40 * SECOND,
  }),
  suite('votes', 'etcd members that lose power while they elect, on slow links', {
    topology: { ...LEAN, etcdMembers: 3, apiServers: 1, nodes: 1, zones: 1 },
    objects: [],
    traffic: false,
    faults: {
      kinds: ['crash-at-vote', 'slow-link', 'crash-process', 'pause-process', 'disk-trouble', 'reorder-messages'],
      least: 2,
      most: 6,
    },
    quietStartMicros: 0,
    durationMicros: 40 * SECOND,
  }),
  suite('etcd', 'writes while the members of etcd and their network misbehave', {
    objects: [web({ replicas: 3 })],
    workload: { kinds: ['scale', 'set-image', 'delete-pod'], least: 1, most: 3 },
    traffic: false,
    faults: {
      kinds: [
        'partition',
        'crash-process',
        'pause-process',
        'disk-trouble',
        'loss-burst',
        'duplicate-messages',
        'reorder-messages',
        'slow-link',
        'compaction',
      ],
      least: 1,
      most: 5,
    },
  }),
  suite('etcd-small', 'an etcd of one member that loses power', {
    topology: { ...SMALL_TOPOLOGY, etcdMembers: 1, apiServers: 1, controllerManagers: 1, schedulers: 1, nodes: 1 },
    objects: [web({ replicas: 2 })],
    workload: { kinds: ['scale', 'set-image', 'delete-pod'], least: 1, most: 3 },
    traffic: false,
    faults: { kinds: ['crash-process', 'crash-node', 'disk-trouble'], least: 1, most: 4 },
  }),
  suite(
    'events',
    'Events of all components, in an etcd cluster of their own, while both etcd clusters and the API servers fail',
    {
      topology: fc.constantFrom<Topology>(
        { ...SMALL_TOPOLOGY, events: 'on', eventsEtcdMembers: 3 },
        { ...LEAN, events: 'on', eventsEtcdMembers: 1 },
        { ...SMALL_TOPOLOGY, events: 'on' },
      ),
      objects: [web({ replicas: 3, preStopSeconds: 3 }), service('web')],
      workload: { kinds: ['scale', 'set-image', 'delete-pod', 'drain'], least: 1, most: 3 },
      traffic: false,
      faults: {
        kinds: ['crash-process', 'pause-process', 'crash-node', 'partition', 'disk-trouble'],
        least: 1,
        most: 4,
      },
    },
  ),
  suite('etcd-clients', 'clients of etcd that write and read while its members misbehave', {
    topology: ETCD_ONLY,
    objects: [],
    traffic: false,
    etcdClients: {},
    faults: {
      kinds: [
        'partition',
        'short-reigns',
        'crash-process',
        'crash-node',
        'pause-process',
        'disk-trouble',
        'loss-burst',
        'duplicate-messages',
        'reorder-messages',
        'slow-link',
      ],
      least: 1,
      most: 5,
    },
    quietStartMicros: 4 * SECOND,
    durationMicros: 25 * SECOND,
  }),
  suite('etcd-reigns', 'leaders of etcd that follow each other in quick succession while clients write large values', {
    topology: fc.constantFrom<Topology>(ETCD_ONLY, ETCD_ONLY, { ...ETCD_ONLY, etcdMembers: 5 }),
    objects: [],
    traffic: false,
    etcdClients: WRITERS_OF_LARGE_VALUES,
    faults: { kinds: ['short-reigns', 'disk-trouble'], least: 2, most: 5 },
    quietStartMicros: 4 * SECOND,
    durationMicros: 30 * SECOND,
  }),
  suite('etcd-reads', 'clients of etcd that read and write in quick succession while its leaders follow each other', {
    topology: fc.constantFrom<Topology>(ETCD_ONLY, { ...ETCD_ONLY, etcdMembers: 5 }),
    objects: [],
    traffic: false,
    etcdClients: {
      least: 4,
      most: 6,
      kinds: ['range', 'txn'],
      valueBytes: [100, 100, 100_000],
      everyMicros: [10 * MILLISECOND, 30 * MILLISECOND],
    },
    faults: { kinds: ['short-reigns', 'disk-trouble'], least: 3, most: 6 },
    quietStartMicros: 4 * SECOND,
    durationMicros: 20 * SECOND,
  }),
  suite('etcd-members', 'members of etcd that join, are promoted, removed and made leader, while others fail', {
    topology: fc.constantFrom<Topology>(
      { ...ETCD_ONLY, spareEtcdMembers: 2 },
      { ...ETCD_ONLY, spareEtcdMembers: 2, etcdSnapshotEntries: 60 },
      { ...ETCD_ONLY, spareEtcdMembers: 1 },
    ),
    objects: [],
    traffic: false,
    etcdClients: { most: 2, kinds: ['delete', 'txn', 'watch', 'serializable-get'] },
    workload: {
      kinds: [
        'etcd-member-add',
        'etcd-member-promote',
        'etcd-member-remove',
        'etcd-move-leader',
        'etcd-defragment',
        'etcd-compact',
      ],
      least: 2,
      most: 10,
    },
    faults: {
      kinds: [
        'short-reigns',
        'disk-trouble',
        'cut-off-members',
        'crash-after-member-change',
        'crash-process',
        'partition',
        'slow-link',
      ],
      least: 1,
      most: 5,
    },
    quietStartMicros: 4 * SECOND,
    durationMicros: 35 * SECOND,
  }),
  suite('etcd-leases', 'leases of etcd that are renewed, given up and forgotten while leaders come and go', {
    topology: ETCD_ONLY,
    objects: [],
    traffic: false,
    etcdClients: {
      always: ['lease-grant', 'leased-put', 'lease-keep-alive', 'get'],
      kinds: ['put', 'lease-revoke', 'range'],
      everyMicros: [100 * MILLISECOND, 300 * MILLISECOND],
    },
    faults: {
      kinds: ['short-reigns', 'disk-trouble', 'pause-process', 'partition', 'crash-process'],
      least: 1,
      most: 4,
    },
    quietStartMicros: 4 * SECOND,
    durationMicros: 30 * SECOND,
  }),
  suite('etcd-learners', 'a learner of etcd that is promoted while it is cut off, and leaders that crash right after', {
    topology: { ...ETCD_ONLY, spareEtcdMembers: 1 },
    objects: [],
    traffic: false,
    etcdClients: { least: 1, most: 2, kinds: ['txn'], everyMicros: [300 * MILLISECOND] },
    workload: { kinds: ['etcd-member-add', 'etcd-member-promote'], least: 3, most: 6 },
    faults: { kinds: ['cut-off-members', 'crash-after-member-change'], least: 2, most: 5 },
    quietStartMicros: 4 * SECOND,
    durationMicros: 40 * SECOND,
  }),
  suite(
    'etcd-in-turn',
    'API servers and clients of etcd whose requests go to all its members in turn, while members fail',
    {
      topology: fc.constantFrom<Topology>(
        { ...ETCD_ONLY, apiServers: 2, etcdBalance: 'round-robin' },
        { ...ETCD_ONLY, etcdBalance: 'round-robin', spareEtcdMembers: 1 },
      ),
      objects: [web({ replicas: 2 })],
      traffic: false,
      etcdClients: { least: 1, most: 3, kinds: ['range', 'delete', 'txn', 'watch', 'lease-grant', 'leased-put'] },
      workload: {
        kinds: ['scale', 'set-image', 'delete-pod', 'etcd-member-add', 'etcd-member-promote'],
        least: 1,
        most: 4,
      },
      faults: {
        kinds: [
          'partition',
          'cut-off-members',
          'crash-process',
          'crash-node',
          'pause-process',
          'disk-trouble',
          'slow-link',
        ],
        least: 1,
        most: 4,
      },
    },
  ),
  suite('etcd-restarts', 'members of etcd that die again and again while keys are deleted and history is compacted', {
    topology: fc.constantFrom<Topology>(ETCD_ONLY, { ...ETCD_ONLY, etcdMembers: 1 }),
    objects: [],
    traffic: false,
    etcdClients: {
      kinds: ['delete', 'txn', 'compact', 'watch', 'serializable-get', 'get-at-revision', 'lease-grant', 'leased-put'],
      everyMicros: [20 * MILLISECOND, 60 * MILLISECOND],
    },
    workload: { kinds: ['etcd-defragment', 'etcd-compact'], least: 0, most: 6 },
    faults: { kinds: ['crash-loop', 'crash-process', 'crash-node', 'disk-trouble'], least: 1, most: 4 },
    quietStartMicros: 4 * SECOND,
    durationMicros: 20 * SECOND,
  }),
  suite(
    'etcd-disks',
    'members of etcd that lose power while clients write large values, and start again from their disks',
    {
      topology: fc.constantFrom<Topology>(
        ETCD_ONLY,
        { ...ETCD_ONLY, etcdMembers: 1 },
        { ...ETCD_ONLY, spareEtcdMembers: 1, etcdSnapshotEntries: 60 },
      ),
      objects: [],
      traffic: false,
      etcdClients: WRITERS_OF_LARGE_VALUES,
      workload: { kinds: ['etcd-member-remove', 'etcd-member-add', 'etcd-member-promote'], least: 0, most: 4 },
      faults: { kinds: ['crash-node', 'crash-loop', 'crash-process', 'disk-trouble', 'bit-rot'], least: 1, most: 4 },
      quietStartMicros: 4 * SECOND,
      durationMicros: 25 * SECOND,
    },
  ),
  suite('etcd-watches', 'watches of slow readers while keys are deleted and history is compacted', {
    topology: fc.constantFrom<Topology>(ETCD_ONLY, { ...ETCD_ONLY, etcdMembers: 1 }),
    objects: [],
    traffic: false,
    etcdClients: {
      kinds: ['delete', 'txn', 'compact', 'watch', 'stall', 'get-at-revision', 'leased-put'],
      everyMicros: [20 * MILLISECOND, 60 * MILLISECOND],
    },
    faults: { kinds: ['crash-process', 'pause-process', 'slow-link', 'partition'], least: 1, most: 3 },
    quietStartMicros: 4 * SECOND,
    durationMicros: 20 * SECOND,
  }),
]

export const LATER_ETCD_SUITES: SuiteList = [
  suite('etcd-catch-up', 'members of etcd that fall behind and need a snapshot, or die while they catch up', {
    topology: fc.constantFrom<Topology>(
      { ...ETCD_ONLY, etcdSnapshotEntries: 20 },
      { ...ETCD_ONLY, etcdSnapshotEntries: 20, spareEtcdMembers: 1 },
    ),
    objects: [],
    traffic: false,
    etcdClients: {
      least: 2,
      most: 3,
      kinds: ['delete', 'txn', 'compact', 'watch', 'serializable-get', 'lease-grant', 'leased-put'],
      everyMicros: [40 * MILLISECOND, 100 * MILLISECOND],
    },
    workload: { kinds: ['etcd-member-add', 'etcd-member-promote', 'etcd-defragment'], least: 0, most: 3 },
    faults: { kinds: ['crash-at-sync', 'partition', 'pause-process'], least: 1, most: 3 },
    quietStartMicros: 4 * SECOND,
    durationMicros: 25 * SECOND,
  }),
]
