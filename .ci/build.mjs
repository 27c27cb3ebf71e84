/**
 * Builds the JavaScript in dist: the entry points of the package, the command line and its workers.
 *
 * A class must exist once, or `instanceof` fails between the command line and a module of the user's that imports
 * "seatrial". So all entries are built together and meet in common files. Packages under `dependencies` and
 * `peerDependencies` are shared with the user's program too and stay outside. Any other package is built in.
 *
 * Usage: node .ci/build.mjs [folder], by default dist
 */
import { readFileSync } from 'node:fs'
import { dirname, join } from 'node:path'
import { fileURLToPath } from 'node:url'
import { build } from 'rolldown'
import { FLOORS } from '../.dependency-cruiser.mjs'
import { notices } from './notices.mjs'

process.chdir(join(dirname(fileURLToPath(import.meta.url)), '..'))

const { dependencies, peerDependencies, exports } = JSON.parse(readFileSync('package.json', 'utf8'))

/** Loaded only if the user has it. */
const OPTIONAL = ['tsx']

const outside = [...Object.keys(dependencies), ...Object.keys(peerDependencies), ...OPTIONAL]

const doors = Object.values(exports).flatMap((door) => (typeof door === 'string' ? [] : [door.default]))
/** `npm run verify` finds these by their paths. */
const programs = [
  'src/cli/start.ts',
  'src/cli/main.ts',
  'src/runner/worker.ts',
  'src/runner/typescript-hooks.ts',
  'src/operator/work/worker.ts',
]
const entries = [...doors, ...programs].map((file) => file.replace(/^\.\/dist\/|\.[jt]s$/g, ''))

/** The floors of the house below src/trial are the simulator; from there to src/check it is made into trials. */
const [trials, check] = ['src/trial', 'src/check'].map((name) => FLOORS.findIndex((floor) => floor.includes(name)))
const isIn = (floors) => (id) =>
  floors.flat().some((name) => id === join(process.cwd(), name) || id.startsWith(join(process.cwd(), name, '/')))

await build({
  input: Object.fromEntries(entries.map((entry) => [entry, `${entry}.ts`])),
  platform: 'node',
  external: (id) => id.startsWith('node:') || outside.some((name) => id === name || id.startsWith(`${name}/`)),
  preserveEntrySignatures: 'allow-extension',
  plugins: [notices()],
  output: {
    dir: process.argv[2] ?? 'dist',
    cleanDir: true,
    format: 'esm',
    sourcemap: true,
    sourcemapExcludeSources: true,
    comments: { legal: true, annotation: false, jsdoc: false },
    entryFileNames: '[name].js',
    // src/runner/pool.ts looks for worker.js in its own folder.
    chunkFileNames: ({ name }) => (name.includes('/') ? '[name].js' : 'src/runner/[name].js'),
    codeSplitting: {
      includeDependenciesRecursively: false,
      groups: [
        // Errors of usage are printed without the simulator.
        { name: 'src/trial/user-error', test: /\/src\/trial\/user-error\.ts$/, priority: 2 },
        // A formula finds the line that made it by leaving out the frames of this folder.
        { name: 'src/trial/temporal/index', test: /\/src\/trial\/temporal\//, priority: 2 },
        // One scope is faster than many modules.
        { name: 'src/simulator', test: isIn(FLOORS.slice(0, trials)) },
        { name: 'src/trials', test: isIn(FLOORS.slice(trials, check)) },
      ],
    },
  },
})
