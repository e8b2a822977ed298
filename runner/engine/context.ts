import type { Emit } from '../events.js'
import type { Effects } from '../expression/compiled.js'
import type { TargetOptions } from '../inventory/target.js'
import type { Limit } from '../limits.js'
import type { OutlinedSummary } from '../modules/control/outline.js'
import type { RunStore } from '../modules/kit/run-store.js'
import type { Handler, Plan, PlanNode, Play } from '../playbook/plays.js'
import type { Redactor } from '../secrets/redact.js'
import type { Secret } from '../secrets/secret.js'
import type { Ask } from '../transport/transport.js'
import type { OnVariable } from '../vars/scope.js'
import type { CustomStats } from './custom-stats.js'
import type { QueryHost } from './host/batched-queries.js'
import type { Connections } from './host/connections.js'
import type { HostRun } from './host/host.js'
import type { StepGate } from './play/step-gate.js'
import type { Progress } from './resume/progress.js'
import type { LiveInventory } from './run-inventory.js'
import type { Shard } from './shard/split.js'
import type { Appliers } from './task/applier.js'

/** The options of a run, from the command line and the configuration. */
export interface RunOptions {
  /** The tsplay version. */
  readonly version: string
  readonly check: boolean
  readonly diff: boolean
  readonly failOnChange: boolean
  /** The maximum number of hosts that run in parallel. */
  readonly forks: number
  readonly limit?: string | undefined
  /** The subset of the selected hosts that this process runs on. */
  readonly shard?: Shard | undefined
  /** Whether a host is locked before its first task, not before its first change. */
  readonly locksFirst?: boolean | undefined
  /** Whether the events have the predicted changes. */
  readonly predicts?: boolean | undefined
  readonly isInPod?: boolean | undefined
  readonly tags: readonly string[]
  readonly skipTags: readonly string[]
  /** Whether notified handlers also run on failed hosts. A play can override this. */
  readonly forceHandlers: boolean
  /** If false, nothing is prefetched or batched: each task and loop item queries the host when it runs. */
  readonly prefetch: boolean
  readonly verbosity: number
  readonly extraVars: ReadonlyMap<string, unknown>
  readonly connection: ConnectionOptions
  /** Absolute paths of the inventories. */
  readonly inventories?: readonly string[]
  /** The ansible.cfg settings that templates can read: its path, `executable` and `ansible_managed`. */
  readonly settings?:
    | { readonly [Name in 'path' | 'executable' | 'managed']?: string | undefined }
    | undefined
}

/** Connection defaults. The inventory and the playbook can override them. */
export interface ConnectionOptions extends TargetOptions {
  /** `remote_port` from ansible.cfg. */
  readonly port?: string | undefined
  readonly become: boolean
  readonly becomeUser?: string | undefined
  readonly becomeMethod?: string | undefined
  readonly becomePassword?: Secret | undefined
}

/** Hooks for a read-only trial of several batches in parallel; see play/unchanged-batches.ts. */
export interface TrialGuard {
  /** Aborts the trial. Called before any operation that is not read-only. */
  abort(): never
  /** Records a read of a host's variables through `hostvars`. */
  onHostVarRead(host: string, read: (variables: object) => unknown, value: unknown): void
}

/** Rejects operations that are unsafe in a sharded run; see shard/guard.ts. */
export interface ShardGuard {
  /** Rejects a magic variable whose value depends on which hosts have failed. @throws EvaluationError */
  rejectLiveHostList(name: string): never
  /** Checks the tasks of an include that is loaded at run time. @throws InputError */
  checkIncluded(nodes: readonly PlanNode[]): void
  /** Checks a task that connects to the controller. @throws EvaluationError */
  checkLocal(): void
  /** Returns the view of the run in which `reader` reads the variables of `other`. */
  hostVarsView(run: Run, reader: HostRun, other: HostRun): Run
  /** Checks each variable name that is read in a view from `hostVarsView`. @throws EvaluationError */
  checkRead?(name: string): void
}

/** The state and services shared by a whole run. */
export interface Run {
  readonly plan: Plan
  readonly options: RunOptions
  readonly emit: Emit
  readonly redactor: Redactor
  /** Variables whose values are masked whenever they are computed. */
  readonly secretNames: Set<string>
  readonly effects: Effects
  readonly ask: Ask
  /** Whether a user can answer a prompt. */
  readonly canAsk: boolean
  readonly hosts: Map<string, HostRun>
  /** The current hosts and groups, including changes made during the run. */
  readonly inventory: LiveInventory
  /** The data collected by `set_stats`. */
  readonly customStats: CustomStats
  /** The sections of `set_summary`, by title. */
  readonly summaries: Map<string, OutlinedSummary>
  readonly connections: Connections
  readonly queryHost: QueryHost
  readonly store: RunStore
  readonly appliers: Appliers
  readonly forks: Limit
  /** The `--step` prompt. If absent, every task runs. */
  readonly gate?: StepGate | undefined
  /** Records this run's progress and, on `--resume`, provides the progress of the earlier run. */
  readonly progress?: Progress | undefined
  readonly trial?: TrialGuard | undefined
  readonly shard?: ShardGuard | undefined
  /** Called on each variable read while a task is prefetched; see play/prefetch.ts. */
  readonly onVariable?: OnVariable | undefined
  /** Aborted by the first interrupt: only tasks in `always` sections may still start. */
  readonly stop: AbortSignal
  /** Kills running scripts, except those in `always` sections. */
  readonly kill: AbortSignal
  /** Aborted by the second interrupt: kills everything. */
  readonly abort: AbortSignal
}

/** One play, run on one batch of its hosts. */
export interface Batch {
  readonly play: Play
  readonly playName: string
  readonly playVars: ReadonlyMap<string, unknown>
  allHosts: readonly string[]
  readonly hosts: readonly HostRun[]
  readonly forceHandlers: boolean
  /** Set by `meta: end_play`: no further batch runs. */
  readonly end: { play: boolean }
  /** The handlers of the Jinja roles included so far. */
  readonly includedHandlers: Handler[]
  /** The play stops when more than this percentage of the batch has failed. */
  readonly maxFailPercentage: number | undefined
}
