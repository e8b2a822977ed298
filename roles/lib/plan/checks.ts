import type { KnownNode } from '../cluster/cluster-view.js'
import { uncheckedLabel } from '../cluster/marks.js'
import type { Hosts } from '../cluster/types.js'
import type { Spec } from '../state/spec.js'
import type { State } from '../state/state.js'

const subjects = { ready: 'readiness', dns: 'CoreDNS', network: 'pod network' }

export type Check = keyof typeof subjects

export const labelOf = (check: Check): string => `unfinished.tsplay.dev/${check}`

export interface CheckRequest {
  readonly checks: readonly Check[]
  readonly hosts: Hosts
  /** The hosts that have joined, or whose firewall has changed. */
  readonly due: Hosts
  /** `cluster_network_check` */
  readonly checksNetwork: boolean
}

export interface OpenChecks {
  readonly node: string
  /** Describes the checks that an earlier run has left. Null if there are none. */
  readonly note: string | null
  /** The checks that this run adds. */
  readonly added: readonly Check[]
  /** Whether the node was Ready with its network plugin. */
  readonly hadNetwork: boolean
}

const has = (node: KnownNode | undefined, label: string): boolean => node?.labels?.[label] !== undefined

/** Returns the checks that each host has yet to pass. Other hosts have no entry. */
export function openChecks(spec: Spec, state: State, request: CheckRequest): Record<string, OpenChecks> {
  const hosts = new Set(request.hosts)
  const due = new Set(request.due)
  const nodes = new Map(state.nodes.map((node) => [node.name, node]))
  const kubelets = spec.nodes.filter(({ kubelet }) => kubelet)
  const checksNetwork = request.checksNetwork && kubelets.length > 1
  const checks = request.checks.filter((check) => check !== 'network' || checksNetwork)
  const hasPair = state.nodes.filter(({ ready, version }) => ready && version !== null).length > 1
  const open: Record<string, OpenChecks> = {}
  for (const { host } of kubelets) {
    const name = state.hosts[host]?.node
    if (name === undefined || !hosts.has(host)) continue
    const node = nodes.get(name)
    const hadNetwork = has(node, uncheckedLabel)
    // The only Ready node has no other node to connect to.
    const failedNetwork = hadNetwork && (hasPair || !node!.ready)
    const left = checks.filter((check) => has(node, labelOf(check)) || (check === 'network' && failedNetwork))
    const isNew = due.has(host) && !hadNetwork && left.length === 0
    const added = isNew ? checks.filter((check) => check !== 'ready' || !node?.ready) : []
    const note = left.length > 0 ? `unfinished: ${left.map((check) => subjects[check]).join(', ')}` : null
    if (left.length + added.length > 0) open[host] = { node: name, note, added, hadNetwork }
  }
  return open
}
