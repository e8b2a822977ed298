import { chmodSync, existsSync, lstatSync, mkdirSync, readdirSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'

export const socketPrefix = 'keeper-'

function candidateFolders(env: NodeJS.ProcessEnv, user: number): string[] {
  const fallback = join(tmpdir(), `tsplay-${user}`)
  return env.XDG_RUNTIME_DIR ? [join(env.XDG_RUNTIME_DIR, 'tsplay'), fallback] : [fallback]
}

/** The sockets of this user's keepers: each build of tsplay has its own. Creates no folder. */
export function keeperSockets(): string[] {
  const user = process.getuid?.()
  if (user === undefined) return []
  const folder = candidateFolders(process.env, user).find(
    (each) => existsSync(each) && isOwnFolder(each, user),
  )
  if (folder === undefined) return []
  return readdirSync(folder)
    .filter((name) => name.startsWith(socketPrefix))
    .map((name) => join(folder, name))
}

/**
 * A folder for sockets that nobody but this user can enter, on this machine alone; undefined where there can be none. Who
 * may open a socket in it can log in to the host.
 */
export function socketFolder(env: NodeJS.ProcessEnv = process.env): string | undefined {
  const user = process.getuid?.()
  if (user === undefined) return undefined
  return candidateFolders(env, user).find((folder) => isOwnFolder(folder, user))
}

/** Creates the folder if it does not exist. False if it belongs to another user, or others can enter it. */
export function isOwnFolder(folder: string, user: number): boolean {
  try {
    mkdirSync(folder, { mode: 0o700 })
    // The umask may have taken away more than others' rights.
    chmodSync(folder, 0o700)
  } catch {
    // It is there already, or cannot be.
  }
  try {
    const found = lstatSync(folder)
    return found.isDirectory() && found.uid === user && (found.mode & 0o77) === 0
  } catch {
    return false
  }
}
