import type { Outline, OutlineChange } from 'tsplay/kit'
import type { Step } from './summary.js'
import { nodeList } from './text.js'
import type { Turn } from './turns.js'

export type Machines = NonNullable<Outline['machines']>

/** A node with several steps is counted by the first of these. */
const verbs: readonly (readonly [Step['action'], string])[] = [
  ['leave', 'remove'],
  ['wipe', 'uninstall'],
  ['create', 'add'],
  ['join', 'add'],
  ['restore', 'restore'],
  ['adopt', 'adopt'],
  ['update', 'patch'],
  ['reboot', 'reboot'],
  ['restart', 'restart'],
  ['start', 'start'],
  ['stop', 'stop'],
  ['configure', 'change'],
]

/** Names each machine after its node. Hosts that claim the same node keep their own names. */
function namesOf(known: Readonly<Record<string, string>>, turns: readonly Turn[]): Machines['names'] {
  const all = new Map([...Object.entries(known), ...turns.map(({ host, node }) => [host, node] as const)])
  for (const { action, host, node } of turns) if (action === 'leave') all.set(host, node)
  const claims = new Map<string, number>()
  for (const node of all.values()) claims.set(node, (claims.get(node) ?? 0) + 1)
  return Object.fromEntries([...all].map(([host, node]) => [host, claims.get(node) === 1 ? node : host]))
}

export function machinesOf(
  known: Readonly<Record<string, string>>,
  turns: readonly Turn[],
  steps: readonly Step[],
): Machines {
  const upgraded = new Set(
    turns
      .filter(({ change: { release } }) => release?.from && release.from !== release.to)
      .map(({ host }) => host),
  )
  // The step of a removal has nodes, not hosts.
  const all = [
    ...turns,
    ...steps.flatMap(({ action, nodes }) =>
      action === 'leave' ? [] : nodes.map((host) => ({ action, host })),
    ),
  ]
  const hostsWith = (...actions: string[]) =>
    all.flatMap(({ action, host }) => (actions.includes(action) ? host : []))
  const joining = new Set(hostsWith('create', 'join'))
  const found = new Map(hostsWith('wipe').flatMap((host) => (joining.has(host) ? [[host, 'reset']] : [])))
  for (const [wanted, verb] of verbs)
    for (const { action, host } of all)
      if (action === wanted && !found.has(host))
        found.set(host, action === 'restart' && upgraded.has(host) ? 'upgrade' : verb)
  return { kind: 'node', names: namesOf(known, turns), verbs: Object.fromEntries(found) }
}

/** More new agents share one line. */
const maxLines = 8

/** Lists the nodes that come and go. Only here does the plan relate a node to its host. */
export function nodeChanges(
  { names, verbs: planned }: Machines,
  turns: readonly Turn[],
  servers: readonly string[] = [],
): OutlineChange[] {
  const members = new Set(turns.filter(({ change }) => change.member).map(({ host }) => host))
  const hostsTo = (...wanted: string[]): string[] =>
    Object.keys(planned).filter((host) => wanted.includes(planned[host]!))
  const linesOf = (action: 'create' | 'change' | 'delete', hosts: readonly string[]) =>
    hosts.map((host) => {
      const name = names[host] ?? host
      return {
        action,
        kind: 'node',
        text: `${members.has(host) ? 'etcd member' : 'node'} ${name}${name === host ? '' : ` (${host})`}${action === 'create' && servers.includes(host) ? ', a server' : ''}${action === 'change' ? ' is reset' : ''}`,
      }
    })
  const newServers = hostsTo('add').filter((host) => servers.includes(host))
  const added = hostsTo('add').filter((host) => !servers.includes(host))
  const parts = linesOf('create', added)
  const folded = {
    action: 'create' as const,
    text: nodeList(added.map((host) => names[host] ?? host)),
    parts,
  }
  return [
    ...linesOf('create', newServers),
    ...(parts.length > maxLines ? [folded] : parts),
    ...linesOf('change', hostsTo('reset')),
    ...linesOf('delete', hostsTo('remove', 'uninstall')),
  ]
}
