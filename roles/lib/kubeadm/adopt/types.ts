import type { Settings, Text } from '../../cluster/types.js'
import type { Flags } from '../node-files.js'
import type { ClusterDocument, NodeSettings } from '../types.js'

export interface KubeletReading {
  readonly flags: Flags
  readonly config: Settings
}

export interface ClusterNode {
  readonly name: string
  readonly server: boolean
  readonly addresses: readonly string[]
  readonly release: string
  /** True if the node lacks the control-plane taint. */
  readonly schedulable: boolean
  /** The address that the node's API server advertises. */
  readonly advertise: Text
  /** The settings of the running kubelet, including defaults; null if it was not queried or did not respond. */
  readonly kubelet: KubeletReading | null
}

/** The result of the kubeadm_cluster_settings module. */
export interface ClusterReading {
  /** The contents of the ConfigMaps. */
  readonly cluster: ClusterDocument & Settings
  readonly kubelet: Settings
  readonly proxy: Settings
  /** kubeadm's default settings for the kubelet and kube-proxy. */
  readonly defaults: { readonly kubelet: Settings; readonly proxy: Settings }
  /** The state of CoreDNS and kube-proxy. `edited` means that a program other than kubeadm changed the pod spec. */
  readonly addons: Readonly<Record<'dns' | 'proxy', 'absent' | 'edited' | 'unchanged'>>
  readonly nodes: readonly ClusterNode[]
}

/** The settings of a node, either read from the node or derived from the inventory. */
export type EffectiveSettings = Omit<NodeSettings, 'ignoredChecks' | 'timeout' | 'labels' | 'taints'>

/** The result of the kubeadm_node_settings module. */
export interface NodeReading {
  readonly settings: EffectiveSettings
  /** The complete KubeletConfiguration from the node's files. */
  readonly kubelet: Settings
  readonly api_release: Text
  /** Settings that no variable can express. */
  readonly losses: readonly string[]
  /** The reasons why tsplay cannot manage the node. */
  readonly obstacles: readonly string[]
  readonly notes: readonly string[]
}
