import type { ItemResult } from '../../events.js'
import type { Scope } from '../../expression/compiled.js'
import type { Controller, ResultFields } from '../../modules/kit/module.js'
import type { Task } from '../../plan/plays.js'
import type { Span } from '../../source.js'
import type { IncludedVars, VarsRequest } from '../../vars/include.js'
import type { Batch, Run } from '../context.js'
import type { HostRun } from '../host/host.js'
import type { Effective } from './keywords.js'

/** One task on one host: what all items of its loop share. */
export interface TaskRun {
  readonly run: Run
  readonly batch: Batch
  readonly host: HostRun
  readonly task: Task
  /** The task's name as people see it. */
  readonly title: string
  /** An earlier run may have made its change, and ended before anything followed it up. */
  readonly mayHaveChanged: boolean
  /** Once it is aborted, no further item and no further try begins. */
  readonly stop: AbortSignal
  /** Once it is aborted, the task's scripts are killed. */
  readonly kill: AbortSignal
  readonly controllerFor: (scope: Scope) => Controller
  /** Files of variables, read once a run. @throws ModuleFailure with the mistakes in them */
  readonly variablesOf: (request: VarsRequest) => IncludedVars
  readonly onOutput?: ((stream: 'stdout' | 'stderr', text: string) => void) | undefined
  /** It was begun before its turn. */
  readonly begun?: Promise<Attempt> | undefined
  /** Its conditions were found to leave it out: its result. */
  readonly leftOut?: ItemOutcome | undefined
}

/** A handler's name or topic, and where it is written. */
export interface Notification {
  readonly name: string
  readonly span: Span | undefined
}

/** An item that is over, or one whose change waits to be applied. */
export interface Attempt {
  readonly effective?: Effective | undefined
  /** Already the beginning of it went wrong. */
  readonly failed?: true
  /** The names of the files that it depends on, where nothing else on the host decides what it has found. */
  readonly reads?: readonly string[] | undefined
  /** Applying it only waits, and the host may change meanwhile. */
  readonly waits?: boolean
  /** Of a loop that was begun before its turn: its items, and nothing else counts. */
  readonly items?: readonly Promise<Attempt>[]
  /** Carry it out. Never rejects: a failure is a result. */
  finish(): Promise<ItemOutcome>
}

export interface ItemOutcome extends ItemResult {
  /** Something on the host was changed: what was probed for later items may be stale. */
  readonly applied: boolean
  /** The names of all files that were changed, where nothing else on the host was. */
  readonly wrote?: readonly string[] | undefined
  /** Check mode only predicted it: what the module would have returned is unknown. */
  readonly predicted?: boolean
  readonly effective?: Effective | undefined
  /** Handlers whose names depend on the loop's item, as this item names them. */
  readonly notifies?: readonly Notification[] | undefined
  /** Variables for the host (`set_fact`), or its facts (`setup`). */
  readonly facts?: ResultFields | undefined
}
