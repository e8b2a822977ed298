import { isUtf8 } from 'node:buffer'
import { closeSync, constants, type Dirent, readSync, type Stats } from 'node:fs'
import {
  accessSync,
  notSentErrorCode,
  openSync,
  readdirSync,
  readFileSync,
  realpathSync,
  statSync,
} from '../disk.js'
import { InputError } from '../errors.js'
import type { Decryption, SourceFile } from '../source.js'

/** The size limit for text files (50 MiB). Handwritten files are far smaller. */
const maxBytes = 50 * 1024 * 1024

export interface DirectoryEntry {
  readonly name: string
  readonly isDirectory: boolean
}

/** The loaders' interface to the controller's files. It allows building a plan without a disk. */
export interface Files {
  /**
   * Returns a file's text without its byte order mark, or undefined if the file does not exist.
   * @throws InputError if the file is unreadable, not UTF-8, or larger than 50 MiB
   */
  read(path: string): SourceFile | undefined
  /** Lists a directory, sorted by name. Returns undefined if it does not exist. */
  list(path: string): DirectoryEntry[] | undefined
  isFile(path: string): boolean
  isDirectory(path: string): boolean
  /** Resolves all symlinks in a path. Absent if the implementation has no symlinks. */
  realPath?(path: string): string | undefined
  /** Decrypts the text of an ansible-vault file. Absent if no vault passwords are available. */
  openVaulted?(path: string, text: string): Buffer
  /** Decrypts a sops-encrypted file. @throws InputError */
  openSops?(file: SourceFile): SourceFile
  readonly decryption?: Decryption
  /** Makes the run's vault passwords available to a text that was not read through `read`. */
  adopt?(file: SourceFile): void
  /** For `--on kubernetes`: the output of dynamic inventories by absolute path. A source listed here is not read again. */
  readonly inventoryAnswers?: Map<string, Readonly<Record<string, unknown>>>
  /** Whether the current user can execute the file. Absent if the implementation cannot run programs. */
  isExecutable?(path: string): boolean
}

/** Returns the real file system. Texts are cached until the file changes, since a task may write it. */
export function diskFiles(): Files {
  const texts = new Map<string, { readonly stamp: string; readonly file: SourceFile | undefined }>()
  const read = (path: string): SourceFile | undefined => {
    const info = stat(path)
    const stamp = stampOf(info)
    const known = texts.get(path)
    if (known?.stamp === stamp) return known.file
    const file = readText(path, info)
    texts.set(path, { stamp, file })
    return file
  }
  return {
    read,
    list: listDirectory,
    isFile: (path) => stat(path)?.isFile() ?? false,
    isDirectory: (path) => stat(path)?.isDirectory() ?? false,
    realPath: (path) => orAbsent(path, () => realpathSync(path)),
    isExecutable,
  }
}

function isExecutable(path: string): boolean {
  try {
    accessSync(path, constants.X_OK)
    return stat(path)?.isFile() ?? false
  } catch {
    return false
  }
}

/** Returns a stamp that changes when a file is modified or replaced, or '' if the file does not exist. */
export const stampOf = (found: Stats | undefined): string =>
  found ? `${found.dev} ${found.ino} ${found.size} ${found.mtimeMs} ${found.ctimeMs} ${found.mode}` : ''

function readText(path: string, info: Stats | undefined): SourceFile | undefined {
  const bytes = info && readBytes(path, info)
  return bytes && { path, text: withoutByteOrderMark(decodeUtf8(path, bytes)) }
}

/** Reads a file or pipe. Returns undefined if it does not exist. @throws InputError if it is unreadable or over 50 MiB */
export function readBytes(path: string, info = stat(path)): Buffer | undefined {
  if (!info) return undefined
  if (info.isDirectory()) throw unreadableError(path, 'it is a directory')
  if (info.size > maxBytes) throw unreadableError(path, tooLarge)
  return orAbsent(path, () => (info.isFile() ? readFileSync(path) : readStream(path)))
}

const tooLarge = 'it is larger than 50 MiB'

/** Reads a pipe or device, enforcing the limit while reading because it has no size to check in advance. */
function readStream(path: string): Buffer {
  const descriptor = openSync(path, 'r')
  try {
    const buffer = Buffer.allocUnsafe(maxBytes + 1)
    for (let size = 0; size <= maxBytes;) {
      const count = readSync(descriptor, buffer, size, buffer.length - size, null)
      if (count === 0) return buffer.subarray(0, size)
      size += count
    }
    throw new Error(tooLarge)
  } finally {
    closeSync(descriptor)
  }
}

/** @throws InputError if the bytes are not valid UTF-8 */
export function decodeUtf8(path: string, bytes: Buffer): string {
  if (!isUtf8(bytes)) throw unreadableError(path, 'it is not UTF-8 text')
  return bytes.toString('utf8')
}

export const withoutByteOrderMark = (text: string): string => text.replace(/^\uFEFF/, '')

function listDirectory(path: string): DirectoryEntry[] | undefined {
  const entries = orAbsent(path, () => readdirSync(path, { withFileTypes: true }))
  const isFolder = (entry: Dirent): boolean =>
    entry.isSymbolicLink() ? (stat(`${path}/${entry.name}`)?.isDirectory() ?? false) : entry.isDirectory()
  return entries
    ?.map((entry) => ({ name: entry.name, isDirectory: isFolder(entry) }))
    .sort((a, b) => (a.name < b.name ? -1 : 1))
}

function stat(path: string) {
  return orAbsent(path, () => statSync(path, { throwIfNoEntry: false }))
}

/** Error codes that mean "does not exist". ENAMETOOLONG occurs when a long host list is tested as a path. */
const absent = new Set(['ENOENT', 'ENOTDIR', 'ENAMETOOLONG'])

function orAbsent<T>(path: string, action: () => T): T | undefined {
  try {
    return action()
  } catch (error) {
    const code = (error as NodeJS.ErrnoException).code ?? ''
    if (absent.has(code)) return undefined
    if (code === notSentErrorCode) throw error
    throw unreadableError(path, code === 'EACCES' ? 'permission denied' : (error as Error).message)
  }
}

function unreadableError(path: string, reason: string): InputError {
  return new InputError([{ code: 'missing-file', message: `${path} cannot be read: ${reason}` }])
}

/** Adds one in-memory file to a file system. */
export function withFile(files: Files, path: string, file: SourceFile): Files {
  return {
    ...files,
    isFile: (wanted) => wanted === path || files.isFile(wanted),
    read: (wanted) => (wanted === path ? file : files.read(wanted)),
  }
}
