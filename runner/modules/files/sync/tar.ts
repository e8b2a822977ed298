import { createHash } from 'node:crypto'
import { Readable } from 'node:stream'
import { ModuleFailure } from '../../kit/module.js'
import type { SyncEntry } from './source.js'

type SyncFile = Omit<Extract<SyncEntry, { kind: 'file' }>, 'uid' | 'gid'>

const block = 512
const nameBytes = 100

const padding = (size: number): Buffer => Buffer.alloc((block - (size % block)) % block)

/**
 * Streams files as a tar archive with members named 0, 1, …, preserving modes and times. Files are read lazily, one chunk at
 * a time.
 * @returns the stream, and a function that returns its hex SHA-256 once it has been fully read
 */
export function tarOf(files: readonly SyncFile[]): { stream: Readable; sha256(): string } {
  const hash = createHash('sha256')
  async function* bytes(): AsyncGenerator<Buffer> {
    for (const [at, file] of files.entries()) {
      yield header(`${at}`, file)
      let size = 0
      for await (const chunk of file.stream()) {
        size += (chunk as Buffer).length
        if (size > file.size) break
        yield chunk as Buffer
      }
      if (size !== file.size) throw new ModuleFailure(`${file.path} was changed while it was read`)
      yield padding(size)
    }
    yield Buffer.alloc(2 * block)
  }
  async function* hashed(): AsyncGenerator<Buffer> {
    for await (const chunk of bytes()) {
      hash.update(chunk)
      yield chunk
    }
  }
  return { stream: Readable.from(hashed(), { objectMode: false }), sha256: () => hash.digest('hex') }
}

/** Returns a tar archive of private text files. */
export function tarOfTexts(
  files: readonly (readonly [path: string, text: string | Buffer])[],
  mtime = Math.floor(Date.now() / 1000),
): Buffer {
  const member = (path: string, text: string | Buffer, type?: string): Buffer[] => {
    const size = Buffer.byteLength(text)
    return [header(path, { mode: '0600', size, mtime }, type), Buffer.from(text), padding(size)]
  }
  // As in GNU tar, a member of type L holds the long name of the next one.
  const members = files.flatMap(([path, text]) => [
    ...(Buffer.byteLength(path) > nameBytes ? member('././@LongLink', `${path}\0`, 'L') : []),
    ...member(path, text),
  ])
  return Buffer.concat([...members, Buffer.alloc(2 * block)])
}

/** Builds a POSIX ustar header. */
function header(
  name: string,
  { mode, size, mtime }: Pick<SyncFile, 'mode' | 'size' | 'mtime'>,
  type = '0',
): Buffer {
  const head = Buffer.alloc(block)
  const octal = (value: number, from: number, digits: number) =>
    head.write(`${value.toString(8).padStart(digits, '0')}\0`, from)
  head.write(name, 0, nameBytes)
  octal(Number.parseInt(mode, 8), 100, 7)
  octal(0, 108, 7)
  octal(0, 116, 7)
  // A size too large for the octal field uses GNU tar's base-256 encoding.
  if (size < 8 ** 11) octal(size, 124, 11)
  else {
    head[124] = 0x80
    head.writeBigUInt64BE(BigInt(size), 128)
  }
  octal(Math.max(0, mtime), 136, 11)
  head.write('        ', 148)
  head.write(type, 156)
  head.write('ustar\x0000', 257)
  octal(
    head.reduce((sum, byte) => sum + byte, 0),
    148,
    6,
  )
  return head
}
