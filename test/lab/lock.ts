import { lstatSync, mkdirSync, readlinkSync, rmSync, symlinkSync } from 'node:fs'
import { dirname } from 'node:path'
import { LabError } from './errors.js'
import { isAlive, type ProcessRef, refOf } from './process.js'
import { sleep } from './run.js'

const held = new Map<string, number>()

/**
 * Runs `work` while holding the lock file. Calls within one process share the lock; other processes wait up to
 * `timeoutMs`. A lock whose holder has exited is taken over.
 * @throws LabError on timeout, with the holder's PID.
 */
export const withLock = async <T>(path: string, timeoutMs: number, work: () => Promise<T>): Promise<T> => {
  const end = Date.now() + timeoutMs
  while (!held.has(path) && !claim(path)) {
    if (Date.now() > end)
      throw new LabError(
        `${path} is held by process ${holderOf(path)?.pid ?? 'unknown'}: wait for it, or delete a left file`,
      )
    await sleep(100)
  }
  held.set(path, (held.get(path) ?? 0) + 1)
  try {
    return await work()
  } finally {
    release(path)
  }
}

/** Takes the lock until this process exits. Returns false if another running process holds it. */
export const claim = (path: string): boolean => {
  const holder = holderOf(path)
  if (holder !== undefined && !isAlive(holder)) rmSync(path, { force: true })
  return tryAcquire(path) || holderOf(path)?.pid === process.pid
}

// The lock is a dangling symlink whose target identifies the holder. Creating it is atomic, so every lock has a holder.
const tryAcquire = (path: string): boolean => {
  mkdirSync(dirname(path), { recursive: true })
  try {
    symlinkSync(JSON.stringify(refOf(process.pid)), path)
    return true
  } catch (cause) {
    if ((cause as NodeJS.ErrnoException).code === 'EEXIST') return false
    throw new LabError(`cannot write ${path}: ${(cause as Error).message}`)
  }
}

/** True if the lock exists, even if its holder was killed. */
export const isLocked = (path: string): boolean => lstatSync(path, { throwIfNoEntry: false }) !== undefined

/** Returns the process that holds the lock, or undefined if the lock was just released. */
const holderOf = (path: string): ProcessRef | undefined => {
  try {
    return JSON.parse(readlinkSync(path)) as ProcessRef
  } catch {
    return undefined
  }
}

const release = (path: string): void => {
  const count = (held.get(path) ?? 1) - 1
  if (count > 0) return void held.set(path, count)
  held.delete(path)
  rmSync(path, { force: true })
}
