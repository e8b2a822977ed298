import type { Installed, Settings, SystemFacts, Text } from 'tsplay/roles/kube_cluster/lib/types.js'
import type { Found } from './found.js'

/** The lines of /etc/kubernetes/tsplay/state, by their first words. A step records its part after it has succeeded. */
export interface NodeState {
  readonly role: string
  /** The step that has begun and not ended: init, join, upgrade or restore. */
  readonly begun?: string
  readonly joined?: string
  /** Another tool has made the node: its runtime and its CNI plugins are left alone. */
  readonly adopted?: string
  readonly etcd_dir: string
  /** The settings that cannot change, as JSON. */
  readonly fixed: string
  /** The releases of the kubelet and of the control plane. */
  readonly release: string
  readonly api_release: string
  readonly driver: string
  /** Digests of settings. `mounted` covers what a component reads only at its start; `cluster` and `proxy` are in ConfigMaps. */
  readonly kubelet: string
  readonly kubelet_patches: string
  readonly control_plane: string
  readonly etcd: string
  readonly mounted: string
  readonly cluster: string
  readonly proxy: string
}

export interface KubeadmFacts extends Installed {
  readonly unit: Text
  /** Static pods keep their ports while the kubelet is stopped. */
  readonly holds_ports: boolean
  readonly state: Partial<NodeState>
  /** The host is a node that tsplay has not configured; `found` describes it. */
  readonly foreign: boolean
  readonly found: Found | null
  /** The directory of etcd that the node uses; null on a host that is no node. */
  readonly etcd_dir: Text
  /** The host has data of etcd. */
  readonly has_data: boolean
  /** A step of an earlier run still runs. */
  readonly busy: boolean
  /** SHA-256 of the certificate of the CA, and of the files of the kubelet. */
  readonly ca: Text
  readonly kubelet_files: Text
  /** Manifests of the control plane that differ from what kubeadm wrote. */
  readonly edited: readonly string[]
  /** The files in /opt/tsplay-kubeadm, as RELEASE/NAME. */
  readonly staged: readonly string[]
  readonly missing: readonly string[]
  /** The release of the installed containerd. */
  readonly containerd: Text
}

export interface HostFacts extends SystemFacts {
  readonly kubeadm: KubeadmFacts
  readonly memory: { readonly swap_mb: number }
  readonly package_manager: Text
  readonly network: NonNullable<SystemFacts['network']> & {
    readonly interfaces: readonly { name: string; ipv4: readonly string[]; ipv6: readonly string[] }[]
  }
}

export interface Argument {
  readonly name: string
  readonly value: string
}

export interface Component {
  readonly extraArgs?: readonly Argument[]
  readonly certSANs?: readonly string[]
}

/** A ClusterConfiguration without its release. */
export interface ClusterDocument {
  readonly controlPlaneEndpoint: string
  readonly imageRepository: string
  readonly networking: {
    readonly podSubnet: string
    readonly serviceSubnet: string
    readonly dnsDomain: string
  }
  readonly apiServer: Component
  readonly controllerManager?: Component
  readonly etcd?: { readonly local?: Component & { readonly dataDir?: string }; readonly external?: unknown }
}

export interface Patch {
  readonly target: string
  readonly type?: string
  readonly patch: unknown
}

/** The variable `kubeadm_settings`. */
export interface NodeSettings {
  readonly server: boolean
  readonly name: string
  readonly addresses: string
  /** The address of its API server and its etcd; null: the first of `addresses`. */
  readonly advertise: Text
  readonly port: number
  readonly release: string
  readonly socket: string
  readonly driver: string
  readonly install: string
  readonly bin: string
  readonly network: string
  readonly encrypts: boolean
  readonly cluster: ClusterDocument
  readonly proxy: Settings
  readonly kubelet: Settings
  readonly kubeletArgs: Settings
  readonly patches: readonly Patch[]
  readonly files: Settings
  readonly ignoredChecks: readonly string[]
  readonly timeout: number
  readonly labels: readonly string[]
  readonly taints: readonly string[]
}
