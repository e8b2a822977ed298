import { createHash, hash } from 'node:crypto'
import { open, readFileSync, statSync } from '../disk.js'
import { stampOf } from '../syntax/files.js'

export interface Digest {
  readonly size: number
  readonly sha256: string
}

/** Returns the size and SHA-256 of a file. */
export type Digests = (path: string) => Promise<Digest>

/** Hashes each file once until it changes. The runs of one command share the result. */
export function createDigests(): Digests {
  const digests = new Map<string, { readonly stamp: string; readonly digest: Promise<Digest> }>()
  return (path) => {
    const found = statSync(path, { throwIfNoEntry: false })
    const stamp = stampOf(found)
    const known = digests.get(path)
    if (known?.stamp === stamp) return known.digest
    const digest = found?.isFile() && found.size <= chunkBytes ? digestSmallFile(path) : digestFile(path)
    digests.set(path, { stamp, digest })
    return digest
  }
}

const chunkBytes = 1024 * 1024

/** Reads synchronously, so that the probe that needs the digest is sent together with those of other tasks. */
async function digestSmallFile(path: string): Promise<Digest> {
  return digestOf(readFileSync(path))
}

export const digestOf = (content: Buffer): Digest => ({
  size: content.length,
  sha256: hash('sha256', content),
})

/** Reads into one buffer. A stream allocates one for each chunk, and V8 then collects the whole heap again and again. */
async function digestFile(path: string): Promise<Digest> {
  const file = await open(path)
  try {
    const hash = createHash('sha256')
    const buffer = Buffer.allocUnsafe(chunkBytes)
    for (let size = 0; ;) {
      const { bytesRead } = await file.read(buffer, 0, buffer.length, null)
      if (bytesRead === 0) return { size, sha256: hash.digest('hex') }
      hash.update(buffer.subarray(0, bytesRead))
      size += bytesRead
    }
  } finally {
    await file.close()
  }
}
