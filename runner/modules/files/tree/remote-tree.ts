import type { ProbeHost } from '../../kit/module.js'
import { ModuleFailure } from '../../kit/module.js'
import { shellScript, yesNo } from '../../kit/script.js'
import { expandHome, findPath, printState } from '../lib/fragments.js'
import {
  type FileProbeRequest,
  type FileProbeResult,
  fileProgram,
  fileValues,
  readFileProbe,
} from '../lib/probe.js'
import { type FileState, Reader, readState } from '../lib/state.js'
import type { ClosedTree } from './closed-tree.js'
import type { TreeState, WantedTree } from './tree.js'

/** A probed source on the host: a file, or a directory tree together with the state of its destination. */
export type RemoteSource =
  | ClosedTree
  | { readonly kind: 'file'; readonly probed: FileProbeResult }
  | { readonly kind: 'tree'; readonly wanted: WantedTree; readonly tree: TreeState }

const script = shellScript(
  'probe-remote-source',
  'probe',
  ['path', 'base', 'follow', 'limit', 'wanted', 'from', 'hash', 'policy', 'large', 'links', 'ansible'],
  `${expandHome}${findPath}${printState}
fs_expand "$from"
fs_policy=$policy
if [ ! -d "$fs_path" ]; then
  echo file
${fileProgram}
  exit 0
fi
from=\${fs_path%/}
[ -n "$from" ] || { echo 'the whole of / cannot be copied' >&2; exit 1; }
fs_expand "$path"
path=\${fs_path%/}
top=$path\${base:+/$base}
if [ "$ansible" = yes ]; then
  follow=yes
  if [ -d "$top" ] && [ ! -x "$top" ] && [ "$(stat -L -c %u -- "$top")" = "$(id -u)" ]; then
    printf 'closed\\n%s\\n' "$top"
    fs_state "$top" yes no
    fs_state "$from" yes no
    exit 0
  fi
fi
printf 'tree\\n%s\\n' "\${HOME-}"
fs_state "\${path:-/}" yes no
path=$top
CDPATH='' cd -- "$from" || exit 1
if [ "$links" = yes ]; then odd=-L; else odd=-P; fi
odd=$(find "$odd" . -name '*
*') || exit 1
[ -z "$odd" ] || { printf '%s\\n' "a file name with a line break cannot be copied: $odd" >&2; exit 1; }
case $(readlink -f -- "$path") in
  "$(pwd -P)" | "$(pwd -P)"/*) printf '%s\\n' "a directory cannot be copied into itself: $path" >&2; exit 1 ;;
esac
if [ "$links" = yes ]; then entries=$(find -L .); else entries=$(find .); fi || exit 1
printf '%s\\n' "$entries" | sort | while IFS= read -r entry; do
  printf '%s\\n' "$entry"
  fs_state "$entry" "$links" yes
  if [ "$fs_file" = yes ]; then through=$follow; else through=no; fi
  fs_state "$path/\${entry#.}" "$through" yes
done`,
)

/**
 * Probes a source on the host in one round trip. As in Ansible, modes are copied with the files.
 * @param request `from` is the source, and `base` is a directory's name at the destination, or '' to copy only its content
 */
export async function probeRemote(
  host: ProbeHost,
  request: FileProbeRequest,
  followsLinks: boolean,
  isAnsible: boolean,
): Promise<RemoteSource> {
  const { stdout } = await host.query(
    script({ ...fileValues(request), links: yesNo(followsLinks), ansible: yesNo(isAnsible) }),
  )
  const reader = new Reader(stdout)
  const kind = reader.requireLine('kind of the source')
  if (kind === 'file') return { kind, probed: readFileProbe(reader, request) }
  if (kind === 'closed')
    return {
      kind,
      path: reader.requireLine('path'),
      file: readState(reader),
      sourceMode: readState(reader).mode,
    }
  const home = reader.requireLine('home')
  const { path, base = '', from = '' } = request
  const place = (path.startsWith('~') ? home + path.slice(1) : path).replace(/\/$/, '')
  const source = (from.startsWith('~') ? home + from.slice(1) : from).replace(/\/+$/, '')
  return readTree(reader, { place, base, source })
}

function readTree(reader: Reader, at: { place: string; base: string; source: string }): RemoteSource {
  const root = readState(reader)
  // If the source directory is copied under its own name, the destination directory may need to be created too.
  const folders: [WantedTree['folders'][number], FileState][] = at.base === '' ? [] : [[{ path: '.' }, root]]
  const files: [WantedTree['files'][number], FileState][] = []
  const links: [WantedTree['links'][number], FileState][] = []
  for (let entry = reader.line(); entry !== undefined; entry = reader.line()) {
    const relativePath = entry === '.' ? '' : entry.slice(2)
    const [source, current] = [readState(reader), readState(reader)]
    const path = [at.base, relativePath].filter((part) => part !== '').join('/') || '.'
    const { kind, mode, size, sha256 = '', target = '' } = source
    if (kind === 'directory') folders.push([{ path, mode, from: `${at.source}/${relativePath}` }, current])
    else if (kind === 'link') links.push([{ path, target }, current])
    else if (kind === 'file') {
      const content = { from: `${at.source}/${relativePath}`, sha256, size }
      files.push([{ path, content, mode, keepMode: true }, current])
    } else throw new ModuleFailure(`${at.source}/${relativePath} is a ${kind}, which cannot be copied`)
  }
  const wanted = <T>(pairs: readonly [T, FileState][]): T[] => pairs.map(([one]) => one)
  const found = (pairs: readonly [unknown, FileState][]): FileState[] => pairs.map(([, current]) => current)
  return {
    kind: 'tree',
    wanted: { folders: wanted(folders), files: wanted(files), links: wanted(links) },
    tree: { root: at.place, folders: found(folders), files: found(files), links: found(links) },
  }
}
