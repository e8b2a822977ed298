import { wantedTaints } from '../cluster/marks.js'
import type { MoveRequest } from '../volumes/move/plan.js'
import type { Site } from '../volumes/workplace.js'
import { changesOf, type Request } from './request.js'
import type { Spec } from './spec.js'
import type { State } from './state.js'

/**
 * Lists the nodes with their hosts.
 * @param joining the hosts that join in this run
 * @param arriving those of them that have not joined yet
 */
export function sitesOf(
  spec: Spec,
  state: State,
  joining: readonly string[] = [],
  arriving: readonly string[] = [],
): Site[] {
  const specs = new Map(spec.nodes.map((node) => [node.host, node]))
  const siteOf = (node: string, host: string | null): Site => {
    const found = state.hosts[host ?? '']
    const isNew = joining.includes(host!)
    return {
      node,
      host,
      state: !found || found.foreign ? 'unread' : found.role === null && !isNew ? 'empty' : 'installed',
      groups: specs.get(host!)?.marks.origin?.login?.groups ?? [],
      isSuccessor: isNew,
    }
  }
  const present = state.nodes.filter(({ host, version }) => version !== null && !arriving.includes(host!))
  const future = arriving.flatMap((host) => {
    const [node, found] = [specs.get(host), state.hosts[host]]
    if (!node?.kubelet || !found) return []
    const own = Object.entries(node.marks.labels).flatMap(([key, value]) =>
      value === null ? [] : [[key, String(value)]],
    )
    const labels = {
      'kubernetes.io/os': 'linux',
      'kubernetes.io/hostname': found.node,
      ...Object.fromEntries(own),
    }
    return {
      ...siteOf(found.node, host),
      arriving: { labels, taints: wantedTaints(node.marks.taints, node.marks.ownTaints) ?? [] },
    }
  })
  return [...present.map(({ name, host }) => siteOf(name, host)), ...future]
}

/** Returns the nodes that a request removes. */
export function leavingNodes(request: Request): Pick<MoveRequest, 'leaving' | 'drained'> {
  const leaving = changesOf(request).filter(({ action }) => action === 'leave')
  return {
    leaving: leaving.map(({ node }) => node!),
    drained: leaving.flatMap(({ node, drain }) => (drain ? node! : [])),
  }
}
