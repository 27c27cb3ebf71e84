/** An example of `seatrial.yaml` with all members, explained. It is a valid file. */
import { PROGRAM_MEMBERS } from './members.ts'
import { SETTINGS_VERSION } from './schema.ts'

const COLUMN = 34

export interface TemplateOptions {
  /** `namespace/name` of the workload in the example. */
  readonly workload?: string
  /** The address of the schema for editors. Default: no line for them. */
  readonly schema?: string
}

export function templateFor({ workload = 'shop/web', schema }: TemplateOptions = {}): string {
  const said = (text: string, about: string) => `${text.padEnd(COLUMN)}# ${about}`
  return [
    ...(schema === undefined ? [] : [`# yaml-language-server: $schema=${schema}`]),
    '# Settings that seatrial cannot read from manifests. All are optional; flags win over this file.',
    `version: ${SETTINGS_VERSION}`,
    '',
    'cluster:',
    said('  kubernetes: "1.36"', 'the release, in quotes'),
    said('  nodes: 3x4cpu,16Gi', 'with an autoscaler 3..10x4cpu,16Gi; several pools are joined by +'),
    said('  proxyMode: iptables', 'or ipvs, nftables, ebpf (Cilium without kube-proxy)'),
    said('  upgrades: surge', 'a new node joins before an old one is drained; or in-place'),
    said('  shutdownGracePeriod: 30s', 'the time that pods have when a node shuts down'),
    said('  spotNotice: 2m', 'nodes are spot instances, and are drained with this notice'),
    said('  outOfServiceAfter: 2m', 'a lost node is tainted out-of-service after this time'),
    '',
    '# How programs behave, by namespace/workload or namespace/workload/container. * stands for any',
    '# characters, and later rows win. Annotations of a pod template, such as seatrial.dev/starts-in,',
    '# win over these rows.',
    'programs:',
    `  ${workload}:`,
    ...PROGRAM_MEMBERS.map(({ name, example, about }) => said(`    ${name}: ${example}`, about)),
    '',
    '# Custom resources that make pods, and the built-in kind that each behaves like.',
    'podsLike:',
    '  Rollout.argoproj.io: Deployment',
    '',
    '# Modules with your own invariants, by their paths from this file: [two-zones.ts]. Seatrial runs their code.',
    'invariants: []',
    '',
    '# Findings that stay as they are. `until` is the last day; without it an entry never ends.',
    'accepted:',
    `  - { finding: only-one-pod, object: ${workload}, reason: internal tool, until: 2099-12-31 }`,
    '',
  ].join('\n')
}
