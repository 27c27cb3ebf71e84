/** The schemas of the fields that scenarios of a user's manifests have. */
import type { ManifestFlags, ManifestOrigin } from './origin.ts'
import type { AcceptedViolation, Sequence } from './scenario.ts'
import { micros, text } from './schema-program.ts'
import { shape } from './shape.ts'

const texts = { type: 'array', items: text } as const

export const manifestOrigin = shape<ManifestOrigin>({
  paths: texts,
  'set?': text,
  'asIs?': { const: true },
  'flags?': shape<ManifestFlags>({
    'values?': texts,
    'nodes?': texts,
    'cluster?': text,
    'top?': text,
    'kubernetes?': text,
    'proxyMode?': text,
  }),
  objects: texts,
  objectsHash: text,
  clusterHash: text,
})

export const sequence = shape<Sequence>({ settledMicros: micros, stuckMicros: micros, timeoutMicros: micros })

export const acceptedViolation = shape<AcceptedViolation>({ property: text, object: text })
