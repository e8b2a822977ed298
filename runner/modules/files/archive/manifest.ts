import { createHash } from 'node:crypto'
import { pipeline, Readable } from 'node:stream'
import { createGunzip } from 'node:zlib'
import { Header, type HeaderData, Pax } from 'tar/raw'
import { ModuleFailure } from '../../kit/module.js'

/** An archive member. */
export interface Entry {
  readonly kind: 'file' | 'directory' | 'link' | 'other'
  /** The path without a leading `./` or a trailing slash. */
  readonly path: string
  /** The path as stored in the archive. */
  readonly raw: string
  readonly size: number
  /** The target of a symlink. */
  readonly target: string
  /** The attributes in a tar archive. `mode` has the nine permission bits. */
  readonly stored?: { readonly mode: number; readonly owner: string; readonly group: string }
}

/** The contents of an archive. */
export interface Manifest {
  readonly entries: readonly Entry[]
  /** The hex SHA-256 of the concatenated content of the selected regular files, or '' if not yet known. */
  readonly sha256: string
  /** The directories that get the owner and mode without being among `entries`. `.` is the destination. */
  readonly tops?: readonly string[]
  /** Whether the archive has the entry `./`, whose attributes tar gives to the destination. */
  readonly hasDot?: boolean
}

/** PATH_MAX on Linux. */
const maxPathLength = 4096
/** The limit on archive members. For comparison, a Linux kernel release has 90,000. */
const maxEntries = 1_000_000

/** @throws ModuleFailure if a name escapes the destination through `..`, an absolute path or a symlink */
export function checkNames({ entries }: Manifest): void {
  const links = new Set<string>()
  for (const { path, kind } of entries) {
    const parts = path.split('/')
    if (path.startsWith('/') || parts.includes('..') || /[\n\r\0]/.test(path))
      throw new ModuleFailure(`the archive has a path outside the destination: ${JSON.stringify(path)}`)
    for (let depth = 1; depth < parts.length; depth++) {
      const ancestor = parts.slice(0, depth).join('/')
      if (links.has(ancestor))
        throw new ModuleFailure(
          `the archive would write through a link that it contains: ${JSON.stringify(ancestor)}`,
        )
    }
    if (kind === 'link') links.add(path)
  }
}

/** Normalizes the path of an entry. */
export const normalizePath = (path: string) => path.replace(/^(\.\/+)+/, '').replace(/\/+$/, '')

function withoutDot(all: readonly Entry[]): Pick<Manifest, 'entries' | 'hasDot'> {
  const entries = all.filter(({ path }) => path !== '' && path !== '.')
  return { entries, hasDot: entries.length < all.length }
}

/** Parses the output of GNU or busybox `tar -tv`. */
export function readListing(lines: readonly string[]): Pick<Manifest, 'entries' | 'hasDot'> {
  const all = lines.map((line): Entry => {
    const match = /^(.)(\S{9,11})\s+(\S+)\s+([\d,]+)\s+\d{4}-\d\d-\d\d \d\d:\d\d(?::\d\d)? (.*)$/s.exec(line)
    if (!match) throw new ModuleFailure(`tar printed ${JSON.stringify(line)}`)
    const [, type, letters = '', ids = '', size = '0', rest = ''] = match
    const [owner = '', group = ''] = ids.split('/')
    const mode = Number.parseInt(letters.slice(0, 9).replace(/[a-z]/g, '1').replace(/\D/g, '0'), 2)
    const [name = '', target = ''] = type === 'l' ? rest.split(' -> ') : rest.split(' link to ', 1)
    const kinds = { '-': 'file', d: 'directory', l: 'link' } as const
    const kind = kinds[type as '-'] ?? 'other'
    const path = normalizePath(name)
    return { kind, path, raw: name, size: Number(size), target, stored: { mode, owner, group } }
  })
  return withoutDot(all)
}

/**
 * Parses the output of Info-ZIP or busybox `unzip -l`, which lists the entries between two lines of dashes. The listing does
 * not distinguish symlinks from files.
 */
export function readZipListing(lines: readonly string[]): Entry[] {
  const isSeparator = (line: string) => /^\s*-+(\s+-+)*\s*$/.test(line)
  const from = lines.findIndex(isSeparator)
  const to = lines.findLastIndex(isSeparator)
  if (from < 0 || to <= from) throw new ModuleFailure(`unzip printed ${JSON.stringify(lines.join('\n'))}`)
  return lines.slice(from + 1, to).map((line) => {
    const match = /^\s*(\d+)\s+[\d-]+\s+\d\d:\d\d(?::\d\d)?\s{1,3}(.*)$/s.exec(line)
    if (!match) throw new ModuleFailure(`unzip printed ${JSON.stringify(line)}`)
    const [, size = '0', name = ''] = match
    const kind = name.endsWith('/') ? 'directory' : 'file'
    return { kind, path: normalizePath(name), raw: name, size: Number(size), target: '' }
  })
}

const blockSize = 512

/**
 * Reads a plain or gzipped tar archive with bounded memory. It does not use the library's `Parser`, which drops the names
 * of owners in GNU tar's default format.
 * @param isSelected selects the entries whose content is included in the SHA-256
 * @throws ModuleFailure if the input is not such an archive
 */
