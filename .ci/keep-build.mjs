/**
 * Exits with 0 if the "prepare" script can keep the build in dist. In a checkout, `npx seatrial` links the package into
 * the cache of npx, and npm runs "prepare" for that link on every call. `npm ci`, `npm pack` and an installation from
 * git have another `npm_command`, and build.
 */
import { existsSync } from 'node:fs'

const isBuilt = existsSync(new URL('../dist/src/cli/start.js', import.meta.url))
process.exitCode = process.env.npm_command === 'exec' && isBuilt ? 0 : 1
