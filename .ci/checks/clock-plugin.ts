/** Makes each test file start the clock of `clock.ts` as its first statement. Imports are hoisted above it. */
import type { Plugin } from 'vitest/config'

export const START_CLOCK = '__startClock'

export const clockPlugin: Plugin = {
  name: 'start-clock',
  // The statement joins the first line, a comment, so all positions in the code stay the same.
  transform: (code, id) =>
    /\.(test|property)\.ts$/.test(id) ? { code: `globalThis.${START_CLOCK}?.();${code}`, map: null } : undefined,
}
