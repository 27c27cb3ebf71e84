/** For tests in a real browser: Chromium, on PATH or in the variable CHROMIUM. Without one they are skipped. */
import { existsSync } from 'node:fs'
import { delimiter, join } from 'node:path'
import { type Browser, chromium } from 'playwright-core'
import { test } from 'vitest'

const NAMES = ['chromium', 'chromium-browser', 'google-chrome', 'google-chrome-stable']
const folders = (process.env.PATH ?? '').split(delimiter)
const executablePath =
  process.env.CHROMIUM ?? NAMES.flatMap((name) => folders.map((folder) => join(folder, name))).find(existsSync)

const define = test.skipIf(executablePath === undefined)
const REASON = ' (left out: there is no Chromium on the PATH, nor in the variable CHROMIUM)'
const withReason = (name: string) => (executablePath === undefined ? name + REASON : name)

/** `test`, where there is a browser. */
export function inBrowser(name: string, body: () => Promise<void>, timeout?: number): void {
  define(withReason(name), body, timeout)
}
inBrowser.each = (cases: readonly string[]) => (name: string, body: (one: string) => Promise<void>, timeout?: number) =>
  define.each(cases)(withReason(name), body, timeout)

/** Undefined if there is none. It makes no requests of its own. */
export async function openBrowser(): Promise<Browser | undefined> {
  if (executablePath === undefined) return undefined
  const args = ['--disable-background-networking', '--disable-component-update', '--disable-sync', '--no-first-run']
  return chromium.launch({ executablePath, args })
}
