import type { ProbeHost } from '../../kit/module.js'
import { shellScript, yesNo } from '../../kit/script.js'
import { expandHome } from './fragments.js'

/** The length of each algorithm's checksum in hex digits. */
export const sumLengths = { md5: 32, sha1: 40, sha224: 56, sha256: 64, sha384: 96, sha512: 128 } as const

export type Algorithm = keyof typeof sumLengths

/** The expected checksum of a file. */
export interface Checksum {
  readonly algorithm: Algorithm
  /** The checksum in lowercase hex. */
  readonly hex: string
}

const script = shellScript(
  'probe-checksum',
  'probe',
  ['path', 'base', 'follow', 'readable', 'program'],
  `${expandHome}fs_expand "$path"
path=$fs_path
if [ -n "$base" ] && [ -d "$path" ]; then path=\${path%/}/$base; fi
[ -f "$path" ] || exit 0
if [ "$follow" = no ] && [ -L "$path" ]; then exit 0; fi
if [ "$readable" = yes ] && [ ! -r "$path" ]; then exit 0; fi
command -v "$program" >/dev/null 2>&1 || { printf '%s\\n' "$program is not installed on this host" >&2; exit 1; }
sum=$("$program" <"$path") || exit 1
printf '%s' "\${sum%% *}"`,
)

/**
 * Returns the checksum of a regular file, or '' for anything else. Use `probeFile` alongside it to learn the file type.
 * @param base the file name to append if the path is a directory
 */
export async function probeChecksum(
  host: ProbeHost,
  {
    path,
    base = '',
    follow = false,
    ifReadable = false,
  }: {
    readonly path: string
    readonly base?: string
    readonly follow?: boolean
    /** Whether to return '' for an unreadable file instead of failing. */
    readonly ifReadable?: boolean
  },
  algorithm: Algorithm,
): Promise<string> {
  const values = {
    path,
    base,
    follow: yesNo(follow),
    readable: yesNo(ifReadable),
    program: `${algorithm}sum`,
  }
  return (await host.query(script(values))).stdout.toString('utf8')
}
