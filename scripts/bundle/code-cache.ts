import { mkdirSync, readdirSync, renameSync, rmSync, statSync, writeFileSync } from 'node:fs'
import { homedir } from 'node:os'
import { dirname, join } from 'node:path'
import { getHeapCodeStatistics } from 'node:v8'
import type { Script } from 'node:vm'
import { isOwnFolder } from '../../runner/transport/ssh/keeper/folder.js'

/** V8 can use only code that the same version of it has made. */
export const codeName = `${process.versions.v8}.code`

/** How many files are kept, for users who switch between versions of tsplay or Node.js. */
const mostFiles = 4

/**
 * The file for V8's code of a program that was built with another Node.js: without it, each start would compile the program. V8 trusts
 * what it reads there, so the folder must be this user's alone; undefined where it is not.
 * @param digest of the program's text: V8 compares only its length
 */
export function ownCodePath(digest: string, env: NodeJS.ProcessEnv = process.env): string | undefined {
  const user = process.getuid?.()
  try {
    const folder = join(env.XDG_CACHE_HOME || join(homedir(), '.cache'), 'tsplay')
    mkdirSync(dirname(folder), { recursive: true })
    return user !== undefined && isOwnFolder(folder, user) ? join(folder, `${digest}.${codeName}`) : undefined
  } catch {
    return undefined
  }
}

const compiledBytes = (): number => getHeapCodeStatistics().bytecode_and_metadata_size

/** Call it when the program is loaded. The function that it returns writes V8's code at the end of a run, if much more was compiled. */
export function codeKeeper(script: Script, path: string, compiled: () => number = compiledBytes): () => void {
  const before = compiled()
  return () => {
    if (compiled() < 1.3 * before) return
    try {
      const written = `${path}.${process.pid}`
      writeFileSync(written, script.createCachedData(), { mode: 0o600 })
      renameSync(written, path)
      removeOldest(dirname(path))
    } catch {
      // The next run compiles, too.
    }
  }
}

/** Files of V8's code, also those that a killed run has not finished: whatever else is in the folder is the user's. */
const codeFile = /-node\.\d+\.code(?:\.\d+)?$/

function removeOldest(folder: string): void {
  const files = readdirSync(folder)
    .filter((name) => codeFile.test(name))
    .map((name) => join(folder, name))
  const age = new Map(files.map((path) => [path, statSync(path).mtimeMs]))
  for (const path of files.sort((a, b) => age.get(b)! - age.get(a)!).slice(mostFiles))
    rmSync(path, { force: true })
}
