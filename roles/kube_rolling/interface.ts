import type { ResultOf } from 'tsplay/roles/lib/cluster/result.js'
import type { TaskResult } from 'tsplay/roles/lib/cluster/types.js'
import type { Checkpoint } from 'tsplay/roles/lib/node/checkpoint.js'
import type { Controller } from 'tsplay/roles/lib/node/controllers.js'
import type { Proof } from 'tsplay/roles/lib/node/proof.js'
import type { RestartReason } from 'tsplay/roles/lib/node/reasons.js'
import type { Turn } from 'tsplay/roles/lib/plan/turns.js'
import type { Change } from 'tsplay/roles/lib/state/request.js'
import type { kubeCheckpoint } from './library/kube_checkpoint.js'

interface TaskFile {
  role: string
  tasks: string
}

export interface Params {
  kube_change?: Omit<Change, 'host'>
  /** Changes the host. */
  kube_apply: TaskFile
  /** Runs after a failure. */
  kube_undo?: TaskFile
  /** Starts the node again with its restored files. */
  kube_resume: TaskFile
  kube_since?: number | null
  /** Whether `kube_apply` has already seen what the turn waits for. Default: false. */
  kube_seen_ready?: boolean
  kube_checkpoint?: Checkpoint | null
  /** The controllers that the change can affect. Null if it changes no files of a server. */
  kube_controllers?: readonly Controller[] | null
  /** The turn of this host in the play's phase. kube_common computes it. */
  kube_planned_turn?: Turn | null
}

export interface Results {
  /** Roles add to it with the module kube_restart_reason. */
  kube_restart_reasons: readonly RestartReason[]
  /** The result of the task that failed. */
  kube_failure: TaskResult
  kube_rollback: 'done' | 'kept' | 'none' | { error?: string }
  /** Whether the controllers of this server have not run since its turn. Unset before that turn. */
  kube_awaits_proof: boolean
  kube_proof: Proof
  kube_restored: ResultOf<typeof kubeCheckpoint>
}

export interface Variables {
  kube_saves: boolean
  kube_turn: Turn
}
