import { closeSync, existsSync, openSync, readSync, statSync } from 'node:fs'
import { createRequire } from 'node:module'
import { dirname } from 'node:path'
import { Script } from 'node:vm'
import { codeCacheSuffix, createCacheWriter, userCodeCachePath } from './code-cache.js'
import type * as entry from './entry.js'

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
  const bundledCachePath = `${path}.${codeCacheSuffix}`
  const userCachePath =
    digest === undefined || existsSync(bundledCachePath) ? undefined : userCodeCachePath(digest)
  const { text, cachedData } = readSourceAndCache(path, userCachePath ?? bundledCachePath)
  const script = new Script(text, { filename: path, ...(cachedData && { cachedData }) })
  const saveCodeCache = userCachePath === undefined ? () => {} : createCacheWriter(script, userCachePath)
  const module = { exports: {} as typeof entry }
  script.runInThisContext()(module.exports, createRequire(path), module, path, dirname(path))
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
