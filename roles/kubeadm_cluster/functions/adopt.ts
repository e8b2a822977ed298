import { pure } from 'tsplay'
import type { Hosts, HostVars, Text } from 'tsplay/roles/lib/cluster/types.js'
import type { Candidate } from 'tsplay/roles/lib/kubeadm/adopt/adoption.js'
import { describeCluster } from 'tsplay/roles/lib/kubeadm/adopt/describe.js'
import { hasOwnEncryption } from 'tsplay/roles/lib/kubeadm/adopt/node.js'
import type { ClusterReading, NodeReading } from 'tsplay/roles/lib/kubeadm/adopt/types.js'
import { initDocuments, yamlOf } from 'tsplay/roles/lib/kubeadm/documents.js'
import type { HostFacts, NodeSettings, NodeState } from 'tsplay/roles/lib/kubeadm/types.js'
import type { Variables as KubeadmVariables } from '../interface.js'

type Facts = HostFacts & { firewall?: { nftables: string } }

/** Builds the `candidates` argument of the kubeadm_adoption module. */
export const kubeadmCandidates = pure(
  (input: {
    ansible_play_hosts: Hosts
    hostvars: HostVars<{
      facts: Facts
      kubeadm_live_node_settings: NodeReading
      kubeadm_settings: KubeadmVariables['kubeadm_settings']
      kubeadm_runs_pods: KubeadmVariables['kubeadm_runs_pods']
      api_vip: Text
      manage_firewall?: boolean
    }>
  }) =>
    input.ansible_play_hosts
      .filter((host) => input.hostvars[host]!.facts.kubeadm.foreign)
      .map((host): Candidate => {
        const hostVars = input.hostvars[host]!
        return {
          host,
          reading: hostVars.kubeadm_live_node_settings,
          wanted: hostVars.kubeadm_settings,
          schedulable: hostVars.kubeadm_runs_pods,
          vip: hostVars.api_vip !== null,
          closes_ports: hostVars.facts.firewall?.nftables === 'active' && hostVars.manage_firewall !== false,
        }
      }),
)

/** Returns the contents of the kubeadm-config ConfigMap; empty if the plan uploads it later, after changing the servers. */
export const kubeadmAdoptedConfig = pure(
  ({
    kubeadm_settings: node,
    kubeadm_state: state,
  }: {
    kubeadm_settings: NodeSettings
    kubeadm_state: Partial<NodeState>
  }) =>
    state.cluster === undefined ? '' : yamlOf(...initDocuments({ ...node, release: state.api_release! })),
)

/** Returns the settings that the objects in an etcd snapshot depend on, in the format of the backup manifest. */
export const kubeadmDataSettings = pure(({ cluster: { networking, apiServer } }: ClusterReading) => ({
  kubeadm_pod_subnet: networking.podSubnet ?? '',
  kubeadm_service_subnet: networking.serviceSubnet,
  kubeadm_dns_domain: networking.dnsDomain,
  kubeadm_pod_network: 'none',
  kubeadm_encrypt_secrets: String(hasOwnEncryption(apiServer?.extraArgs)),
  etcd: 'stacked',
}))

export const kubeadmDescription = pure(
  (input: {
    kubeadm_cluster_reading: ClusterReading
    kubeadm_live_node_settings: NodeReading
    facts: Facts
  }) =>
    describeCluster({
      cluster: input.kubeadm_cluster_reading,
      server: input.kubeadm_live_node_settings,
      recorded: JSON.parse(input.facts.kubeadm.state.fixed ?? 'null'),
      nftables: input.facts.firewall?.nftables === 'active',
      hasOwnResolver: input.facts.kubeadm.resolver === 'overridden',
    }),
)
