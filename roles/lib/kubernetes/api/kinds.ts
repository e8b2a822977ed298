import type { Labels, Selector } from '../selectors.js'

/* Each type has the fields that the roles read. A list may select fewer, so only the name is certain. */

export interface Owner {
  readonly kind: string
  readonly name?: string
  readonly controller?: boolean
}

export interface Metadata {
  readonly name: string
  readonly namespace?: string
  readonly uid?: string
  readonly resourceVersion?: string
  readonly creationTimestamp?: string
  readonly deletionTimestamp?: string
  readonly labels?: Labels
  readonly annotations?: Labels
  readonly ownerReferences?: readonly Owner[]
  readonly finalizers?: readonly string[]
}

interface Item<Kind extends string> {
  readonly kind: Kind
  readonly metadata: Metadata
}

export interface Condition {
  readonly type: string
  readonly status: string
  readonly reason?: string
  readonly message?: string
  readonly lastTransitionTime?: string
  readonly lastHeartbeatTime?: string
}

export interface Taint {
  readonly key: string
  readonly value?: string
  readonly effect: string
}

export interface Requirement {
  readonly key: string
  readonly operator: string
  readonly values?: readonly string[]
}

/** A term of a node selector. A node must meet all requirements of one term. */
export interface Term {
  readonly matchExpressions?: readonly Requirement[]
  readonly matchFields?: readonly Requirement[]
}

export interface Node extends Item<'Node'> {
  readonly spec?: {
    readonly unschedulable?: boolean
    readonly taints?: readonly Taint[]
    readonly podCIDR?: string
    readonly podCIDRs?: readonly string[]
  }
  readonly status?: {
    readonly conditions?: readonly Condition[]
    readonly addresses?: readonly { readonly address: string; readonly type?: string }[]
    readonly nodeInfo?: { readonly kubeletVersion?: string; readonly machineID?: string }
    readonly allocatable?: Labels
    readonly images?: readonly { readonly names?: readonly string[] }[]
  }
}

export interface ContainerStatus {
  readonly ready?: boolean
  readonly restartCount?: number
  readonly containerID?: string
  readonly state?: {
    readonly waiting?: { readonly reason?: string; readonly message?: string }
    readonly terminated?: { readonly message?: string; readonly exitCode: number }
  }
}

export interface Toleration {
  readonly key?: string
  readonly operator?: string
  readonly value?: string
  readonly effect?: string
}

/** A rule about the pods in the same node or zone. */
export interface PodTerm {
  readonly labelSelector?: Selector
  readonly namespaces?: readonly string[]
  readonly namespaceSelector?: Selector
  readonly topologyKey: string
}

export interface Container {
  readonly image?: string
  readonly args?: readonly string[]
  readonly env?: readonly { readonly name: string; readonly value?: string }[]
  readonly resources?: { readonly requests?: Labels }
  readonly livenessProbe?: {
    readonly periodSeconds?: number
    readonly timeoutSeconds?: number
    readonly failureThreshold?: number
  }
}

export interface PodSpec {
  readonly nodeName?: string
  readonly restartPolicy?: string
  readonly nodeSelector?: Labels
  readonly affinity?: {
    readonly nodeAffinity?: {
      readonly requiredDuringSchedulingIgnoredDuringExecution?: {
        readonly nodeSelectorTerms: readonly Term[]
      }
    }
    readonly podAffinity?: { readonly requiredDuringSchedulingIgnoredDuringExecution?: readonly PodTerm[] }
    readonly podAntiAffinity?: {
      readonly requiredDuringSchedulingIgnoredDuringExecution?: readonly PodTerm[]
    }
  }
  readonly tolerations?: readonly Toleration[]
  readonly hostNetwork?: boolean
  readonly containers?: readonly Container[]
  readonly initContainers?: readonly Container[]
  readonly volumes?: readonly {
    readonly name?: string
    readonly ephemeral?: object
    readonly emptyDir?: object
    readonly hostPath?: object
    readonly persistentVolumeClaim?: { readonly claimName: string }
  }[]
}

export interface Pod extends Item<'Pod'> {
  readonly spec?: PodSpec
  readonly status?: {
    readonly phase?: string
    readonly reason?: string
    readonly message?: string
    readonly podIP?: string
    readonly conditions?: readonly Condition[]
    readonly initContainerStatuses?: readonly ContainerStatus[]
    readonly containerStatuses?: readonly ContainerStatus[]
  }
}

export interface Lease extends Item<'Lease'> {
  readonly spec?: { readonly acquireTime?: string; readonly renewTime?: string }
}

export interface ConfigMap extends Item<'ConfigMap'> {
  readonly data?: Labels
}

export interface Secret extends Item<'Secret'> {
  readonly data?: Labels
}

