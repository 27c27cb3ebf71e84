/** The parts that the claims about a user's workloads share. */
import type { Cluster } from '../../../cluster/index.ts'
import type { Micros } from '../../../kernel/index.ts'
import type { Monitor, PropertyDefinition, Reporter, Scenario } from '../../../trial/index.ts'
import { type Inventory, inventoryOf, type Workload } from '../../subject/subject.ts'

/** A property that `fuzz` holds every set of manifests to. */
export interface WorkloadClaim extends PropertyDefinition {
  /** Findings of `check` that break the claim. Accepting one of them for an object accepts the claim for that object. */
  readonly findings: readonly string[]
  /** The usual fix, or the setting that says how the program really behaves. */
  readonly advice: string
}

export interface ClaimContext extends Inventory {
  readonly cluster: Cluster
  readonly report: Reporter
  readonly scenario: Scenario
  /** True if the moment lies after the start of the first step, and before both the first fault and the quiet phase. */
  isPlanned(atMicros?: Micros): boolean
}

interface ClaimParts extends Omit<WorkloadClaim, 'mode' | 'onlyByName' | 'catches' | 'monitor'> {
  watch(context: ClaimContext): Pick<Monitor, 'onEnd'>
}

export const UNTIL_A_FAULT = 'from the first fault of a trial on'

export function workloadClaim({ watch, ...parts }: ClaimParts): WorkloadClaim {
  return {
    ...parts,
    mode: 'always',
    onlyByName: true,
    catches: [],
    monitor(cluster, report, scenario) {
      if (scenario === undefined) return {}
      const { kernel } = cluster
      let from = Number.POSITIVE_INFINITY
      let until = Math.min(...scenario.faults.map(({ atMicros }) => atMicros))
      kernel.subscribe('step-started', () => {
        from = Math.min(from, kernel.now)
      })
      const isPlanned = (atMicros = kernel.now) => atMicros >= from && kernel.now < until
      const onQuiet = () => {
        until = Math.min(until, kernel.now)
      }
      return { onQuiet, ...watch({ ...inventoryOf(scenario.objects), cluster, report, scenario, isPlanned }) }
    },
  }
}

/** A workload as the subject of a violation: `Deployment shop/web`. */
export function nameOf({ kind, key }: Workload): string {
  return `${kind} ${key}`
}
