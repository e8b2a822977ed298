import type { Phrase } from './changes.js'
import type { ShownDiagnostic } from './errors.js'

/** A human-readable before and after state, such as the text of a file. */
export interface Difference {
  /** The thing being changed, such as a path, a unit or a rule. */
  readonly subject: string
  readonly before: string
  readonly after: string
}

/**
 * The status of one task on one host. `locked` means that another run is changing the host. `unknown` occurs only in check
 * mode, when the result depends on an earlier task.
 */
export type TaskStatus = 'ok' | 'changed' | 'skipped' | 'failed' | 'unreachable' | 'locked' | 'unknown'

/** A task as reporters show it. `id` is the same on all hosts. */
export interface TaskInfo {
  readonly id: number
  readonly name: string
  readonly module: string
  /** The file or role that an include runs. */
  readonly includes?: string | undefined
  readonly role?: string | undefined
  /** The task's position, as `file:line:col`. */
  readonly at: string
  readonly handler: boolean
  /** Set for a task of tsplay's own roles and playbooks. */
  readonly shipped?: true
}

/** A problem with its place in the user's files, and with its commands as the user would type them. */
export interface ShownProblem {
  readonly code?: string
  readonly cause: string
  /** The position, as `file:line:col`, and the line there. */
  readonly at?: string
  readonly frame?: string
  readonly remedies: readonly {
    readonly text: string
    readonly lines?: readonly string[]
    readonly command?: string
  }[]
}

/** The result of one loop item, or of the whole task if it has no loop. */
export interface ItemResult {
  readonly label?: string | undefined
  readonly status: TaskStatus
  /** A one-line reason for a skipped, failed, unreachable, locked or unknown status. */
  readonly message?: string | undefined
  readonly hint?: string | undefined
  /** The parts of `message` and `hint`, if the failure was foreseen. */
  readonly problems?: readonly ShownProblem[] | undefined
  /** Set if such a failure may pass by itself. */
  readonly isTransient?: true | undefined
  /** The parts of `says`, if the task warns. */
  readonly warnings?: readonly ShownProblem[] | undefined
  /** Short phrases that describe the applied or predicted changes. */
  readonly summary: readonly string[]
  readonly differences: readonly Difference[]
  /** Output for the user, as from `debug`. */
  readonly says?: unknown
  /** The module's return values, such as `rc` and `stdout`. */
  readonly result: Readonly<Record<string, unknown>>
}

export interface HostTaskResult {
  readonly host: string
  readonly delegate?: string | undefined
  readonly status: TaskStatus
  /** True if the task failed but its error is ignored. */
  readonly ignored: boolean
  /** Set if the task failed in a block with a `rescue`. */
  readonly rescued?: true
  /** Set if a shipped task has run for all hosts, so that its messages concern no single one. */
  readonly once?: true
  readonly items: readonly ItemResult[]
  readonly durationMs: number
}

/** A change that check mode predicts for one item. Only the review of a plan gets it, because `content` has secrets. */
export interface PredictedChange {
  readonly isUnknown: boolean
  readonly delegate?: string | undefined
  readonly label?: string | undefined
  /** The part of the summary that may be shown. */
  readonly phrases: readonly Phrase[]
  /** Data that differs if the change does. */
  readonly content?: unknown
  /** The new texts that `--diff` would show. */
  readonly writes: readonly string[]
}

/** What a task adds to a plan for one host. */
export interface PredictedTask {
  /** The variable `tsplay_topic` of a shipped task, by which an outline covers it. */
  readonly topic?: string | undefined
  readonly changes: readonly PredictedChange[]
}

/** The recap counters of one host: Ansible's, plus `locked` and `unknown`. */
export interface HostStats {
  ok: number
  changed: number
  unreachable: number
  failed: number
  skipped: number
  rescued: number
  ignored: number
  locked: number
  unknown: number
  /** In `--check`, the tasks that have changed the host because of `check_mode: false`. */
  applied?: number
}

