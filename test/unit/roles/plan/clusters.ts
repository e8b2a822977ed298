import type { ClusterNode } from '../../../../roles/lib/cluster/cluster-view.js'
import { planOf } from '../../../../roles/lib/plan/plan.js'
import type { Change, Request } from '../../../../roles/lib/state/request.js'
import type { NodeSpec, Spec } from '../../../../roles/lib/state/spec.js'
import type { HostState, State } from '../../../../roles/lib/state/state.js'
import type { Volume } from '../../../../roles/lib/volumes/volumes.js'

export const release = 'v1.33.1+k3s1'

/** A host. Its name begins with `s` if it is a server. */
export interface Host {
  readonly name: string
  /** `new` has no installation, and `lost` is unreachable. Default: `up`. */
  readonly is?: 'up' | 'stopped' | 'lost' | 'new'
  readonly zone?: string | null
  readonly release?: string
  readonly spec?: Partial<NodeSpec>
  readonly state?: Partial<HostState>
  /** Null if the cluster has no node of its name. */
  readonly node?: Partial<ClusterNode> | null
}

export interface Given {
  readonly spec: Spec
  readonly state: State
}

const isServer = ({ name }: Host) => name.startsWith('s')

const specOf = (host: Host): NodeSpec => ({
  ...{ host: host.name, server: isServer(host), api: isServer(host), etcd: isServer(host), kubelet: true },
  ...{ spare: false, addresses: [host.name], zone: host.zone ?? null },
  drain: { policy: 'auto', options: {} },
  marks: { labels: {}, taints: null, ownTaints: {} },
  ...host.spec,
})

const stateOf = (host: Host): HostState => ({
  role: host.is === 'new' ? null : isServer(host) ? 'server' : 'agent',
  running: (host.is ?? 'up') === 'up',
  release: host.is === 'new' ? null : (host.release ?? release),
  node: host.name,
  identity: { node: host.name, machine: null, joined: host.is !== 'new' },
  foreign: null,
  ...host.state,
})

const nodeOf = (host: Host): ClusterNode => ({
  ...{ name: host.name, host: host.name, addresses: [host.name], member: null, cordoned: false },
  ...{ server: isServer(host), etcd: isServer(host), voter: isServer(host) },
  ready: (host.is ?? 'up') === 'up',
  version: host.release ?? release,
  ...host.node,
})

export function cluster(given: readonly (Host | string)[], more: Partial<Spec & State> = {}): Given {
  const hosts = given.map((host) => (typeof host === 'string' ? { name: host } : host))
  const nodes = hosts.filter(({ is, node }) => (node === undefined ? is !== 'new' : node)).map(nodeOf)
  const { agentsAtOnce = '25%', volumes = [], pods = [] } = more
  return {
    spec: { distribution: 'k3s', nodes: hosts.map(specOf), agentsAtOnce, zoneLabel: 'zone' },
    state: {
      hosts: Object.fromEntries(
        hosts.filter(({ is }) => is !== 'lost').map((host) => [host.name, stateOf(host)]),
      ),
      answers: hosts
        .filter((host) => isServer(host) && (host.is ?? 'up') === 'up')
        .map(({ name }) => ({ host: name, nodes, agentless: [] })),
      ...{ nodes, volumes, pods, metrics: [] },
    },
  }
}

export const volumeOn = (...nodes: string[]): Volume => ({
  ...{ name: 'pv', claim: `shop/${nodes.join('-')}`, released: false, path: null, nodes, keepers: nodes },
  kind: nodes.length > 1 ? 'longhorn' : 'node',
})

export const restart = { action: 'restart', stops: 'service' } as const

/** Plans the same change for these hosts: by default, for all that were read. */
export const plan = (
  { spec, state }: Given,
  change: Omit<Change, 'host'>,
  { hosts = Object.keys(state.hosts), ...request }: Partial<Request> & { hosts?: string[] } = {},
) =>
  planOf(spec, state, {
    phases: [
      {
        name: 'own',
        changes: hosts.map((host) => ({ ...(change.action === 'leave' && { node: host }), ...change, host })),
      },
    ],
    ...request,
  })
