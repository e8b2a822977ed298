import type { ProbeHost } from '../../kit/module.js'
import { shellScript, yesNo } from '../../kit/script.js'
import { expandHome, findPath, printState } from './fragments.js'
import { batchedPathProbe, type PathProbe } from './path-queries.js'
import { type FileState, Reader, readState } from './state.js'

/** The maximum size of a file whose content is fetched for a diff. */
export const maxDiffBytes = 64 * 1024

/** The maximum size of a file that is fetched for editing. */
export const maxEditBytes = 1024 * 1024

/** The options of a file probe. */
export interface FileProbeRequest {
  readonly path: string
  /** The file name to append if the path is a directory or ends in a slash. */
  readonly base?: string | undefined
  /** Whether to follow a symlink. */
  readonly follow?: boolean | undefined
  /** Fetch the content if it has at most this many bytes. */
  readonly contentLimit?: number | undefined
  /** Skip fetching the content if it has this SHA-256. */
  readonly wantedSha?: string | undefined
  /** The path of a source file on the host that provides the new content. */
  readonly from?: string | undefined
  /** Whether to compute the file's SHA-256. Defaults to true. */
  readonly hash?: boolean | undefined
  /** Whether the file is expected to be several MiB or larger. Defaults to false. */
  readonly large?: boolean | undefined
  /** Whether to look up the SELinux policy's context for the path. Defaults to false. */
  readonly policy?: boolean | undefined
}

/** The result of a file probe. Includes the content if it was requested and differs from the desired content. */
export interface FileProbeResult {
  /** The path after expanding `~` and appending `base`. */
  readonly path: string
  readonly file: FileState
  readonly content?: Buffer
  readonly source?: FileState
}

const vars = ['path', 'base', 'follow', 'limit', 'wanted', 'from', 'hash', 'policy', 'large'] as const

/** The shell program that probes one file. `fileValues` provides its variables. */
const fileProbe: PathProbe = {
  vars,
  place: `fs_policy=$policy
fs_large=$large
fs_expand "$path"
path=$fs_path
into=no
if [ -n "$base" ]; then
  case $path in
    */) into=yes ;;
    *) [ -d "$path" ] && into=yes ;;
  esac
fi
[ "$path" = / ] || path=\${path%/}
if [ "$into" = yes ]; then path=\${path%/}/$base; fi`,
  printResult: `printf '%s\\n%s\\n' "\${HOME-}" "$into"
if [ -n "$from" ]; then
  fs_expand "$from"
  fs_state "$fs_path" yes yes
  wanted=$fs_sha
fi
if [ "$hash" = yes ] && { [ "$limit" -eq 0 ] || [ -z "$wanted" ]; }; then hash=shown; fi
fs_state "$path" "$follow" "$hash"
if [ "$limit" -gt 0 ] && [ "$fs_file" = yes ] && { [ -z "$wanted" ] || [ "$fs_sha" != "$wanted" ]; }; then
  echo content
  head -c "$limit" <"$path" || exit 1
fi`,
}

export const fileProgram = `${fileProbe.place}
${fileProbe.printResult}`

const script = shellScript(
  'probe-file',
  'probe',
  vars,
  `${expandHome}${findPath}${printState}
${fileProgram}
exit 0`,
)

const batch = batchedPathProbe('probe-files', fileProbe)

/** Converts the probe options to script variables. */
export function fileValues(request: FileProbeRequest) {
  const { path, base = '', wantedSha = '', from = '', contentLimit = 0 } = request
  const { follow = false, hash = true, policy = false, large = false } = request
  // Read one extra byte to detect content that exceeds the limit.
  const limit = `${contentLimit > 0 ? contentLimit + 1 : 0}`
  const flags = { follow: yesNo(follow), hash: yesNo(hash), policy: yesNo(policy), large: yesNo(large) }
  return { path, base, limit, wanted: wantedSha, from, ...flags }
}

/** Returns the probe options for a file that will be edited. */
export const editRequest = (path: string, policy = false): FileProbeRequest => ({
  path,
  follow: true,
  contentLimit: maxEditBytes,
  hash: false,
  policy,
})

/** Probes a file in one round trip. An inaccessible path is an error and is never reported as absent. */
export async function probeFile(host: ProbeHost, request: FileProbeRequest): Promise<FileProbeResult> {
  const query = script(fileValues(request))
  // A probe with `from` cannot be batched, because it inspects the source file first.
  const { stdout } = await host.query(request.from === undefined ? { ...query, batch } : query)
  return readFileProbe(new Reader(stdout), request)
}

/** Parses the output of `fileProgram`. */
export function readFileProbe(reader: Reader, request: FileProbeRequest): FileProbeResult {
  const { path, base = '', from = '', contentLimit = 0 } = request
  const home = reader.requireLine('home')
  const isDirectoryDest = reader.requireLine('kind of the destination') === 'yes'
  const source = from === '' ? {} : { source: readState(reader) }
  const file = readState(reader)
  const content = reader.line() === 'content' ? reader.rest() : undefined
  const contentField = content && content.length <= contentLimit ? { content } : {}
  return {
    path: resolveDestination(path, home, isDirectoryDest ? base : undefined),
    file,
    ...contentField,
    ...source,
  }
}

function resolveDestination(path: string, home: string, base: string | undefined): string {
  const expanded = path === '~' || path.startsWith('~/') ? home + path.slice(1) : path
  const bare = expanded === '/' ? '/' : expanded.replace(/\/$/, '')
  return base === undefined ? bare : `${bare === '/' ? '' : bare}/${base}`
}

/** Returns the parent directory of a path. */
export function parentOf(path: string): string {
  return path.slice(0, path.lastIndexOf('/')) || '/'
}
