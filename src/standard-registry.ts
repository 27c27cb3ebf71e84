/** Everything that this release can name: faults, defects, properties, findings of `check` and suites. */
import { registerDefects, registerFaults } from '../chaos/index.ts'
import { registerProperties, registerSuites } from '../properties/index.ts'
import { OPERATOR_FINDING, operatorFinding } from '../properties/operator/operator-finding.ts'
import { registerFindings } from './check/engine/as-trial.ts'
import { WORKLOAD_CLAIMS } from './check/fuzz/claims/index.ts'
import { APPLIED_OBJECTS_ARE_TAKEN, appliedObjectsAreTaken } from './trial/run/applied.ts'
import { Registry } from './trial/scenario/registry.ts'

/** A fresh registry with everything built in. */
export function standardRegistry(): Registry {
  const registry = new Registry()
  registerFaults(registry)
  registerDefects(registry)
  registerProperties(registry)
  for (const claim of WORKLOAD_CLAIMS) registry.findings.set(claim.id, claim)
  registerFindings(registry)
  registry.findings.set(APPLIED_OBJECTS_ARE_TAKEN, appliedObjectsAreTaken)
  registry.findings.set(OPERATOR_FINDING, operatorFinding)
  registerSuites(registry)
  return registry
}
