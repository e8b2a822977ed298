import { pure } from 'tsplay'
import type { Variables as ClusterVariables, Params } from 'tsplay/roles/kube_common/interface.js'
import { endpointOf } from 'tsplay/roles/lib/cluster/address.js'
import { type KnownNode, viewCluster } from 'tsplay/roles/lib/cluster/cluster-view.js'
import type { Hosts, HostVars, Installed } from 'tsplay/roles/lib/cluster/types.js'
import { type Installations, readHosts } from 'tsplay/roles/lib/ownership/installations.js'
import { listOf } from 'tsplay/roles/lib/ownership/k3s/settings.js'
import { findCluster, identityOf } from 'tsplay/roles/lib/ownership/owner.js'
import type { Spec } from 'tsplay/roles/lib/state/spec.js'
import { type HostState, inventoryHosts, otherReleases, type State } from 'tsplay/roles/lib/state/state.js'
import type { Results } from '../interface.js'

interface SurveyedHost {
  facts: {
    hostname: string
    network?: { interfaces?: readonly { ipv4: string[]; ipv6: string[] }[] }
  } & Partial<
    Record<
      Spec['distribution'],
      Installed & { holds_ports?: boolean; has_data?: boolean; node_ip?: string | null }
    >
  >
  kube_installation?: Partial<Results['kube_installation']>
  kube_cluster_info?: Results['kube_cluster_info']
  kube_node_name?: ClusterVariables['kube_node_name']
  kube_owner?: Results['kube_owner']
  /** Set by cgroup_driver once it has stopped the service. */
  kube_drained_before?: Params['kube_drained_before']
}

const k3sState = ({ datastore, server, settings }: Installations['k3s']): Partial<HostState> => ({
  hasMemberData: datastore === 'etcd',
  joins: endpointOf(server)?.host,
  apiNames: listOf(settings['tls-san']).map(String),
})

/** Builds the state from the results of the survey. */
export const kubeState = pure(
  (spec: Spec, answers: State['answers'], hostvars: HostVars<SurveyedHost>): State => {
    const servers = spec.nodes.filter(({ server }) => server).map(({ host }) => host)
    const cluster = findCluster(spec.distribution, readHosts(servers, hostvars), [])
    const read = spec.nodes.map(({ host }) => host).filter((host) => 'facts' in hostvars[host]!)
    const hosts = Object.fromEntries(
      readHosts(read, hostvars).map(([host, installations]): [string, HostState] => {
        const {
          facts,
          kube_node_name: node,
          kube_owner: owner,
          kube_drained_before: isStopped,
        } = hostvars[host]!
        const found = facts[spec.distribution]
        return [
          host,
          {
            role: found?.role ?? null,
            // The control plane of kubeadm keeps running without its kubelet.
            running: found?.holds_ports ?? (found?.service === 'active' && isStopped !== true),
            release: found?.installed ?? null,
            node: node ?? facts.hostname.toLowerCase(),
            identity: identityOf(installations, cluster),
            addresses: (facts.network?.interfaces ?? []).flatMap(({ ipv4, ipv6 }) => [...ipv4, ...ipv6]),
            pinned: found?.node_ip?.split(',') ?? [],
            foreign: owner?.state === 'other' || owner?.state === 'unreadable' ? owner.reason : null,
            ...(found?.empty_token && { emptyToken: found.empty_token }),
            ...(found?.restoring && { restoring: true }),
            ...(owner?.orphaned && { orphaned: true }),
            ...(found?.has_data && { hasMemberData: true }),
            ...(spec.distribution === 'k3s' && installations && k3sState(installations.k3s)),
          },
        ]
      }),
    )
    const byHost = new Map(answers.map((answer) => [answer.host, answer]))
    const { nodes } = viewCluster(byHost, inventoryHosts(spec, { hosts }))
    if (answers.length > 0) return { hosts, answers, nodes }
    const leaderless = servers.map((host) => hostvars[host]!.kube_cluster_info?.leaderless).find(Boolean)
    return { hosts, answers, nodes, ...(leaderless && { leaderless }) }
  },
)

export const kubeHostsOf = pure(inventoryHosts)

/** Returns the node with this name, or null. */
export const kubeFindNode = pure(
  (nodes: readonly KnownNode[], name: string): KnownNode | null =>
    nodes.find((node) => node.name === name) ?? null,
)

/** Returns those of the hosts that have an installation. */
export const kubeInstalled = pure(
  (state: State, hosts: Hosts): Hosts => hosts.filter((host) => state.hosts[host]?.role),
)

/** Returns the releases of the servers that are none of these hosts. */
export const kubeOtherServers = pure((spec: Spec, state: State, hosts: Hosts) =>
  otherReleases(spec, state, hosts).flatMap(({ server, ...release }) => (server ? [release] : [])),
)
