import { createHash, randomBytes } from 'node:crypto'
import { mkdir, rename, rm } from 'node:fs/promises'
import { dirname, join, sep } from 'node:path'
import { createReadStream, lstat, open, realpath } from '../../../disk.js'
import { isSystemError } from '../../../errors.js'
import { makeDirectory } from '../../../secrets/make-directory.js'
import { type ApplyHost, ModuleFailure } from '../../kit/module.js'
import { mustRun } from '../../kit/outcome.js'
import { shellScript } from '../../kit/script.js'
import { expandHome } from './fragments.js'

/** A file to download from the host to the controller. */
export interface FetchSpec {
  /** The destination path on the controller. */
  readonly target: string
  /** The directory that the destination must stay inside. */
  readonly root: string
  /** The expected hex SHA-256, or undefined if it was not computed. */
  readonly sha256: string | undefined
  readonly size: number
}

const chunkBytes = 1024 * 1024
/** The number of concurrent chunk requests: enough to keep a high-latency link busy while buffering only a few MiB. */
const prefetchChunks = 4

// The output blocks are small, because the dd of uutils drops the end of a block with a line over 1,024 bytes.
const script = shellScript(
  'read-piece',
  'probe',
  ['path', 'piece', 'size'],
  `${expandHome}
fs_expand "$path"
[ -f "$fs_path" ] || { printf '%s\\n' "not a file: $fs_path" >&2; exit 1; }
dd if="$fs_path" ibs="$size" obs=512 skip="$piece" count=1 2>/dev/null`,
)

/** Returns the hex SHA-256 of a local file, or undefined if it is absent. @throws ModuleFailure if it is not a regular file */
export async function sumOf(target: string): Promise<string | undefined> {
  const found = await lstat(target).catch(() => undefined)
  if (found === undefined) return undefined
  if (!found.isFile()) throw new ModuleFailure(`${target} on the controller is not a file`)
  const hash = createHash('sha256')
  for await (const chunk of createReadStream(target)) hash.update(chunk as Buffer)
  return hash.digest('hex')
}

/** Creates the target's parent directories one at a time, to detect a symlink that escapes `root` before writing through it. */
export async function makeSafeDirectory(root: string, target: string): Promise<void> {
  makeDirectory(root, 0o777)
  const real = await realpath(root)
  let folder = root
  for (const part of dirname(target)
    .slice(root.length)
    .split(sep)
    .filter((name) => name !== '')) {
    folder = join(folder, part)
    await mkdir(folder).catch((error: NodeJS.ErrnoException) => {
      if (error.code !== 'EEXIST') throw new ModuleFailure(`cannot make ${folder}: ${error.message}`)
    })
    const found = await realpath(folder)
    if (found !== real && !found.startsWith(real === sep ? sep : real + sep))
      throw new ModuleFailure(`${folder} is outside of ${root}`)
  }
}

/** Yields the content of a file on the host in order. @throws ModuleFailure if it cannot be read */
async function* readChunks(host: ApplyHost, src: string, bytes: number): AsyncGenerator<Buffer> {
  const count = Math.ceil(bytes / chunkBytes)
  const pending: Promise<Buffer>[] = []
  const requestChunk = (chunkIndex: number): void => {
    const values = { path: src, piece: `${chunkIndex}`, size: `${chunkBytes}` }
    const chunk = mustRun(host, script(values), `read ${src}`).then(({ stdout }) => stdout)
    // Avoid an unhandled rejection. The error is thrown when this chunk is awaited, unless an earlier chunk fails first.
    chunk.catch(() => undefined)
    pending.push(chunk)
  }
  for (let piece = 0; piece < count + prefetchChunks; piece++) {
    if (piece < count) requestChunk(piece)
    if (piece >= prefetchChunks - 1 && pending.length > 0) yield await pending.shift()!
  }
  await Promise.allSettled(pending)
}

/** Downloads a file into a temporary file, verifies it and renames it into place. */
export async function fetchFile(
  host: ApplyHost,
  src: string,
  { target, root, sha256, size }: FetchSpec,
  isPrivate = true,
): Promise<void> {
  await makeSafeDirectory(root, target)
  const temp = join(dirname(target), `.tsplay.${randomBytes(9).toString('hex')}`)
  const file = await open(temp, 'wx', isPrivate ? 0o600 : 0o666)
  try {
    const old = isPrivate ? undefined : await lstat(target).catch(() => undefined)
    if (old) await file.chmod(old.mode)
    const hash = createHash('sha256')
    for await (const bytes of readChunks(host, src, size)) {
      hash.update(bytes)
      await file.writeFile(bytes)
    }
    const isIntact = sha256 === undefined ? (await file.stat()).size >= size : hash.digest('hex') === sha256
    if (!isIntact) throw new ModuleFailure(`${src} was changed while it was read`)
    await file.sync()
    await rename(temp, target)
  } catch (error) {
    throw isSystemError(error) ? Object.assign(error, { path: target }) : error
  } finally {
    await rm(temp, { force: true })
    await file.close()
  }
}
