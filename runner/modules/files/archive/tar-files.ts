import { Parser } from 'tar/parse'

/** Returns the regular files of an uncompressed tar archive, by their paths. @throws Error if it is damaged */
export function filesOfTar(tar: Buffer): Map<string, Buffer> {
  const files = new Map<string, Buffer>()
  // The parser would unpack gzip, past the caller's limit on the size.
  const parser = new Parser({ strict: true, maxDecompressionRatio: 1 })
  parser.on('entry', (entry) => {
    const chunks: Buffer[] = []
    if (/^(Old)?File$/.test(entry.type)) entry.on('end', () => files.set(entry.path, Buffer.concat(chunks)))
    entry.on('data', (chunk: Buffer) => chunks.push(chunk))
  })
  parser.end(tar)
  return files
}
