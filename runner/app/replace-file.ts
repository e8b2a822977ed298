import { chmodSync, chownSync, realpathSync, renameSync, rmSync, statSync, writeFileSync } from 'node:fs'
import { basename, dirname, join } from 'node:path'
import { usage } from '../errors.js'

/** Replaces a file atomically. Follows symbolic links, and keeps mode and owner. */
export function replaceFile(givenPath: string, content: string | Buffer): void {
  const old = statSync(givenPath, { throwIfNoEntry: false })
  const path = old ? realpathSync(givenPath) : givenPath
  const temporary = join(dirname(path), `.${basename(path)}.${process.pid}.tmp`)
  try {
    writeFileSync(temporary, content, { mode: 0o600, flag: 'wx' })
    if (old) {
      // Only root can change the owner. Other users can preserve the group if they belong to it.
      if (process.getuid?.() === 0) chownSync(temporary, old.uid, old.gid)
      else if (process.getgroups?.().includes(old.gid)) chownSync(temporary, -1, old.gid)
      chmodSync(temporary, old.mode & 0o7777)
    }
    renameSync(temporary, path)
  } catch (error) {
    rmSync(temporary, { force: true })
    throw usage(`${path} cannot be written (${(error as NodeJS.ErrnoException).code})`, '')
  }
}
