/** Wraps an invariant so that some of its violations do not end the run. */
import type { Micros } from '../../kernel/index.ts'
import type { PropertyDefinition, Violation } from '../../trial/index.ts'

/** `isExcused` gets every violation. Only those for which it returns false are reported. */
export function excusing(
  definition: PropertyDefinition,
  isExcused: (violation: Violation, atMicros: Micros) => boolean,
): PropertyDefinition {
  const monitor: PropertyDefinition['monitor'] = (cluster, report, scenario) => {
    const fail = (violation: Violation) => {
      if (isExcused(violation, cluster.kernel.now)) report.reached()
      else report.fail(violation)
    }
    return definition.monitor(cluster, { ...report, fail }, scenario)
  }
  // The definition may be an instance of a class, so its other members are inherited.
  return Object.create(definition, { monitor: { value: monitor } }) as PropertyDefinition
}
