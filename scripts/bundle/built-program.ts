import { closeSync, existsSync, openSync, readSync, statSync } from 'node:fs'
import { createRequire } from 'node:module'
import { dirname } from 'node:path'
import { setFlagsFromString } from 'node:v8'
import { Script } from 'node:vm'
import { codeCacheSuffix, createCacheWriter, userCodeCachePath } from './code-cache.js'
import type * as entry from './entry.js'

/**
 * The V8 flag that controls how soon a function is optimized, and its default, by Node.js major version. V8 prints an error
 * for an unknown flag, so other versions keep their defaults.
 */
export const optimizingFlags: Readonly<Record<string, readonly [flag: string, usual: number]>> = {
  20: ['interrupt-budget', 67_584],
  22: ['invocation-count-for-turbofan', 3000],
  24: ['invocation-count-for-turbofan', 3000],
}

function scaleOptimizerLimit(factor: number): void {
  const known = optimizingFlags[Number.parseInt(process.versions.node, 10)]
  if (known) setFlagsFromString(`--${known[0]}=${factor * known[1]}`)
}

/** Delays V8's optimizing compiler, which takes a quarter of the CPU time of a one- or two-second run and gains nothing. */
const delayOptimization = (): void => scaleOptimizerLimit(10)

/** Restores V8's default, which suits longer runs. */
export const restoreOptimization = (): void => scaleOptimizerLimit(1)

/** The duration after which normal optimization resumes. Longer runs either have many hosts or are mostly waiting. */
const shortRunMs = 2000

/** Schedules the return to normal optimization, in case the run turns out to be long. Call it at the start of a run. */
export function optimizeIfLong(): void {
  setTimeout(restoreOptimization, shortRunMs).unref()
}

const commonNodeModules = ['node:crypto', 'node:fs/promises', 'node:timers/promises']

export interface BuiltProgram {
  readonly script: Script
  readonly program: typeof entry
  /** Saves the code cache if the program was built with another Node.js version. Call it at the end of a run. */
  saveCodeCache(): void
}

/**
 * Loads program.cjs with V8's code cache, either from the build or from an earlier run on this machine.
 * @param digest the hash of the program text; if omitted, only the cache from the build is used
 */
export function readProgram(path: string, digest?: string): BuiltProgram {
  // V8 accepts a cache only under the flags it was made with. Load Node's own modules before changing the flags.
  const load = createRequire(path)
  for (const name of commonNodeModules) load(name)
  delayOptimization()
  const bundledCachePath = `${path}.${codeCacheSuffix}`
  const userCachePath =
    digest === undefined || existsSync(bundledCachePath) ? undefined : userCodeCachePath(digest)
  const { text, cachedData } = readSourceAndCache(path, userCachePath ?? bundledCachePath)
  const script = new Script(text, { filename: path, ...(cachedData && { cachedData }) })
  const writeCache = userCachePath === undefined ? undefined : createCacheWriter(script, userCachePath)
  const module = { exports: {} as typeof entry }
  script.runInThisContext()(module.exports, load, module, path, dirname(path))
  const saveCodeCache = (): void => {
    if (!writeCache) return
    delayOptimization()
    writeCache()
  }
  return { script, program: module.exports, saveCodeCache }
}

/** Reads the program and its code cache, if any, into one reused buffer, because touching new memory pages is slow. */
function readSourceAndCache(
  path: string,
  codePath: string,
): { readonly text: string; readonly cachedData: Buffer | undefined } {
  const sizes = [path, codePath].map((each) => statSync(each, { throwIfNoEntry: false })?.size ?? 0)
  const buffer = Buffer.allocUnsafeSlow(Math.max(...sizes))
  const read = (from: string, size: number): Buffer => {
    const file = openSync(from, 'r')
    try {
      return buffer.subarray(0, readSync(file, buffer, 0, size, 0))
    } finally {
      closeSync(file)
    }
  }
  // bundle.ts makes the program pure ASCII, and latin1 decodes three times as fast.
  const text = read(path, sizes[0]!).toString('latin1')
  return { text, cachedData: sizes[1] ? read(codePath, sizes[1]) : undefined }
}
