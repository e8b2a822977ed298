import type { Release } from '../cluster/releases.js'
import type { Text } from '../cluster/types.js'
import type { PhaseName } from './phase-names.js'

/** `none` is no step. `wait` finishes a step of an interrupted run, and `check` repeats a check. */
export const actions = [
  ...['create', 'join', 'adopt', 'snapshot', 'drain', 'restart', 'start', 'stop', 'reboot', 'update', 'wait'],
  ...['configure', 'restore', 'leave', 'wipe', 'check', 'none'],
] as const

/** A changed setting with its old and new value. Both are omitted for a file whose content is hidden. */
export interface Setting {
  readonly name: string
  readonly before?: string | null | undefined
  readonly after?: string | null | undefined
}

/** What an operation wants to do to one host. The plan decides whether it may, when, and with which precautions. */
export interface Change {
  /** For a node that leaves and has no host, the name of the node. */
  readonly host: string
  readonly action: (typeof actions)[number]
  /** What stops on a running node. Pods keep running while only its `service` restarts. Default: nothing. */
  readonly stops?: 'service' | 'pods' | undefined
  /** Whether to drain the node. By default, only a change of the release does, as `cluster_upgrade_drain` says. */
  readonly drain?: boolean
  /** Set if only the control plane or the runtime restarts. */
  readonly keepsKubelet?: boolean
  /** Whether the node counts as Ready if it only lacks its network plugin. */
  readonly withoutNetwork?: boolean
  readonly release?: { readonly from: Release | null; readonly to: Release } | undefined
  /** Set if a new server can join only after this change. */
  readonly precedesJoins?: boolean
  /** The reason why the hosts change at the same time, without regard to the quorum and the zones. */
  readonly exempt?: string | undefined
  /** Makes the step conditional: "if it has the old token". */
  readonly condition?: string | undefined
  /** The step that `wait` finishes. Default: a restart. */
  readonly resumes?: 'reboot'
  /** Set for a member of a separate etcd. It is no node, and its own role checks the quorum. */
  readonly member?: boolean
  /** The node that leaves. */
  readonly node?: string
  readonly note?: Text | undefined
  readonly settings?: readonly Setting[]
  /** Names what cannot be undone, or what the plan cannot know. A change with a warning is not rolled back. */
  readonly warning?: string | undefined
  /** Names what the user must do afterwards. The plan prints it among its warnings. */
  readonly advice?: string | undefined
}

/** The changes that one play executes. */
export interface Phase {
  readonly name: PhaseName
  readonly changes: readonly Change[]
}

export interface Request {
  /** In the order of their plays. */
  readonly phases: readonly Phase[]
  /** Whether the operation brings its hosts to the inventory, so that each must be installed in its role. */
  readonly converges?: boolean
  /** `-e batch`, which replaces `cluster_agents_at_once`. */
  readonly batch?: string | number | null | undefined
  readonly force?: boolean
  /** Whether the run continues after a failed drain. */
  readonly forceDrain?: boolean
  readonly discardVolumes?: boolean
  /** The volumes to discard, by the names of their PVCs or PVs. */
  readonly discardClaims?: readonly string[]
  /** Whether nodes will still join that can attach the zonal disks of those that leave. */
  readonly beforeJoins?: boolean
  /** The steps that `tsplay apply` has shown. */
  readonly approved?: readonly { readonly action: string; readonly nodes: readonly string[] }[] | undefined
  /** Set for a reset. */
  readonly reset?: {
    /** The hosts of a cluster that has no server in the inventory. */
    readonly foreign: readonly string[]
    readonly externalDatabase: boolean
    /** The hosts on which the reset deletes volumes. */
    readonly withVolumes?: readonly string[]
  }
}

/** Returns the changes of nodes. */
export const changesOf = ({ phases }: Request): Change[] =>
  phases.flatMap(({ changes }) => changes.filter(({ member }) => !member))
