/** Wraps an invariant so that some of its violations do not end the run. */

import type { PropertyDefinition, Scenario, Violation } from '../../trial/index.ts'

/** `isExcused` gets every violation. Only those for which it returns false are reported. */
export function excusing(
  definition: PropertyDefinition,
  isExcused: (violation: Violation, scenario?: Scenario) => boolean,
): PropertyDefinition {
  const monitor: PropertyDefinition['monitor'] = (cluster, report, scenario) => {
    const fail = (violation: Violation) => {
      if (isExcused(violation, scenario)) report.reached()
      else report.fail(violation)
    }
    return definition.monitor(cluster, { ...report, fail }, scenario)
  }
  return { ...definition, monitor }
}
