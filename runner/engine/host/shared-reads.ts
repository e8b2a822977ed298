import type { FileHandle } from 'node:fs/promises'
import { Readable } from 'node:stream'
import { open } from '../../disk.js'

/** The chunk size. Uploads are about 50% faster with it than with the default size of a stream. */
const chunkBytes = 256 * 1024
/** The number of chunks cached per file for slower readers (8 MiB). */
const maxChunks = 32

/** An open file, shared by one or more readers. */
interface SharedFile {
  readonly handle: Promise<FileHandle>
  readonly chunks: Map<number, Promise<Buffer>>
  readers: number
}

/**
 * Returns a function that streams files. Concurrent readers of a file share its chunks, so an upload to 100 hosts reads
 * the disk once and keeps one copy of each chunk in memory. A reader that falls too far behind reads the disk again.
 */
export function createSharedReads(): (path: string) => Readable {
  const files = new Map<string, SharedFile>()

  async function* readChunks(path: string): AsyncGenerator<Buffer> {
    const file = files.get(path) ?? { handle: open(path), chunks: new Map(), readers: 0 }
    files.set(path, file)
    file.readers++
    try {
      for (let index = 0, last = chunkBytes; last === chunkBytes; index++) {
        const chunk = await chunkAt(file, index)
        last = chunk.length
        if (last > 0) yield chunk
      }
    } finally {
      if (--file.readers === 0) {
        files.delete(path)
        await file.handle.then((handle) => handle.close()).catch(() => {})
      }
    }
  }

  return (path) => Readable.from(readChunks(path), { objectMode: false, highWaterMark: chunkBytes })
}

function chunkAt({ handle, chunks }: SharedFile, index: number): Promise<Buffer> {
  const known = chunks.get(index)
  if (known) return known
  const chunk = handle.then((file) => readChunk(file, index * chunkBytes))
  chunks.set(index, chunk)
  const [oldest] = chunks.keys()
  if (chunks.size > maxChunks) chunks.delete(oldest!)
  return chunk
}

/** Reads a full chunk. The result is shorter only at the end of the file. */
async function readChunk(file: FileHandle, from: number): Promise<Buffer> {
  const buffer = Buffer.allocUnsafeSlow(chunkBytes)
  let length = 0
  while (length < chunkBytes) {
    const { bytesRead } = await file.read(buffer, length, chunkBytes - length, from + length)
    if (bytesRead === 0) break
    length += bytesRead
  }
  return buffer.subarray(0, length)
}