export interface Service extends Item<'Service'> {
  readonly spec?: {
    readonly type?: string
    readonly clusterIP?: string
    readonly ports?: readonly {
      readonly port: number
      readonly protocol?: string
      readonly nodePort?: number
    }[]
  }
}

export interface Event extends Item<'Event'> {
  readonly message?: string
  readonly lastTimestamp?: string | null
  readonly source?: { readonly host?: string }
  readonly involvedObject?: { readonly name?: string }
}

/** An object that runs pods from a template. */
export interface Controller<Kind extends string> extends Item<Kind> {
  readonly spec?: {
    readonly replicas?: number
    readonly strategy?: { readonly type?: string }
    readonly template?: { readonly metadata?: { readonly labels?: Labels }; readonly spec?: PodSpec }
    readonly volumeClaimTemplates?: readonly { readonly metadata: Metadata }[]
  }
  readonly status?: { readonly updatedReplicas?: number; readonly availableReplicas?: number }
}

export interface Budget extends Item<'PodDisruptionBudget'> {
  readonly spec?: { readonly selector?: Selector }
  readonly status?: { readonly disruptionsAllowed?: number }
}

export interface PersistentVolume extends Item<'PersistentVolume'> {
  readonly spec: {
    readonly claimRef?: { readonly namespace?: string; readonly name: string; readonly uid?: string }
    readonly persistentVolumeReclaimPolicy?: string
    readonly nodeAffinity?: { readonly required?: { readonly nodeSelectorTerms: readonly Term[] } }
    readonly local?: { readonly path: string }
    readonly hostPath?: { readonly path: string }
    readonly csi?: { readonly driver: string; readonly volumeHandle: string }
  }
  readonly status?: { readonly phase?: string }
}

export interface Claim extends Item<'PersistentVolumeClaim'> {
  readonly spec?: { readonly volumeName?: string }
}

export interface SigningRequest extends Item<'CertificateSigningRequest'> {
  readonly spec?: { readonly username?: string }
  readonly status?: { readonly certificate?: string; readonly conditions?: readonly Condition[] }
}

/** The record of a snapshot of k3s. */
export interface SnapshotFile extends Item<'ETCDSnapshotFile'> {
  readonly spec: { readonly snapshotName: string }
  readonly status?: {
    readonly creationTime?: string
    readonly readyToUse?: boolean
    readonly error?: { readonly message?: string }
  }
}

/** The record of a manifest file that k3s has applied. */
export interface Addon extends Item<'Addon'> {
  readonly spec?: { readonly checksum?: string }
}

/** The type of each resource. */
export interface Kinds {
  nodes: Node
  pods: Pod
  leases: Lease
  namespaces: Item<'Namespace'>
  configmaps: ConfigMap
  secrets: Secret
  services: Service
  events: Event
  deployments: Controller<'Deployment'>
  daemonsets: Controller<'DaemonSet'>
  replicasets: Controller<'ReplicaSet'>
  statefulsets: Controller<'StatefulSet'>
  poddisruptionbudgets: Budget
  persistentvolumes: PersistentVolume
  persistentvolumeclaims: Claim
  networkpolicies: Item<'NetworkPolicy'>
  certificatesigningrequests: SigningRequest
  etcdsnapshotfiles: SnapshotFile
  addons: Addon
}

export type Resource = keyof Kinds

/** The kind and the API version of each resource. */
export const resources: { readonly [R in Resource]: readonly [Kinds[R]['kind'], string] } = {
  nodes: ['Node', 'v1'],
  pods: ['Pod', 'v1'],
  leases: ['Lease', 'coordination.k8s.io/v1'],
  namespaces: ['Namespace', 'v1'],
  configmaps: ['ConfigMap', 'v1'],
  secrets: ['Secret', 'v1'],
  services: ['Service', 'v1'],
  events: ['Event', 'v1'],
  deployments: ['Deployment', 'apps/v1'],
  daemonsets: ['DaemonSet', 'apps/v1'],
  replicasets: ['ReplicaSet', 'apps/v1'],
  statefulsets: ['StatefulSet', 'apps/v1'],
  poddisruptionbudgets: ['PodDisruptionBudget', 'policy/v1'],
  persistentvolumes: ['PersistentVolume', 'v1'],
  persistentvolumeclaims: ['PersistentVolumeClaim', 'v1'],
  networkpolicies: ['NetworkPolicy', 'networking.k8s.io/v1'],
  certificatesigningrequests: ['CertificateSigningRequest', 'certificates.k8s.io/v1'],
  etcdsnapshotfiles: ['ETCDSnapshotFile', 'k3s.cattle.io/v1'],
  addons: ['Addon', 'k3s.cattle.io/v1'],
}

/** The objects of some resources. A resource that was not read is missing. */
export type Lists = { readonly [R in Resource]?: readonly Kinds[R][] }
