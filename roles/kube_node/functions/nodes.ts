import { pure } from 'tsplay'
import { commandText } from 'tsplay/kit'
import type { KnownNode } from 'tsplay/roles/lib/cluster/cluster-view.js'
import { alignColumns } from 'tsplay/roles/lib/cluster/table.js'
import type { Hosts } from 'tsplay/roles/lib/cluster/types.js'
import { markChanges } from 'tsplay/roles/lib/node/marks.js'
import type { Change, Phase } from 'tsplay/roles/lib/state/request.js'
import type { Marks, Spec } from 'tsplay/roles/lib/state/spec.js'
import type { State } from 'tsplay/roles/lib/state/state.js'

export const kubeMarkChanges = pure(markChanges)

/** Returns the annotations of a node that has just joined with these labels and taints. */
export const kubeFirstRecord = pure(
  (labels: Marks['labels'], taints: Marks['taints'], origin: Marks['origin']) =>
    markChanges({}, { labels, taints, ownTaints: {}, origin }).annotations,
)

/** Returns the phase that sets the labels and taints of the hosts' nodes. */
export const kubeMarksPhase = pure((spec: Spec, state: State, hosts: Hosts): Phase => {
  const [wanted, nodes] = [new Set(hosts), new Map(state.nodes.map((node) => [node.name, node]))]
  const changes = spec.nodes
    .filter(({ host, kubelet }) => kubelet && wanted.has(host) && state.hosts[host]?.role)
    .map(({ host, marks }): Change => {
      const { settings, left } = markChanges(nodes.get(state.hosts[host]!.node) ?? null, marks)
      const isUnknown =
        state.answers.length === 0 && (marks.taints !== null || Object.keys(marks.labels).length > 0)
      const warning = isUnknown
        ? 'no API server is reachable, so changes of labels and taints are unknown'
        : undefined
      const advice =
        left.length > 0
          ? `no longer in the inventory: ${left.join(', ')}. To remove that from the nodes, run ${commandText('apply')}`
          : undefined
      return { host, action: 'none', settings, warning, advice }
    })
  return {
    name: 'marks',
    changes: changes.filter(({ settings, warning, advice }) => settings!.length > 0 || warning || advice),
  }
})

/** Formats the nodes as `kubectl get nodes` does. k3s labels the node of a server some time after it has registered. */
export const kubeNodeTable = pure(
  (
    nodes: readonly Pick<KnownNode, 'name' | 'ready' | 'version' | 'labels'>[],
    servers: readonly string[] = [],
  ) =>
    alignColumns([
      ['NODE', 'STATUS', 'ROLES', 'VERSION'],
      ...nodes.map(({ name, ready, version, labels = {} }) => {
        const roles = Object.keys(labels).flatMap(
          (key) => /^node-role\.kubernetes\.io\/(.*)/.exec(key)?.[1] ?? [],
        )
        const role = roles.join(',') || (servers.includes(name) ? 'server' : 'agent')
        return [name, ready ? 'Ready' : 'NotReady', role, version ?? '']
      }),
    ]),
)
