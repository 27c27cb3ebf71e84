// Selects the test files and sets how they run.
//
// `npm test` runs all but the long ones, *.long.test.ts; `npm run test:long` runs those. The quick ones together are to
// take a minute on two cores, so a file that takes more than about a second of processor time is long.
// `npx vitest run <file>` runs either kind.
//
// Reproductions in .seatrial, and tests of a user's own such as "seatrial new" makes, are run only when they are asked
// for by name.
import { defineConfig } from 'vitest/config'
import { clockPlugin } from './.ci/checks/clock-plugin.ts'
import { SlowestFirst } from './.ci/checks/sequencer.ts'

const named = process.argv.filter((word) => /\.test\.[jt]s$/.test(word))
const reproductions = process.argv.some((word) => word.includes('.seatrial')) ? ['.seatrial/**/*.test.ts'] : []

export default defineConfig({
  plugins: [clockPlugin],
  test: {
    include: [
      'src/**/*.test.ts',
      'properties/**/*.property.ts',
      'properties/**/*.test.ts',
      'chaos/**/*.test.ts',
      'bench/**/*.test.ts',
      'oracle/**/*.test.ts',
      'page/**/*.test.ts',
      'tests/**/*.test.ts',
      '.ci/**/*.test.ts',
      ...reproductions,
      ...named,
    ],
    // By default one core is left alone, which is half of a machine with two.
    maxWorkers: '100%',
    // The simulator has no state of its own between runs: files share its modules, which take two seconds to load.
    isolate: false,
    // Compiled sources are kept from run to run, outside node_modules, which `npm ci` deletes. Vite's mode is a part of
    // their key, so quick and long tests use the same mode.
    experimental: { fsModuleCache: true, fsModuleCachePath: '.cache/vitest' },
    globalSetup: ['src/cli/tests/testing-build.ts'],
    setupFiles: ['.ci/checks/clock.ts'],
    sequence: { sequencer: SlowestFirst },
    // Long tests start whole processes and clusters, on machines that may be busy.
    testTimeout: 240_000,
    hookTimeout: 120_000,
  },
})
