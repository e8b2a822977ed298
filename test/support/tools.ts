import { spawnSync } from 'node:child_process'
import { beforeEach, it, TestRunner } from 'vitest'

/** Returns the path of an installed program, or undefined. */
export const pathOf = (name: string): string | undefined =>
  spawnSync('sh', ['-c', 'command -v "$1"', 'sh', name], { encoding: 'utf8' }).stdout.trim() || undefined

/** Skips the running test if a program is missing. Outside a test, it skips all tests of the file or the `describe`. */
export function needsTools(...names: string[]): void {
  const missing = names.filter((name) => !pathOf(name))
  if (missing.length === 0) return
  const reason = `needs ${missing.join(', ')}`
  const running = TestRunner.getCurrentTest()
  if (running) running.context.skip(reason)
  else beforeEach(({ skip }) => skip(reason))
}

/** Returns the path of a shell. A missing one gives a skipped test, by which CI knows to run the file again with all tools. */
export function findShell(name: string): string | undefined {
  if (TestRunner.getCurrentTest())
    throw new Error('look for shells outside a test, where a missing one can be reported')
  const path = pathOf(name)
  if (!path) it.skip(`the tests under ${name}`)
  return path
}
