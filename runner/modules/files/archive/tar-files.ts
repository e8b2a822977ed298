import { entriesSync } from 'tar/raw'

/** Returns the regular files of an uncompressed tar archive, by their paths. @throws Error if it is damaged */
export function filesOfTar(tar: Buffer): Map<string, Buffer> {
  const files = new Map<string, Buffer>()
  // The reader would unpack gzip, past the caller's limit on the size.
  for (const entry of entriesSync(tar, { strict: true, maxDecompressionRatio: 1 }))
    if (/^(Old)?File$/.test(entry.type)) files.set(entry.path, Buffer.from(entry.arrayBuffer()))
  return files
}