export async function readTar(source: Readable, isSelected: (raw: string) => boolean): Promise<Manifest> {
  try {
    return await readEntries(source, isSelected)
  } finally {
    // Close the file explicitly, because data after the end-of-archive marker is never read.
    source.destroy()
  }
}

async function readEntries(source: Readable, isSelected: (raw: string) => boolean): Promise<Manifest> {
  const hash = createHash('sha256')
  const entries: Entry[] = []
  const reader = new BlockReader(await decompress(source))
  /** What the headers before an entry say about it. */
  let extended: HeaderData = {}
  for (;;) {
    const head = await reader.take(blockSize)
    if (head === undefined && entries.length === 0) throw notTarError()
    if (head === undefined || head.every((byte) => byte === 0)) break
    const { type, path = '', linkpath = '', size = 0, mode = 0 } = readHeader(head, extended)
    if (type === 'ExtendedHeader' || type.startsWith('NextFileHasLong')) {
      const text = (await reader.content(size)).toString('utf8')
      if (type === 'ExtendedHeader') extended = Pax.parse(text, extended)
      else extended[type === 'NextFileHasLongPath' ? 'path' : 'linkpath'] = untilNul(text)
      continue
    }
    const kind =
      ({ File: 'file', SymbolicLink: 'link', Directory: 'directory' } as const)[type as 'File'] ?? 'other'
    const raw = extended.path ?? path
    if (raw.length > maxPathLength)
      throw new ModuleFailure(`the archive holds a name of more than ${maxPathLength} characters`)
    if (entries.length >= maxEntries)
      throw new ModuleFailure(`the archive holds more than ${maxEntries} files`)
    const clean = normalizePath(raw)
    const isHashed = kind === 'file' && isSelected(raw)
    await reader.streamContent(size, isHashed ? (chunk) => hash.update(chunk) : () => undefined)
    const nameAt = (at: number): string => untilNul(head.toString('utf8', at, at + 32))
    if (type !== 'GlobalExtendedHeader')
      entries.push({
        kind,
        path: clean,
        raw,
        size: kind === 'file' ? size : 0,
        target: extended.linkpath ?? linkpath,
        stored: { mode: mode & 0o777, owner: nameAt(265), group: nameAt(297) },
      })
    extended = {}
  }
  return { ...withoutDot(entries), sha256: hash.digest('hex') }
}

/** Returns the archive's bytes, decompressed if they are gzipped. */
async function decompress(source: Readable): Promise<AsyncIterable<Buffer>> {
  const chunks = source[Symbol.asyncIterator]() as AsyncIterator<Buffer>
  let first: Buffer = Buffer.alloc(0)
  while (first.length < 2) {
    const { value, done } = await chunks.next()
    if (done) throw first.length === 0 ? new ModuleFailure('the archive is empty') : notTarError()
    first = Buffer.concat([first, value])
  }
  async function* all(): AsyncGenerator<Buffer> {
    yield first
    yield* { [Symbol.asyncIterator]: () => chunks }
  }
  if (first[0] !== 0x1f || first[1] !== 0x8b) return all()
  // `pipeline` propagates errors from both streams.
  return pipeline(Readable.from(all(), { objectMode: false }), createGunzip(), () => undefined)
}

const notTarError = () =>
  new ModuleFailure('not a tar archive, plain or gzipped', {}, 'for other formats, set `creates`')

const untilNul = (text: string): string => text.replace(/\0.*$/s, '')

function readHeader(head: Buffer, extended: HeaderData): Header {
  try {
    const header = new Header(head, 0, extended)
    if (header.cksumValid) return header
  } catch {
    // The library throws for a field that is no number.
  }
  throw notTarError()
}

/** Reads exact byte counts from a stream. */
class BlockReader {
  readonly #chunks: AsyncIterator<Buffer>
  #buffer: Buffer = Buffer.alloc(0)

  constructor(source: AsyncIterable<Buffer>) {
    this.#chunks = source[Symbol.asyncIterator]()
  }

  async take(count: number): Promise<Buffer | undefined> {
    while (this.#buffer.length < count) {
      const next = await this.#chunks.next()
      if (next.done) return undefined
      this.#buffer = Buffer.concat([this.#buffer, next.value])
    }
    const taken = this.#buffer.subarray(0, count)
    this.#buffer = this.#buffer.subarray(count)
    return taken
  }

  /** Passes `size` bytes to `use` in chunks, then skips the block padding. */
  async streamContent(size: number, use: (chunk: Buffer) => void): Promise<void> {
    for (let left = size; left > 0;) {
      const piece = await this.take(Math.min(left, 64 * 1024))
      if (!piece) throw new ModuleFailure('the archive is cut short')
      use(piece)
      left -= piece.length
    }
    const padding = (blockSize - (size % blockSize)) % blockSize
    if (padding > 0) await this.take(padding)
  }

  async content(size: number): Promise<Buffer> {
    if (size > 1024 * 1024) throw new ModuleFailure('the archive has a name that is too long')
    const parts: Buffer[] = []
    await this.streamContent(size, (chunk) => parts.push(chunk))
    return Buffer.concat(parts)
  }
}
