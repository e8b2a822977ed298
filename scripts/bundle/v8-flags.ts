import { createRequire } from 'node:module'
import { setFlagsFromString } from 'node:v8'

type Flag = readonly [usual: string, tuned: string]

/** The V8 flags by Node.js major version. V8 prints an error for an unknown flag, so other versions keep their defaults. */
export const v8Flags: Readonly<Record<string, readonly Flag[]>> = {
  26: [
    // The optimizing compiler costs a short run more CPU time than it saves.
    ['--invocation-count-for-turbofan=3000', '--invocation-count-for-turbofan=30000'],
    // By default, the heap grows to four times its live data, which sets the peak of a run on many hosts.
    ['--heap-growing-percent=0', '--heap-growing-percent=30'],
    // By default, the buffers of an upload start a full collection every 30 MB.
    ['--no-external-memory-accounted-in-global-limit', '--external-memory-accounted-in-global-limit'],
    ['--external-memory-max-growing-factor=1.3', '--external-memory-max-growing-factor=4'],
  ],
}

/** The modules of Node.js that most runs load. They come with compiled code too. */
const nodeModules = ['child_process', 'crypto', 'dns', 'fs/promises', 'net', 'timers/promises', 'zlib']

/**
 * Sets the flags. Returns a function that restores the defaults. V8 accepts compiled code only under the flags it was made
 * with, so load and save it under the defaults.
 */
export function tuneV8(): () => void {
  const flags = v8Flags[Number.parseInt(process.versions.node, 10)] ?? []
  const load = createRequire(import.meta.url)
  for (const name of nodeModules) load(`node:${name}`)
  for (const [, tuned] of flags) setFlagsFromString(tuned)
  return () => {
    for (const [usual] of flags) setFlagsFromString(usual)
  }
}
