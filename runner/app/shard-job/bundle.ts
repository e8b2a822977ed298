import { chmodSync, mkdirSync, statSync, symlinkSync, utimesSync, writeFileSync } from 'node:fs'
import { dirname, join } from 'node:path'
import { brotliCompressSync, brotliDecompressSync, constants } from 'node:zlib'
import { usage } from '../../errors.js'

/** A file of the project, or a directory if it has no `content`. */
export interface ProjectFile {
  /** The absolute path, which is the same on the controller and in the pods. */
  readonly path: string
  readonly mode: number
  readonly content?: Buffer | undefined
  readonly mtimeMs?: number | undefined
  /** The target, if the path is a symlink on the controller. The pods get a copy of the target unless the link dangles. */
  readonly link?: string | undefined
  readonly isDangling?: boolean
}

export const isBelow = (path: string, dir: string): boolean => path === dir || path.startsWith(`${dir}/`)

/** The size limit of a Kubernetes Secret. */
const maxBytes = 1024 * 1024

/** Compresses a JSON line (request and file list) followed by the file contents. @throws InputError if it is too large */
export function packBundle(request: unknown, files: readonly ProjectFile[]): Buffer {
  const list = files.map(({ content, ...file }) => ({ ...file, size: content?.length }))
  const parts = [
    Buffer.from(`${JSON.stringify({ request, list })}\n`),
    ...files.flatMap(({ content }) => content ?? []),
  ]
  const bundle = brotliCompressSync(Buffer.concat(parts), { params: { [constants.BROTLI_PARAM_QUALITY]: 6 } })
  if (bundle.length <= maxBytes) return bundle
  throw tooLargeError(
    `${Math.ceil(bundle.length / 1024)} KiB after compression`,
    list.map(({ path, size = 0 }) => ({ path, size })),
  )
}

export function tooLargeError(
  size: string,
  files: readonly { readonly path: string; readonly size: number }[],
): Error {
  const largest = files
    .toSorted((a, b) => b.size - a.size)
    .slice(0, 3)
    .map((file) => `${file.path} (${Math.ceil(file.size / 1024)} KiB)`)
  return usage(
    `the project is too large to send: it has ${size}, and the limit of a Secret is ${maxBytes / 1024} KiB`,
    `the largest files are ${largest.join(', ')}. Let hosts download such files, or mount them with --job-patch`,
  )
}

export function openBundle(bundle: Buffer): { readonly request: unknown; readonly files: ProjectFile[] } {
  const data = brotliDecompressSync(bundle)
  let end = data.indexOf('\n') + 1
  const { request, list } = JSON.parse(data.toString('utf8', 0, end)) as {
    request: unknown
    list: (ProjectFile & { size?: number })[]
  }
  const files = list.map(({ size, ...file }) => {
    end += size ?? 0
    return { ...file, content: size === undefined ? undefined : data.subarray(end - size, end) }
  })
  return { request, files }
}

export function writeFiles(files: readonly ProjectFile[], root = '/'): void {
  for (const { path, mode, content, mtimeMs, link, isDangling } of files.toSorted(
    (a, b) => a.path.length - b.path.length,
  )) {
    const target = join(root, path)
    mkdirSync(dirname(target), { recursive: true, mode: 0o755 })
    if (isDangling) {
      symlinkSync(link!, target)
      continue
    }
    if (content) writeFileSync(target, content)
    else mkdirSync(target, { recursive: true })
    // The root directory of a volume is owned by root, so its mode cannot be changed.
    if (statSync(target).uid === process.getuid?.()) chmodSync(target, mode | (content ? 0o400 : 0o700))
    if (mtimeMs !== undefined) utimesSync(target, mtimeMs / 1000, mtimeMs / 1000)
  }
}
