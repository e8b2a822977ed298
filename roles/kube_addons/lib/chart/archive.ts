import { gunzipSync, gzipSync } from 'node:zlib'
import { sha256, tarOfTexts } from 'tsplay/kit'

/** The files of a chart, by their paths in it. */
export type ChartFiles = ReadonlyMap<string, Buffer>

const block = 512
/** Helm's own limit for an unpacked chart. */
const maxOutputLength = 100 * 2 ** 20

/** Returns a `.tgz` archive without times, owners and modes. */
export const packChart = (files: ChartFiles): Buffer =>
  gzipSync(
    tarOfTexts(
      [...files.keys()].sort().map((path) => [`chart/${path}`, files.get(path)!]),
      0,
    ),
    { level: 9 },
  )

/** Reads a `.tgz` archive, whose files are all in one directory. @throws Error */
export function unpackChart(archive: Buffer): ChartFiles {
  const tar = gunzipSync(archive, { maxOutputLength })
  const files = new Map<string, Buffer>()
  let longName: string | undefined
  for (let at = 0; tar[at]; ) {
    const field = (from: number, length: number): string =>
      tar.toString('utf8', at + from, at + from + length).split('\0')[0]!
    const [type, size] = [field(156, 1), Math.abs(Number.parseInt(field(124, 12), 8))]
    const content = tar.subarray(at + block, at + block + size)
    const path = longName ?? [field(345, 155), field(0, 100)].filter(Boolean).join('/')
    if (type === '0' || type === '') files.set(path.replace(/^[^/]*\//, ''), content)
    longName = type === 'L' ? field(block, size) : undefined
    if (type === 'x') longName = /^\d+ path=(.*)$/m.exec(String(content))?.[1]
    at += block * (1 + Math.ceil(size / block))
  }
  if (!files.has('Chart.yaml')) throw new Error('it has no Chart.yaml')
  return files
}

/** Identifies an archive in Base64 by its content, because versions of zlib compress differently. */
export function archiveDigest(content: string): string {
  try {
    return sha256(gunzipSync(Buffer.from(content, 'base64'), { maxOutputLength }).toString('base64')).slice(
      0,
      16,
    )
  } catch {
    return sha256(content).slice(0, 16)
  }
}
