import { chmodSync, existsSync, lstatSync, mkdirSync, readdirSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'

export const socketPrefix = 'keeper-'

function candidateFolders(env: NodeJS.ProcessEnv, user: number): string[] {
  const fallback = join(tmpdir(), `tsplay-${user}`)
  return env.XDG_RUNTIME_DIR ? [join(env.XDG_RUNTIME_DIR, 'tsplay'), fallback] : [fallback]
}

/** Returns the sockets of this user's keepers, one per build of tsplay. Does not create the directory. */
export function keeperSockets(): string[] {
  const user = process.getuid?.()
  if (user === undefined) return []
  const folder = candidateFolders(process.env, user).find(
    (each) => existsSync(each) && ensurePrivateDirectory(each, user),
  )
  if (folder === undefined) return []
  return readdirSync(folder)
    .filter((name) => name.startsWith(socketPrefix))
    .map((name) => join(folder, name))
}

/**
 * Returns a local directory for sockets that only this user can access, or undefined if there is none. It must be private,
 * because anyone who can open the socket can use the SSH connections.
 */
export function socketFolder(env: NodeJS.ProcessEnv = process.env): string | undefined {
  const user = process.getuid?.()
  if (user === undefined) return undefined
  return candidateFolders(env, user).find((folder) => ensurePrivateDirectory(folder, user))
}

/** Creates the directory if needed. Returns false if it belongs to another user or is accessible to others. */
export function ensurePrivateDirectory(folder: string, user: number): boolean {
  try {
    mkdirSync(folder, { mode: 0o700 })
    // The umask may also have cleared some of the owner's permissions.
    chmodSync(folder, 0o700)
  } catch {
    // The directory already exists or cannot be created. The check below covers both cases.
  }
  try {
    const found = lstatSync(folder)
    return found.isDirectory() && found.uid === user && (found.mode & 0o77) === 0
  } catch {
    return false
  }
}
