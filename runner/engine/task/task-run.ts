import type { ItemResult } from '../../events.js'
import type { Scope } from '../../expression/compiled.js'
import type { Change, Controller, ResultFields } from '../../modules/kit/module.js'
import type { Task } from '../../playbook/plays.js'
import type { Reason } from '../../problems.js'
import type { ConnectErrorCode } from '../../transport/transport.js'
import type { IncludedVars, VarsRequest } from '../../vars/include.js'
import type { Layer } from '../../vars/layers.js'
import type { Batch, Run } from '../context.js'
import type { HostRun } from '../host/host.js'
import type { EffectiveKeywords, Notification } from './keywords.js'

/** The context of one task on one host, shared by all items of its loop. */
export interface TaskRun {
  readonly run: Run
  readonly batch: Batch
  readonly host: HostRun
  readonly task: Task
  /** The variables of the includes that enclose the task. */
  readonly includes: readonly Layer[]
  /** The task's display name. */
  readonly title: string
  /** True if an earlier run may have applied this task's change and ended before acting on it. */
  readonly mayHaveChanged: boolean
  /** When aborted, no further item or retry starts. */
  readonly stop: AbortSignal
  /** When aborted, the task's scripts are killed. */
  readonly kill: AbortSignal
  readonly controllerFor: (scope: Scope) => Controller
  /** Reads variable files, with caching. @throws ModuleFailure listing the errors in the files */
  readonly variablesOf: (request: VarsRequest) => IncludedVars
  readonly onOutput?: ((stream: 'stdout' | 'stderr', text: string) => void) | undefined
  readonly onWait?: ((subject: string) => void) | undefined
  /** The prefetched attempt, if any. */
  readonly begun?: Promise<Attempt> | undefined
  /** The task's result, if prefetching already found that it is skipped. */
  readonly skipResult?: ItemOutcome | undefined
}

/** An item that has either finished or has a change ready to apply. */
export interface Attempt {
  readonly effective?: EffectiveKeywords | undefined
  /** True if preparing or probing the item failed. */
  readonly failed?: true
  /** The names of the files that the probe read. Undefined if it may depend on any other host state. */
  readonly filesRead?: readonly string[] | undefined
  /** True if applying only waits. The host may change during the wait. */
  readonly waits?: boolean
  /** The prefetched items of a loop. If this is set, the other fields are unused. */
  readonly items?: readonly Promise<Attempt>[]
  /** Completes the item. Never rejects: a failure is returned as an outcome. */
  finish(): Promise<ItemOutcome>
}

export interface ItemOutcome extends Omit<ItemResult, 'problems' | 'warnings'> {
  /** The problems of a foreseen failure, or else the warnings. */
  readonly reasons?: readonly Reason[] | undefined
  /** The code of `message`, if that becomes a problem. */
  readonly problemCode?: string | undefined
  readonly connectError?: ConnectErrorCode | undefined
  /** What has failed, unless it is the task itself, with its expressions and arguments. */
  readonly failedIn?: 'connection' | 'module' | undefined
  /** True if the host may have changed, so the probes of later items may be stale. */
  readonly applied: boolean
  /** The names of the changed files. Undefined if anything else on the host may have changed. */
  readonly wrote?: readonly string[] | undefined
  /** True if check mode only predicted the change, so the module's result is unknown. */
  readonly predicted?: boolean
  /** The arguments and the change, in a run that predicts a plan. */
  readonly planned?: { readonly args: unknown; readonly change: Change<unknown> | undefined } | undefined
  /** The earlier task that makes this outcome unknown, if there is one. */
  readonly dependsOn?: string | undefined
  /** The reason for a failure without any value, if the engine and not the module has found it. `no_log` shows it. */
  readonly safeMessage?: string | undefined
  /** True if `when`, a keyword or an argument could not be evaluated, so the module did not run. */
  readonly unevaluated?: boolean
  /** True if the retries ran out, but `failed_when` is false. The task passes and registers `failed`, as in Ansible. */
  readonly exhausted?: true
  readonly effective?: EffectiveKeywords | undefined
  /** The `notify` names that depend on the loop item, evaluated for this item. */
  readonly notifies?: readonly Notification[] | undefined
  /** The variables (`set_fact`) or facts (`setup`) to set on the host. */
  readonly facts?: ResultFields | undefined
}
