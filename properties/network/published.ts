/** A Service with publishNotReadyAddresses offers its pods whatever their state. */
import type { PropertyDefinition } from '../../src/trial/scenario/registry.ts'
import { versionsOf } from '../controllers/versions.ts'
import { controllerOf } from '../statuses/counts.ts'

export const unreadyPodsArePublished: PropertyDefinition = {
  id: 'unready-pods-are-published',
  mode: 'always',
  claim: 'every endpoint of a Service with publishNotReadyAddresses is ready',
  except: 'if the Service has ever been without that setting',
  source: 'documentation "EndpointSlices", "Conditions"',
  trigger: 'such a Service had a pod that was not ready',
  catches: ['planted-shy-services'],
  monitor({ truth }, report) {
    const settingsOf = versionsOf(truth, 'services', ({ spec }) => spec.publishNotReadyAddresses === true)
    truth.onChange('endpointslices', ({ key, current }) => {
      const settings = current === undefined ? [] : settingsOf(controllerOf(current))
      if (current === undefined || settings.length !== 1 || settings[0] !== true) return
      for (const { conditions, targetRef } of current.endpoints) {
        if (conditions?.serving === false) report.reached()
        if (conditions?.ready !== false) continue
        const message = `endpointslice ${key} calls ${targetRef?.name} not ready, and its Service publishes all addresses`
        report.fail({ subject: `endpointslice ${key}`, shape: 'withheld', message })
      }
    })
    return {}
  },
}
