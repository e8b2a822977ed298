import type { Report } from '../errors.js'
import type { Span } from '../source.js'
import type { Variable } from '../vars/layers.js'
import type { Group, InventoryHost } from './inventory.js'
import type { RangeCount } from './ranges.js'

interface DraftHost {
  readonly name: string
  readonly groups: Set<string>
  readonly vars: Map<string, Variable>
}

interface DraftGroup {
  readonly name: string
  readonly parents: Set<string>
  readonly children: Set<string>
  readonly hosts: Set<string>
  readonly vars: Map<string, Variable>
  priority: number
  span?: Span | undefined
}

/** An inventory under construction. Hosts and groups with the same name in different files are merged. */
export interface Draft {
  /** The file that first defined each host. */
  readonly origins: Map<string, string>
  readonly hosts: Map<string, DraftHost>
  readonly groups: Map<string, DraftGroup>
  /** The number of hosts that ranges have given so far. */
  readonly ranges: RangeCount
}

export const copyDraft = ({ origins, hosts, groups, ranges }: Draft): Draft => ({
  ranges: { ...ranges },
  origins: new Map(origins),
  hosts: new Map(
    [...hosts].map(([name, host]) => [
      name,
      { ...host, groups: new Set(host.groups), vars: new Map(host.vars) },
    ]),
  ),
  groups: new Map(
    [...groups].map(([name, group]) => {
      const { parents, children, hosts, vars } = group
      return [
        name,
        {
          ...group,
          parents: new Set(parents),
          children: new Set(children),
          hosts: new Set(hosts),
          vars: new Map(vars),
        },
      ]
    }),
  ),
})

export function createDraft(): Draft {
  const draft: Draft = { origins: new Map(), hosts: new Map(), groups: new Map(), ranges: { hosts: 0 } }
  addChild(draft, 'all', 'ungrouped')
  return draft
}

export function groupOf(draft: Draft, name: string, span?: Span): DraftGroup {
  const group = draft.groups.getOrInsertComputed(name, () => ({
    name,
    parents: new Set(),
    children: new Set(),
    hosts: new Set(),
    vars: new Map(),
    priority: 1,
    span,
  }))
  group.span ??= span
  return group
}

export function addChild(draft: Draft, parent: string, child: string, span?: Span): void {
  groupOf(draft, parent).children.add(child)
  groupOf(draft, child, span).parents.add(parent)
}

export function addHost(draft: Draft, group: string, name: string): DraftHost {
  const host = draft.hosts.getOrInsertComputed(name, () => ({ name, groups: new Set(), vars: new Map() }))
  host.groups.add(group)
  groupOf(draft, group).hosts.add(name)
  return host
}

/**
 * Finalizes an inventory. Puts parentless groups under `all` and groupless hosts into `ungrouped`, reports group cycles,
 * and warns if a host and a group have the same name.
 */
export function finish(
  draft: Draft,
  report: Report,
): { hosts: Map<string, InventoryHost>; groups: Map<string, Group> } {
  for (const [name, group] of draft.groups)
    if (name !== 'all' && group.parents.size === 0) addChild(draft, 'all', name)
  for (const { name, groups } of draft.hosts.values()) assignUngrouped(draft, name, groups)
  const depths = reportCycle(draft, report) ? new Map<string, number>() : depthsOf(draft)
  for (const name of draft.hosts.keys())
    if (draft.groups.has(name))
      report({
        code: 'inventory',
        message: `${name} is a host and a group`,
        span: draft.groups.get(name)?.span,
        hint: 'in a pattern the name means the host',
        severity: 'warning',
      })
  const groups = new Map(
    [...draft.groups].map(([name, group]) => [name, { ...group, depth: depths.get(name) ?? 0 }] as const),
  )
  return { hosts: draft.hosts, groups }
}

function assignUngrouped(draft: Draft, name: string, groups: Set<string>): void {
  const others = [...groups].filter((group) => group !== 'all' && group !== 'ungrouped')
  if (others.length === 0) addHost(draft, 'ungrouped', name)
  else if (groups.delete('ungrouped')) draft.groups.get('ungrouped')?.hosts.delete(name)
}

function reportCycle(draft: Draft, report: Report): boolean {
  const cycle = findCycle(draft)
  if (!cycle) return false
  const span = draft.groups.get(cycle[0]!)?.span
  report({ code: 'cycle', message: `groups contain each other: ${cycle.join(' → ')}`, span })
  return true
}

/** Finds a cycle among the groups. The search is iterative, because deep nesting could overflow the call stack. */
function findCycle({ groups }: Draft): string[] | undefined {
  const childrenOf = (name: string) => [...(groups.get(name)?.children ?? [])].reverse()
  const done = new Set<string>()
  for (const first of groups.keys()) {
    // The current search path, and the unvisited children of each group on it.
    const names = done.has(first) ? [] : [first]
    const unvisited = new Map(names.map((name) => [name, childrenOf(name)]))
    while (names.length > 0) {
      const name = names.at(-1)!
      const child = unvisited.get(name)!.pop()
      if (child === undefined) {
        names.pop()
        unvisited.delete(name)
        done.add(name)
      } else if (unvisited.has(child)) return [...names.slice(names.indexOf(child)), child]
      else if (!done.has(child)) {
        names.push(child)
        unvisited.set(child, childrenOf(child))
      }
    }
  }
  return undefined
}

/** Returns the length of the longest path from `all` to each group. */
function depthsOf({ groups }: Draft): Map<string, number> {
  const depths = new Map<string, number>()
  /** The number of unprocessed parents of each group. */
  const pendingParents = new Map([...groups].map(([name, { parents }]) => [name, parents.size]))
  const ready = [...groups.keys()].filter((name) => pendingParents.get(name) === 0)
  for (const name of ready) {
    const depth = depths.getOrInsert(name, 0)
    for (const child of groups.get(name)?.children ?? []) {
      depths.set(child, Math.max(depths.get(child) ?? 0, depth + 1))
      pendingParents.set(child, pendingParents.get(child)! - 1)
      if (pendingParents.get(child) === 0) ready.push(child)
    }
  }
  return depths
}
