import type { Text } from '../../cluster/types.js'

export interface EtcdMember {
  /** In hexadecimal. */
  readonly id: string
  readonly name: string
  readonly address: string
  readonly learner: boolean
  readonly healthy: boolean
}

/** The output of look.sh. */
export interface Look {
  /** `ours`: tsplay has prepared the host. `joined`: its member has worked. `key`: that of the CA. `service`: it is active. */
  readonly has: readonly ('ours' | 'joined' | 'key' | 'data' | 'process' | 'service')[]
  /** The digest of the unit that the member last worked with, and the release in the present unit. */
  readonly loaded: Text
  readonly release: Text
  readonly staged: readonly string[]
  /** Empty without a quorum. */
  readonly members: readonly EtcdMember[]
  readonly revision: number
  readonly alarms: readonly string[]
  /** The CA of etcd, and the host's own certificate, as PEM. */
  readonly ca: Text
  readonly certificate: Text
}

/** The member that the inventory describes. */
export interface Wanted {
  readonly release: string
  readonly peer: string
  readonly unit: string
  readonly digest: string
}

interface Surveyed {
  readonly host: string
  /** Whether --limit includes it. */
  readonly inRun: boolean
  /** Null if it was not read. */
  readonly look: Look | null
}

export interface EtcdHost extends Surveyed {
  readonly address: string
  readonly wanted: Wanted
  /** The reasons why the host cannot run a member. */
  readonly obstacles: readonly string[]
}

export interface Server extends Surveyed {
  /** The etcd of the cluster that it has joined, or null. */
  readonly etcd: 'stacked' | 'external' | null
  /** Its unfinished step. */
  readonly begun: Text
}

export interface EtcdRequest {
  readonly mode: 'cluster' | 'restore' | 'renew' | 'reset'
  readonly hosts: readonly EtcdHost[]
  readonly servers: readonly Server[]
  /** Whether cluster_ca_dir is set. */
  readonly ownCa: boolean
}

/** An action of member.sh, which these hosts run at the same time. */
export interface Step {
  readonly action: 'wake' | 'create' | 'leave' | 'join' | 'restart' | 'unpack' | 'stop' | 'restore' | 'wipe'
  readonly hosts: readonly string[]
  readonly argument?: string
  /** The member that leaves. */
  readonly member?: EtcdMember
}

export interface EtcdPlan {
  /** False if --limit excludes all etcd hosts. */
  readonly active: boolean
  /** In the order of their execution. After a `wake`, the caller plans again. */
  readonly steps: readonly Step[]
  /** The hosts and servers that get a new certificate. */
  readonly certified: readonly string[]
  /** The CA of the members and a host with its key, or null. */
  readonly ca: Text
  readonly keyHost: Text
}
