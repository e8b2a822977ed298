import { mkdirSync, readdirSync, renameSync, rmSync, statSync, writeFileSync } from 'node:fs'
import { homedir } from 'node:os'
import { dirname, join } from 'node:path'
import { getHeapCodeStatistics } from 'node:v8'
import type { Script } from 'node:vm'
import { ensurePrivateDirectory } from '../../runner/transport/ssh/keeper/folder.js'

/** The file suffix of a code cache. It includes the V8 version, because V8 rejects the caches of other versions. */
export const codeCacheSuffix = `${process.versions.v8}.code`

/** The number of cache files to keep, for users who switch between versions of tsplay or Node.js. */
const maxFiles = 4

/**
 * Returns the path of the per-user code cache, which is needed if the program was built with another Node.js version. V8 trusts
 * the content of a cache, so this returns undefined unless the directory is private to the user.
 * @param digest the hash of the program text; V8 itself checks only the length
 */
export function userCodeCachePath(digest: string, env: NodeJS.ProcessEnv = process.env): string | undefined {
  const user = process.getuid?.()
  try {
    const folder = join(env.XDG_CACHE_HOME || join(homedir(), '.cache'), 'tsplay')
    mkdirSync(dirname(folder), { recursive: true })
    return user !== undefined && ensurePrivateDirectory(folder, user)
      ? join(folder, `${digest}.${codeCacheSuffix}`)
      : undefined
  } catch {
    return undefined
  }
}

const compiledBytes = (): number => getHeapCodeStatistics().bytecode_and_metadata_size

/** Call it once the program is loaded. Returns a function that saves the code cache if the run compiled much more code. */
export function createCacheWriter(
  script: Script,
  path: string,
  compiled: () => number = compiledBytes,
): () => void {
  const before = compiled()
  return () => {
    if (compiled() < 1.3 * before) return
    try {
      const temporaryPath = `${path}.${process.pid}`
      writeFileSync(temporaryPath, script.createCachedData(), { mode: 0o600 })
      renameSync(temporaryPath, path)
      removeOldest(dirname(path))
    } catch {
      // The cache is optional: the next run compiles the code again.
    }
  }
}

/** Matches cache files, including temporary ones left by a killed run. Other files in the directory are never deleted. */
const codeFile = /-node\.\d+\.code(?:\.\d+)?$/

function removeOldest(folder: string): void {
  const files = readdirSync(folder)
    .filter((name) => codeFile.test(name))
    .map((name) => join(folder, name))
  const mtimes = new Map(files.map((path) => [path, statSync(path).mtimeMs]))
  for (const path of files.sort((a, b) => mtimes.get(b)! - mtimes.get(a)!).slice(maxFiles))
    rmSync(path, { force: true })
}
