import { deflateRawSync, inflateRawSync } from 'node:zlib'

/** Computes the CRC-32 checksum. Node.js provides one only since 20.15. */
function crc32(data: Buffer): number {
  let crc = 0xffffffff
  for (const byte of data) {
    crc ^= byte
    for (let bit = 0; bit < 8; bit += 1) crc = crc & 1 ? (crc >>> 1) ^ 0xedb88320 : crc >>> 1
  }
  return (crc ^ 0xffffffff) >>> 0
}

const packIntegers = (...list: [value: number, bytes: 2 | 4][]): Buffer =>
  Buffer.concat(
    list.map(([value, bytes]) => {
      const part = Buffer.alloc(bytes)
      part.writeUIntLE(value, 0, bytes)
      return part
    }),
  )

/** Creates a zip archive with a single file, as k3s does for a compressed snapshot. */
export function createZip(name: string, content: Buffer): Buffer {
  const data = deflateRawSync(content)
  const nameBytes = Buffer.from(name)
  // Fields: version needed, flags, method (deflate), time, date (1980-01-01), CRC, both sizes, name length, extra length.
  const commonFields = packIntegers(
    [20, 2],
    [0, 2],
    [8, 2],
    [0, 2],
    [33, 2],
    [crc32(content), 4],
    [data.length, 4],
    [content.length, 4],
    [nameBytes.length, 2],
    [0, 2],
  )
  const local = Buffer.concat([packIntegers([0x04034b50, 4]), commonFields, nameBytes, data])
  const central = Buffer.concat([
    packIntegers([0x02014b50, 4], [20, 2]),
    commonFields,
    packIntegers([0, 2], [0, 2], [0, 2], [0, 4], [0, 4]),
    nameBytes,
  ])
  const end = packIntegers(
    [0x06054b50, 4],
    [0, 4],
    [1, 2],
    [1, 2],
    [central.length, 4],
    [local.length, 4],
    [0, 2],
  )
  return Buffer.concat([local, central, end])
}

/** Returns the content of the first file in a zip archive, which may also come from another program. */
export function extractZip(archive: Buffer): Buffer {
  const central = archive.indexOf(Buffer.from('PK\x01\x02'))
  if (archive.readUInt32LE(0) !== 0x04034b50 || central < 0) throw new Error('zip: not a valid zip file')
  const start = 30 + archive.readUInt16LE(26) + archive.readUInt16LE(28)
  const data = archive.subarray(start, start + archive.readUInt32LE(central + 20))
  return archive.readUInt16LE(central + 10) === 0 ? data : inflateRawSync(data)
}