/** The values from `set_stats`, by name. */
export interface CustomData {
  readonly run: Readonly<Record<string, unknown>>
  readonly hosts: Readonly<Record<string, Readonly<Record<string, unknown>>>>
}

/** A line of output before its layout. */
export interface Row {
  readonly indent?: number
  readonly mark?: '+' | '~' | '-' | '?' | '!' | '✔' | '✖'
  readonly text: string
  /** Whether it must not be wrapped, as a command or a table. */
  readonly isVerbatim?: boolean
}

/** A section from `set_summary`, printed at the end of a run. */
export interface Summary {
  readonly title: string
  readonly lines: readonly string[]
  /** The lines of a plan, with their marks. */
  readonly rows?: readonly Row[] | undefined
  /** The same information in machine-readable form. */
  readonly data?: unknown
}

/**
 * The events that a run emits, in order. Machine-readable outputs carry the version of this union as `v`. Within a version,
 * fields may be added but never change.
 */
export type RunEvent =
  | {
      readonly type: 'run_started'
      readonly check: boolean
      readonly diff: boolean
      readonly playbooks: readonly string[]
      /** The value of `--shard`, as `I/N`. */
      readonly shard?: string | undefined
    }
  | {
      readonly type: 'play_started'
      readonly play: string
      readonly hosts: readonly string[]
      /** The variable `tsplay_phase` of the play, in a run that ticks the steps of a plan. */
      readonly phase?: string
      /** The zero-based position of the play in the playbook. Set only in a sharded run. */
      readonly index?: number | undefined
    }
  | {
      readonly type: 'batch_started'
      readonly hosts: readonly string[]
      readonly index: number
      readonly of: number
    }
  | { readonly type: 'task_started'; readonly task: TaskInfo; readonly hosts: readonly string[] }
  | {
      readonly type: 'host_output'
      readonly task: TaskInfo
      readonly host: string
      readonly stream: 'stdout' | 'stderr'
      readonly text: string
    }
  | { readonly type: 'waiting'; readonly task: TaskInfo; readonly host: string; readonly subject: string }
  | {
      readonly type: 'retrying'
      readonly task: TaskInfo
      readonly host: string
      readonly left: number
      /** The delay before the next attempt. */
      readonly delayMs: number
      readonly message: string
    }
  | {
      readonly type: 'host_finished'
      readonly task: TaskInfo
      readonly result: HostTaskResult
      readonly prediction?: PredictedTask
    }
  | { readonly type: 'task_finished'; readonly task: TaskInfo }
  | {
      readonly type: 'message'
      readonly level: 'info' | 'warning' | 'error'
      readonly text: string
      /** Set if it only explains how the engine reacts to a failure of a shipped play. */
      readonly isDetail?: true
      /** The structured form of an error or warning about a file. */
      readonly diagnostic?: ShownDiagnostic | undefined
    }
  | { readonly type: 'play_finished'; readonly play: string; readonly durationMs: number }
  | {
      readonly type: 'run_finished'
      readonly stats: Readonly<Record<string, HostStats>>
      readonly exitCode: number
      /** True if no play was aborted, so hosts that did not fail have nothing left to do. */
      readonly complete?: boolean | undefined
      /** The hosts that a resumed run has left unfinished, because `--limit` excludes them. */
      readonly remaining?: readonly string[] | undefined
      /** The command that runs the remaining work, if there is any. */
      readonly next?: string | undefined
      readonly durationMs: number
      readonly check: boolean
      /** The data from `set_stats`, for the run and per host. */
      readonly custom?: CustomData | undefined
      readonly summaries?: readonly Summary[] | undefined
    }

export const eventVersion = 1

/** Displays events without affecting the run. `close` is awaited before the process exits. */
export interface Reporter {
  handle(event: RunEvent): void
  /** Pauses the output for a prompt. Resolves to the function that resumes it. */
  suspend?(): Promise<() => void>
  close?(): Promise<void> | void
}

export type Emit = (event: RunEvent) => void
