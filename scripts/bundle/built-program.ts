import { closeSync, existsSync, openSync, readSync, statSync } from 'node:fs'
import { createRequire } from 'node:module'
import { dirname } from 'node:path'
import { setFlagsFromString } from 'node:v8'
import { Script } from 'node:vm'
import { codeKeeper, codeName, ownCodePath } from './code-cache.js'
import type * as entry from './entry.js'

/**
 * The flag that sets how soon V8 optimizes a function, and its default, for each version of Node.js. V8 prints an error for an unknown
 * flag, so other versions keep their defaults.
 */
export const optimizingFlags: Readonly<Record<string, readonly [flag: string, usual: number]>> = {
  20: ['interrupt-budget', 67_584],
  22: ['invocation-count-for-turbofan', 3000],
  24: ['invocation-count-for-turbofan', 3000],
}

function setOptimizing(times: number): void {
  const known = optimizingFlags[Number.parseInt(process.versions.node, 10)]
  if (known) setFlagsFromString(`--${known[0]}=${times * known[1]}`)
}

/** In a run of a second or two optimizing takes a quarter of the processor's time, and gains nothing. */
const optimizeLate = (): void => setOptimizing(10)

/** For everything that runs longer. */
export const optimizeAsUsual = (): void => setOptimizing(1)

/** A run that takes longer than this has many hosts, or waits. */
const shortRunMs = 2000

/** A run begins: if it takes long, it is worth optimizing. */
export function optimizeIfLong(): void {
  setTimeout(optimizeAsUsual, shortRunMs).unref()
}

const modulesOfEveryRun = ['node:crypto', 'node:fs/promises', 'node:timers/promises']

export interface BuiltProgram {
  readonly script: Script
  readonly program: typeof entry
  /** Call it at the end of a run. If another Node.js built the program, the next run does not have to compile it again. */
  keepCode(): void
}

/**
 * Loads program.cjs with the code that V8 made of it at build time, kept beside it, or in earlier runs on this machine.
 * @param digest of the program's text; without it, no other code than the build's is used
 */
export function readProgram(path: string, digest?: string): BuiltProgram {
  // V8 takes code only if it was made under the same flags: that of Node's modules under the defaults, that of the program under ours.
  const load = createRequire(path)
  for (const name of modulesOfEveryRun) load(name)
  optimizeLate()
  const built = `${path}.${codeName}`
  const own = digest === undefined || existsSync(built) ? undefined : ownCodePath(digest)
  const { text, cachedData } = readBoth(path, own ?? built)
  const script = new Script(text, { filename: path, ...(cachedData && { cachedData }) })
  const keep = own === undefined ? undefined : codeKeeper(script, own)
  const module = { exports: {} as typeof entry }
  script.runInThisContext()(module.exports, load, module, path, dirname(path))
  const keepCode = (): void => {
    if (!keep) return
    optimizeLate()
    keep()
  }
  return { script, program: module.exports, keepCode }
}

/** Reads the program, and V8's code if it exists, through one buffer: the first access to a page of memory is slow. */
function readBoth(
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
  // All of it is ASCII (bundle.ts): as such it is read three times as fast.
  const text = read(path, sizes[0]!).toString('latin1')
  return { text, cachedData: sizes[1] ? read(codePath, sizes[1]) : undefined }
}
