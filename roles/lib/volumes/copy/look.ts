import type { ProbeHost } from 'tsplay'
import { joinWords, outputText, shellScript, yesNo } from 'tsplay/kit'
import { type Disk, diskFunction, parseDisks } from '../../cluster/datastore/disks.js'
import { onLoss, type Workplace } from '../workplace.js'

/** What a host has at the path of a volume. */
export interface Found {
  readonly kind: 'absent' | 'file' | 'empty' | 'filled'
  /** The inode and the time of its creation, in seconds. They are equal on all hosts that share the disk. */
  readonly inode: number
  readonly born: number
  /** Zero unless it was measured. */
  readonly kib: number
  /** The disk of its parent. */
  readonly disk: Disk | undefined
}

export interface Look {
  /** `uname -m` */
  readonly machine: string
  /** A program that a copy needs, and that the host lacks. */
  readonly lacks: string | undefined
  readonly found: ReadonlyMap<string, Found>
}

// The tar of busybox drops metadata, and unpacks sparse files wrongly, without an error.
const script = shellScript(
  'volume-look',
  'probe',
  ['paths', 'measures'],
  `${diskFunction}uname -m
{
  tar --version | grep -q 'GNU tar' || echo 'lacks GNU tar'
  find / -maxdepth 0 -printf '' || echo 'lacks GNU find'
  { comm -z /dev/null /dev/null && cut -z -c 1 /dev/null && sort -z /dev/null && timeout 0 true; } || echo 'lacks coreutils'
  { sed -z p /dev/null && echo a | grep -qz a; } || echo 'lacks GNU sed and grep'
  setsid true || echo 'lacks setsid'
} 2>/dev/null
eval "set -- $paths"
parent=
for path; do
  if [ "\${path%/*}" != "$parent" ]; then
    parent=\${path%/*}
    disk "$parent"
  fi
  if [ -d "$path" ]; then
    kind=filled kib=0
    [ -n "$(find "$path/" -mindepth 1 -maxdepth 1 ! -name lost+found | head -n 1)" ] || kind=empty
    [ "$measures" = no ] || kib=$(du -sk -- "$path/" 2>/dev/null | cut -f 1)
    echo "found $kind $(stat -L -c '%i %W' -- "$path") $kib"
  elif [ -e "$path" ] || [ -L "$path" ]; then
    echo 'found file'
  else
    echo 'found absent'
  fi
done`,
)

/** Looks for directories on a host. @throws ModuleFailure */
export async function lookAt(host: ProbeHost, all: readonly string[], measures = false): Promise<Look> {
  const paths = [...new Set(all)].sort()
  const values = { paths: joinWords(paths), measures: yesNo(measures) }
  const text = outputText(
    (await host.query(script(values, { timeoutMs: measures ? 3_600_000 : 300_000 }))).stdout,
  )
  const disks = new Map(parseDisks(text).map((disk) => [disk.path, disk]))
  const lines = [...text.matchAll(/^found (.*)$/gm)].map(([, words]) => words!.split(' '))
  const found = paths.map((path, at): [string, Found] => {
    const [kind, ...numbers] = lines[at]!
    const [inode = 0, born = 0, kib = 0] = numbers.map((word) => Number(word) || 0)
    return [
      path,
      {
        kind: kind as Found['kind'],
        inode,
        born,
        kib,
        disk: disks.get(path.slice(0, path.lastIndexOf('/'))),
      },
    ]
  })
  return { machine: text.split('\n')[0]!, lacks: /^lacks (.*)$/m.exec(text)?.[1], found: new Map(found) }
}

/** Looks on several nodes at once. A node whose host does not answer has no entry. */
export async function lookAtNodes(
  { hostOf }: Pick<Workplace<ProbeHost>, 'hostOf'>,
  nodes: readonly string[],
  paths: readonly string[],
  measures = false,
): Promise<Map<string, Look>> {
  const looks = await Promise.all(
    nodes.map((node) => {
      const host = hostOf(node)
      return host && lookAt(host, paths, measures).catch(onLoss(() => undefined))
    }),
  )
  return new Map(nodes.flatMap((node, at) => (looks[at] ? [[node, looks[at]]] : [])))
}

/** Says why a node cannot send these directories, or returns undefined. */
export function sendingObstacle(node: string, paths: readonly string[], look: Look): string | undefined {
  const missing = paths.find((path) => ['absent', 'file'].includes(look.found.get(path)!.kind))
  return look.lacks ? `${node} lacks ${look.lacks}` : missing && `${node} has no directory ${missing}`
}

/** Returns how many KiB a disk can take, so that a part of it stays free. */
export const roomOn = (disk: Pick<Disk, 'usedKib' | 'freeKib'> | undefined, reserve: number): number =>
  disk ? Math.max(0, disk.freeKib - (disk.usedKib + disk.freeKib) * reserve) : 0
