/** A user's settings for the cluster and the programs: read, checked and written. */
export { acceptedBy, acceptedViolations, endedAcceptances } from './accepted.ts'
export { clusterFrom } from './cluster-from.ts'
export { parseNodes } from './nodes.ts'
export { parseSettings } from './parse.ts'
export { programsOf } from './programs.ts'
export { usesFrom } from './top.ts'
export { proxyModeOf, type ReleaseRange, releaseOf, releaseRangeOf } from './values.ts'
export { withAccepted } from './with-accepted.ts'
