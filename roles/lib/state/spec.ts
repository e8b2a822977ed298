import type { Origin } from '../cluster/node-record.js'
import type { Text } from '../cluster/types.js'

/** The labels and taints that a node should have. */
export interface Marks {
  /** `null` removes a label. */
  readonly labels: Readonly<Record<string, unknown>>
  /** All taints, or null if they are not managed. */
  readonly taints: readonly string[] | null
  /** Taints that the distribution sets (true) or removes (false). */
  readonly ownTaints: Readonly<Record<string, boolean>>
  /** Without it, the record of the node stays as it is. */
  readonly origin?: Origin | null | undefined
  /** Whether to remove the labels and taints that left the inventory, and only those. */
  readonly prunes?: boolean | undefined
}

export interface DrainSettings {
  /** `cluster_upgrade_drain` */
  readonly policy: 'auto' | 'always' | 'never'
  /** `cluster_drain` */
  readonly options: {
    readonly force?: boolean
    readonly disable_eviction?: boolean
    readonly pod_selector?: string
  }
}

/** A host of the inventory. */
export interface NodeSpec {
  readonly host: string
  readonly server: boolean
  /** Whether it runs the API server, etcd, and a kubelet. */
  readonly api: boolean
  readonly etcd: boolean
  readonly kubelet: boolean
  /** Whether its pool does not need it. */
  readonly spare: boolean
  readonly addresses: readonly string[]
  readonly zone: Text
  readonly drain: DrainSettings
  readonly marks: Marks
}

/** The cluster that the inventory describes. Aliases and defaults are resolved. */
export interface Spec {
  readonly distribution: 'k3s' | 'kubeadm'
  /** The servers in upgrade order, then the agents. */
  readonly nodes: readonly NodeSpec[]
  /** How many running agents may restart at once: a number or a percentage. */
  readonly agentsAtOnce: string | number
  readonly zoneLabel: string
}
