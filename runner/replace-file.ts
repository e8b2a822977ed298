import { randomBytes } from 'node:crypto'
import {
  closeSync,
  fchmodSync,
  fchownSync,
  fsyncSync,
  openSync,
  realpathSync,
  renameSync,
  rmSync,
  type Stats,
  statSync,
  writeFileSync,
} from 'node:fs'
import { dirname, join } from 'node:path'
import { systemReason, usage } from './errors.js'

interface Options {
  /** The mode of a new file, before the umask. Default: 0600. */
  readonly mode?: number
  /** Whether an existing file keeps its mode and owner. Default: true. */
  readonly keepsAccess?: boolean
  /** Whether to wait until the content is on the disk. Default: true. */
  readonly isDurable?: boolean
}

/** Whether a path is a pipe, a device or a file descriptor, which a new file must not replace. */
export const isStream = (path: string, found: Stats | undefined): boolean =>
  found !== undefined && (!found.isFile() || /^\/(dev\/(std|fd\/)|proc\/)/.test(path))

/**
 * Writes a whole file on the controller atomically, so a failure leaves the earlier file, or none. Follows symbolic links.
 * @throws InputError
 */
export function replaceFile(givenPath: string, content: string | Buffer, options: Options = {}): void {
  try {
    const old = statSync(givenPath, { throwIfNoEntry: false })
    if (isStream(givenPath, old)) writeFileSync(givenPath, content)
    else writeAndRename(old ? realpathSync(givenPath) : givenPath, content, old, options)
  } catch (error) {
    throw usage(`${givenPath} cannot be written: ${systemReason(error as Error)}`)
  }
}

function writeAndRename(
  path: string,
  content: string | Buffer,
  old: Stats | undefined,
  { mode = 0o600, keepsAccess = true, isDurable = true }: Options,
): void {
  const temporary = join(dirname(path), `.tsplay.${randomBytes(9).toString('hex')}`)
  const file = openSync(temporary, 'wx', old && keepsAccess ? 0o600 : mode)
  try {
    writeFileSync(file, content)
    if (old && keepsAccess) {
      // Only root can change the owner. Other users can preserve the group if they belong to it.
      if (process.getuid?.() === 0) fchownSync(file, old.uid, old.gid)
      else if (process.getgroups?.().includes(old.gid)) fchownSync(file, -1, old.gid)
      fchmodSync(file, old.mode & 0o7777)
    }
    if (isDurable) fsyncSync(file)
    renameSync(temporary, path)
  } finally {
    closeSync(file)
    rmSync(temporary, { force: true })
  }
}
