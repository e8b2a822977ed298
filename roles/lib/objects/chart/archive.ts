import { gunzipSync, gzipSync } from 'node:zlib'
import { filesOfTar, sha256, tarOfTexts } from 'tsplay/kit'

/** The files of a chart, by their paths in it. */
export type ChartFiles = ReadonlyMap<string, Buffer>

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
  const files = new Map(
    [...filesOfTar(tar)].map(([path, content]) => [path.replace(/^[^/]*\//, ''), content]),
  )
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
