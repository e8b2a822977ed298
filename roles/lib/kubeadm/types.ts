import type { Installed, Settings, SystemFacts, Text } from '../cluster/types.js'
import type { Manager } from '../node/manager-policies.js'
import type { Found } from './found.js'
import type { PolicyQueue } from './network-policies.js'

/** The contents of /etc/kubernetes/tsplay/state, one "KEY VALUE" per line. Each step records its keys after it succeeds. */
export interface NodeState {
  readonly role: string
  /** The step that has started but not finished: init, join, upgrade or restore. */
  readonly begun?: string
  /** Set while the server gets, or has, the temporary cluster of a restore on empty servers. */
  readonly rebuilding?: string
  readonly joined?: string
  /** Set if another tool created the node. tsplay then does not manage its runtime and CNI plugins. */
  readonly adopted?: string
  /** Set while the server has the timer of the scheduled backups. */
  readonly backup_timer?: string
  readonly etcd_dir: string
  /** The settings that cannot change, as JSON. */
  readonly fixed: string
  /** The releases of the kubelet and of the control plane. */
  readonly release: string
  readonly api_release: string
  readonly driver: string
  /** Hashes of settings. `mounted` covers files that components read only at startup; `cluster` and `proxy` cover ConfigMaps. */
  readonly kubelet: string
  readonly kubelet_patches: string
  readonly control_plane: string
  readonly etcd: string
  readonly mounted: string
  readonly cluster: string
  readonly proxy: string
  /** Hashes of the inputs of kubeadm's addons. 0.7.0 and earlier do not record them. */
  readonly dns_addon: string
  readonly proxy_addon: string
  /** Hashes of the inputs of the controllers. 0.9.0 and earlier do not record them. */
  readonly controller_manager?: string
  readonly scheduler?: string
}

export interface KubeadmFacts extends Installed {
  readonly unit: Text
  /** Whether the node may be using its ports. Static pods keep them open even while the kubelet is stopped. */
  readonly holds_ports: boolean
  readonly state: Partial<NodeState>
  /** True if the host is a node that tsplay has not configured. `found` then describes it. */
  readonly foreign: boolean
  readonly found: Found | null
  /** The node's etcd data directory; null if the host is not a node. */
  readonly etcd_dir: Text
  /** Whether the host has etcd data. */
  readonly has_data: boolean
  /** Whether a step of an earlier run is still running. */
  readonly busy: boolean
  /** The SHA-256 hashes of the CA certificate and of the kubelet's drop-ins. */
  readonly ca: Text
  readonly kubelet_files: Text
  /** The control plane manifests that were edited after kubeadm wrote them. */
  readonly edited: readonly string[]
  /** A message for each static pod that several files define. */
  readonly conflicts?: readonly string[]
  /** The policies that the kubelet has stored. */
  readonly policies?: Readonly<Partial<Record<Manager, string>>>
  /** Whether the cluster has signed a serving certificate for the kubelet. */
  readonly has_serving_certificate?: boolean
  /**
   * `resolved` if the host runs systemd-resolved. Otherwise `inherited` if kubeadm has given the kubelet the file of that
   * service, `overridden` if the drop-in names /etc/resolv.conf, or null.
   */
  readonly resolver?: 'resolved' | 'inherited' | 'overridden' | null
  /** The state of the netfilter queue of kube-network-policies. */
  readonly policy_queue?: PolicyQueue
  /** The files in /opt/tsplay-kubeadm, as RELEASE/NAME. */
  readonly staged: readonly string[]
  readonly missing: readonly string[]
  /** The CNI configurations in /etc/cni/net.d. */
  readonly cni_files: readonly string[]
  /** The installed containerd version. */
  readonly containerd: Text
}

export interface HostFacts extends SystemFacts {
  readonly kubeadm: KubeadmFacts
  readonly cpu: { readonly count: number }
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

interface LocalEtcd extends Component {
  readonly dataDir?: string
  readonly serverCertSANs?: readonly string[]
  readonly peerCertSANs?: readonly string[]
}

/** A ClusterConfiguration without `kubernetesVersion`. */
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
  readonly scheduler?: Component
  readonly etcd?: { readonly local?: LocalEtcd; readonly external?: unknown }
  readonly dns?: { readonly disabled?: boolean }
  readonly proxy?: { readonly disabled?: boolean }
  readonly certificateValidityPeriod?: string
  readonly encryptionAlgorithm?: string
}

export interface Patch {
  readonly target: string
  readonly type?: string
  readonly patch: unknown
}

/** The value of the `kubeadm_settings` variable. */
export interface NodeSettings {
  readonly server: boolean
  readonly name: string
  readonly addresses: string
  /** The address that the API server and etcd advertise. If null, the first of `addresses` is used. */
  readonly advertise: Text
  readonly port: number
  readonly release: string
  readonly socket: string
  readonly driver: string
  readonly install: string
  readonly bin: string
  readonly network: string
  readonly encrypts: boolean
  /** Whether the keys of the CAs stay on the controller. */
  readonly externalCa?: boolean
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
