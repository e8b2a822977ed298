import fs from 'node:fs'
import path from 'node:path'

/** A prefix for /etc, /var/lib and /run, so that several instances can share one file system. */
const root = process.env.TSPLAY_STANDIN_ROOT ?? ''

/** Prefixes an absolute path with the root of this instance. */
export function hostPath(absolute: string): string {
  return root + absolute
}

/** Reads a text file. Returns undefined if it does not exist, and throws on other errors. */
export function readText(file: string): string | undefined {
  try {
    return fs.readFileSync(file, 'utf8')
  } catch (error) {
    if ((error as NodeJS.ErrnoException).code === 'ENOENT') return undefined
    throw error
  }
}

/** Writes a file atomically and durably: temporary file, fsync, rename. */
export function writeFile(file: string, content: string | Buffer, mode = 0o600): void {
  replaceFile(file, content, mode, true)
}

function replaceFile(file: string, content: string | Buffer, mode: number, durable: boolean): void {
  fs.mkdirSync(path.dirname(file), { recursive: true, mode: 0o755 })
  const temporary = `${file}.tmp${process.pid}`
  const fd = fs.openSync(temporary, 'w', mode)
  try {
    fs.writeFileSync(fd, content)
    fs.fchmodSync(fd, mode)
    if (durable) fs.fsyncSync(fd)
  } finally {
    fs.closeSync(fd)
  }
  fs.renameSync(temporary, file)
  if (durable) syncDirectory(path.dirname(file))
}

function syncDirectory(directory: string): void {
  const fd = fs.openSync(directory, 'r')
  try {
    fs.fsyncSync(fd)
  } finally {
    fs.closeSync(fd)
  }
}

/**
 * Returns an unused backup name with the current Unix time as suffix, as in k3s. Increments the suffix on a collision, because
 * the stand-in, unlike k3s, is fast enough to be called twice in one second.
 */
export function datedName(base: string): string {
  let stamp = Math.floor(Date.now() / 1000)
  while (fs.existsSync(`${base}-${stamp}`)) stamp += 1
  return `${base}-${stamp}`
}

/**
 * Writes a file only if its content differs, so that its mtime reflects real changes. Like k3s, it skips fsync for
 * certificates and similar files, of which a start writes about forty.
 */
export function writeIfChanged(file: string, content: string, mode = 0o600): void {
  if (readText(file) !== content) replaceFile(file, content, mode, false)
}
