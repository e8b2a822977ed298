/** A SQLite database with one table and one row, which the real sqlite3 can check and copy. See https://sqlite.org/fileformat2.html */
const pageSize = 4096
const overflowSize = pageSize - 4
const magic = 'SQLite format 3\0'

function varint(value: number): number[] {
  const bytes = [value & 0x7f]
  for (let rest = value >>> 7; rest > 0; rest >>>= 7) bytes.unshift((rest & 0x7f) | 0x80)
  return bytes
}

/** Returns how much of a row stays on the page of its table. The rest goes to overflow pages. */
function localSize(size: number): number {
  const most = pageSize - 35
  const least = Math.floor(((pageSize - 12) * 32) / 255) - 23
  return [size, least + ((size - least) % overflowSize)].find((each) => each <= most) ?? least
}

/** Encodes a row of texts and one-byte numbers. */
function record(...values: (string | number)[]): Buffer {
  const types = values.flatMap((value) =>
    typeof value === 'number' ? 1 : varint(Buffer.byteLength(value) * 2 + 13),
  )
  const bodies = values.map((value) => (typeof value === 'number' ? Buffer.of(value) : Buffer.from(value)))
  return Buffer.concat([Buffer.of(types.length + 1, ...types), ...bodies])
}

/** Returns the page of a table with one row. Its overflow starts at page 3. */
function leafPage(row: Buffer, headerAt: number): Buffer {
  const local = row.subarray(0, localSize(row.length))
  const link = local.length < row.length ? [0, 0, 0, 3] : []
  const cell = Buffer.concat([Buffer.of(...varint(row.length), 1), local, Buffer.from(link)])
  const page = Buffer.alloc(pageSize)
  const start = pageSize - cell.length
  cell.copy(page, start)
  page.set([13, 0, 0, 0, 1, start >> 8, start & 0xff, 0, start >> 8, start & 0xff], headerAt)
  return page
}

export function toSqlite(text: string): Buffer {
  const row = record(text)
  const first = leafPage(record('table', 'state', 'state', 2, 'CREATE TABLE state (json)'), 100)
  const pages = [first, leafPage(row, 0)]
  for (let at = localSize(row.length); at < row.length; at += overflowSize) {
    const page = Buffer.alloc(pageSize)
    page.writeUInt32BE(at + overflowSize < row.length ? pages.length + 2 : 0)
    row.copy(page, 4, at, at + overflowSize)
    pages.push(page)
  }
  first.write(magic)
  // The page size, no WAL, and the fixed payload fractions; then the page count, the schema format, and UTF-8.
  first.set([pageSize >> 8, 0, 1, 1, 0, 64, 32, 32], 16)
  first.writeUInt32BE(pages.length, 28)
  first.writeUInt32BE(4, 44)
  first.writeUInt32BE(1, 56)
  return Buffer.concat(pages)
}

export function fromSqlite(file: Buffer): string {
  if (file.toString('latin1', 0, magic.length) !== magic) throw new Error('file is not a database')
  let at = pageSize + file.readUInt16BE(pageSize + 8)
  let size = 0
  do size = size * 128 + (file[at]! & 0x7f)
  while (file[at++]! & 0x80)
  let link = at + 1 + localSize(size)
  const parts = [file.subarray(at + 1, link)]
  for (let read = localSize(size); read < size; read += overflowSize) {
    link = (file.readUInt32BE(link) - 1) * pageSize
    parts.push(file.subarray(link + 4, link + pageSize))
  }
  const row = Buffer.concat(parts, size)
  return row.toString('utf8', row[0])
}
