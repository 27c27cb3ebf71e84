/** Wraps an invariant so that some of its violations do not end the run. */

import type { Micros } from '../../kernel/index.ts'
import type { PropertyDefinition, Scenario, Violation } from '../../trial/index.ts'
import { violatedObject } from '../../trial/index.ts'
import { objectText } from '../report/findings.ts'
import { acceptedBy } from '../settings/index.ts'
import type { Settings } from '../settings.ts'

/** `isExcused` gets every violation. Only those for which it returns false are reported. */
export function excusing(
  definition: PropertyDefinition,
  isExcused: (violation: Violation, atMicros: Micros, scenario?: Scenario) => boolean,
): PropertyDefinition {
  const monitor: PropertyDefinition['monitor'] = (cluster, report, scenario) => {
    const fail = (violation: Violation) => {
      if (isExcused(violation, cluster.kernel.now, scenario)) report.reached()
      else report.fail(violation)
    }
    return definition.monitor(cluster, { ...report, fail }, scenario)
  }
  return { ...definition, monitor }
}

/** Excuses the violations that `seatrial.yaml` accepts today, and passes them to `onAccepted`. */
export function unlessAccepted(
  definition: PropertyDefinition,
  settings: Pick<Settings, 'accepted'>,
  today: string,
  onAccepted: (violation: Violation) => void = () => {},
): PropertyDefinition {
  return excusing(definition, (violation, _atMicros, scenario) => {
    const object = objectText(violatedObject(violation, scenario?.objects ?? []))
    if (acceptedBy(settings, definition.id, object, today) === undefined) return false
    onAccepted(violation)
    return true
  })
}
