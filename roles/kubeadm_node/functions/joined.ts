import { pure } from 'tsplay'
import type { OwnFacts } from 'tsplay/roles/kube_common/interface.js'
import type { Variables as KubeadmVariables } from 'tsplay/roles/kubeadm_cluster/interface.js'
import type { Hosts, HostVars } from 'tsplay/roles/lib/cluster/types.js'
import type { HostFacts, NodeState } from 'tsplay/roles/lib/kubeadm/types.js'

/**
 * Returns the state to record after a node has joined. kubeadm configures a new server from the cluster's ConfigMaps.
 * If the ConfigMaps may differ from the inventory, the settings hashes stay unset, so cluster.yaml applies the settings later.
 */
export const kubeadmJoinedState = pure(
  (input: {
    kubeadm_wanted: NodeState
    kubeadm_plan: { api_host: string; init: Hosts; upload: Hosts }
    hostvars: HostVars<OwnFacts<Partial<HostFacts>> & Pick<KubeadmVariables, 'kubeadm_state'>>
  }) => {
    const { kubeadm_wanted: wanted, kubeadm_plan: plan } = input
    const server = input.hostvars[plan.api_host]!
    const uploaded = server.kube_own_facts?.kubeadm && server.kubeadm_state.cluster
    const isCurrent = plan.init.length + plan.upload.length > 0 || uploaded === wanted.cluster
    const unknown = {
      control_plane: null,
      etcd: null,
      mounted: null,
      cluster: null,
      proxy: null,
      dns_addon: null,
      proxy_addon: null,
      controller_manager: null,
      scheduler: null,
    }
    return { ...wanted, begun: null, ...(isCurrent && wanted.role === 'server' ? {} : unknown) }
  },
)
