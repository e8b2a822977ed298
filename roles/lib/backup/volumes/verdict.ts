import { optionText } from 'tsplay/kit'
import type { Found, Look } from '../../volumes/copy/look.js'
import type { Copy } from './catalog.js'

/** `cluster`: after the restore of a datastore. `missing` and `named`: in a running cluster. */
export type Scope = 'cluster' | 'missing' | 'named'

/** What a restore does with a volume. A skip is named, and a refusal fails the run. */
export type Verdict =
  | { readonly action: 'none' }
  | { readonly action: 'switch'; readonly node: string }
  | { readonly action: 'restore'; readonly replaces: boolean }
  | { readonly action: 'skip' | 'refuse'; readonly reason: string }

export interface Circumstances {
  readonly scope: Scope
  readonly discards: boolean
  /** What each node has. One that is missing here does not answer, or has no host. */
  readonly looks: ReadonlyMap<string, Look>
  /** The nodes that may have data, and cannot be read. Any other node without a look is gone. */
  readonly unread: readonly string[]
}

/** Returns the nodes with a directory of this kind. Nodes that share a disk have the same directory, and count once. */
export function holdersOf(path: string, looks: Circumstances['looks'], kind: Found['kind']): string[] {
  const found = [...looks].flatMap(([node, look]) => {
    const each = look.found.get(path)
    return each?.kind === kind ? [[each.born ? `${each.inode} ${each.born}` : node, node] as const] : []
  })
  return [...Map.groupBy(found, ([id]) => id).values()].map((same) => same[0]![1])
}

export const doubleReason = (path: string, holders: readonly string[]): string =>
  `${holders.join(' and ')} each have a directory ${path}, and tsplay cannot tell which is the volume. Rename the outdated one`

/** Decides about one volume. A directory on any node is newer than a backup. */
export function judge(
  volume: { readonly path: string; readonly node: string; readonly copy: Copy | undefined },
  { scope, discards, looks, unread }: Circumstances,
): Verdict {
  const { path, node, copy } = volume
  const own = looks.get(node)?.found.get(path)?.kind
  const filled = holdersOf(path, looks, 'filled')
  const decline = (reason: string): Verdict => ({ action: scope === 'named' ? 'refuse' : 'skip', reason })
  if (filled.length > 1 && (scope === 'cluster' || own !== 'filled'))
    return { action: 'refuse', reason: doubleReason(path, filled) }
  if (own === 'filled' || (own === 'empty' && filled.length === 0 && (copy?.isEmpty ?? true))) {
    if (scope !== 'named') return copy ? decline(`it exists on ${node}`) : { action: 'none' }
    return discards
      ? { action: 'restore', replaces: true }
      : decline(`it exists on ${node}. To replace its data, add ${optionText('discard_volumes')}`)
  }
  // An empty volume may have moved too.
  const [holder] = filled.length > 0 || copy?.isEmpty === false ? filled : holdersOf(path, looks, 'empty')
  if (holder !== undefined && (filled.length > 0 || !unread.includes(node)))
    return scope === 'named'
      ? decline(`its directory is on ${holder}. To use that, restore the missing volumes`)
      : { action: 'switch', node: holder }
  if (unread.includes(node))
    return decline(
      `${node} cannot be read. If it is gone, remove it from the inventory, or name it in ${optionText('lost', 'HOST')}`,
    )
  if (!copy) return decline('its directory is missing, and the backup has no copy')
  if (scope === 'cluster' && unread.length > 0)
    return decline(
      `it may have moved to ${unread.join(' or ')}, which cannot be read. Otherwise restore the missing volumes`,
    )
  return { action: 'restore', replaces: false }
}
