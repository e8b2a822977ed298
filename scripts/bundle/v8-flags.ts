import { createRequire } from 'node:module'
import { setFlagsFromString } from 'node:v8'

/**
 * The V8 flag that controls how soon a function is optimized, and its default, by Node.js major version. V8 prints an error
 * for an unknown flag, so other versions keep their defaults.
 */
export const optimizingFlags: Readonly<Record<string, readonly [flag: string, usual: number]>> = {
  20: ['interrupt-budget', 67_584],
  22: ['invocation-count-for-turbofan', 3000],
  24: ['invocation-count-for-turbofan', 3000],
}

/** The modules of Node.js that most runs load. They come with compiled code too. */
const nodeModules = ['child_process', 'crypto', 'dns', 'fs/promises', 'net', 'timers/promises', 'zlib']

/**
 * Delays V8's optimizing compiler, which costs a short run more CPU time than it saves. Returns a function that restores the
 * default. V8 accepts compiled code only under the flags it was made with, so load and save it under the default.
 */
export function delayOptimization(): () => void {
  const known = optimizingFlags[Number.parseInt(process.versions.node, 10)]
  const scale = (factor: number): void => known && setFlagsFromString(`--${known[0]}=${factor * known[1]}`)
  const load = createRequire(import.meta.url)
  for (const name of nodeModules) load(`node:${name}`)
  scale(10)
  return () => scale(1)
}
