import { pure } from 'tsplay'
import type {
  Params as ClusterParams,
  Variables as ClusterVariables,
} from 'tsplay/roles/kube_common/interface.js'
import type { Hosts, HostVars } from 'tsplay/roles/lib/cluster/types.js'
import type { DrainSettings, NodeSpec, Spec } from 'tsplay/roles/lib/state/spec.js'
import type { Results } from '../interface.js'

/** All are absent in a play that only includes a role. */
interface NodeVariables {
  ansible_host?: string
  cluster_agents_at_once?: string | number
  cluster_drain?: DrainSettings['options']
  cluster_node_taints?: readonly string[] | null
  cluster_upgrade_drain?: DrainSettings['policy']
  cluster_zone_label?: string
  kube_applies?: ClusterParams['kube_applies']
  kube_has_etcd?: ClusterVariables['kube_has_etcd']
  kube_origin?: ClusterVariables['kube_origin']
  kube_installation?: Partial<Results['kube_installation']>
  kube_is_node?: ClusterVariables['kube_is_node']
  kube_own_taints?: ClusterVariables['kube_own_taints']
  kube_wanted_labels?: ClusterVariables['kube_wanted_labels']
}

/** Builds the spec. An inventory may use facts, so a host without them has the default settings. */
export const kubeSpec = pure(
  (input: {
    kube_distribution: Spec['distribution']
    kube_nodes: Hosts
    kube_servers: Hosts
    kube_api_servers: Hosts
    kube_etcd_servers: Hosts
    kube_spare: Hosts
    kube_addresses: Readonly<Record<string, string>>
    hostvars: HostVars<NodeVariables>
  }): Spec => {
    const { hostvars, kube_servers: servers } = input
    const read = new Map(
      input.kube_nodes.flatMap((host) => ('facts' in hostvars[host]! ? [[host, hostvars[host]!]] : [])),
    )
    const hasEtcd = servers.some((host) => read.get(host)?.kube_has_etcd)
    const first = [...read].find(([host]) => !servers.includes(host))?.[1] ?? [...read.values()][0]
    const zoneLabel = first?.cluster_zone_label ?? 'topology.kubernetes.io/zone'
    const nodes = input.kube_nodes.map((host): NodeSpec => {
      const [all, server] = [hostvars[host]!, servers.includes(host)]
      const given: NodeVariables = read.get(host) ?? {}
      const labels = given.kube_wanted_labels ?? {}
      const zone = labels[given.cluster_zone_label ?? zoneLabel] ?? null
      return {
        host,
        server,
        api: input.kube_api_servers.includes(host),
        etcd: hasEtcd && input.kube_etcd_servers.includes(host),
        kubelet: !server || all.kube_installation?.unreachable === true || all.kube_is_node !== false,
        spare: input.kube_spare.includes(host),
        addresses: [...new Set([...String(input.kube_addresses[host]).split(','), all.ansible_host ?? host])],
        zone: zone === null ? null : String(zone),
        drain: { policy: given.cluster_upgrade_drain ?? 'auto', options: given.cluster_drain ?? {} },
        marks: {
          labels,
          taints: given.cluster_node_taints ?? null,
          ownTaints: given.kube_own_taints ?? {},
          origin: given.kube_origin,
          prunes: given.kube_applies,
        },
      }
    })
    const agentsAtOnce = first?.cluster_agents_at_once ?? '25%'
    return { distribution: input.kube_distribution, nodes, agentsAtOnce, zoneLabel }
  },
)
