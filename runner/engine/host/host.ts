import type { HostStats, TaskStatus } from '../../events.js'
import type { Compiled } from '../../expression/compiled.js'
import type { CacheStore } from '../../expression/variable-cache.js'
import type { Resource } from '../../modules/kit/module.js'
import type { RoleInfo, Task } from '../../playbook/plays.js'
import type { Layer, Variable } from '../../vars/layers.js'
import { noteChange } from './revisions.js'
import { emptyStats } from './stats.js'

/** A change that check mode only predicted. */
export interface PlannedChange {
  readonly task: string
  readonly provides: readonly Resource[]
}

/** The status of a host in the run. Failed and unreachable hosts run no further tasks. */
export type HostState = 'active' | 'finished' | 'failed' | 'unreachable'

/** The run-time state of one host. Change the fields that variables depend on only through the functions below. */
export interface HostRun {
  readonly name: string
  readonly state: HostState
  /** The facts gathered by `setup`. */
  readonly facts?: Readonly<Record<string, unknown>> | undefined
  /** The fact groups gathered so far. */
  readonly factGroups: Set<string>
  /** Variables from `register` and `set_fact`. `setVariable` replaces the map, because existing scopes keep the old one. */
  readonly variables: Layer['vars']
  /** Variables from `include_vars`. Update them with `includeVariables`. */
  readonly included: Layer['vars']
  /** The cache of variable values computed for this host, from any layer. */
  readonly computed: CacheStore
  /** Variables of roles included with `public: true`. They stay visible until the play ends. */
  readonly exposed: ReadonlySet<Layer>
  /** Role keys in this play: `started` once a task of the role has run, `done` once the role has finished. */
  readonly roles: { readonly begun: Set<string>; readonly done: Set<string> }
  /** The handlers that were notified and have not run yet. */
  readonly notified: Set<Task>
  /** The names and topics that were notified since the last flush. */
  readonly notifications: Set<string>
  readonly planned: PlannedChange[]
  /** The cache of home directories, for expanding `~user/` paths. */
  readonly homes: Map<string, Promise<string>>
  readonly stats: HostStats
  /** The number of steps that the host has finished. */
  steps: number
  /** True if the run or play is ending early: `rescue` sections are skipped, but `always` sections still run. */
  stopping?: boolean
  /** True if the connection was lost and the host may reconnect to run the enclosing `always` sections. */
  mayReconnect?: boolean
  /** The last failure in a block with a `rescue`. As in Ansible, it stays visible after the rescue. */
  readonly failure?: Failure | undefined
}

/** The data behind `ansible_failed_task` and `ansible_failed_result`. */
export interface Failure {
  readonly task: string
  /** The task's module, if it has one. */
  readonly action?: string | undefined
  readonly result: unknown
}

export function createHostRun(name: string): HostRun {
  return {
    name,
    state: 'active',
    factGroups: new Set(),
    variables: new Map(),
    included: new Map(),
    computed: new WeakMap(),
    exposed: new Set(),
    roles: { begun: new Set(), done: new Set() },
    notified: new Set(),
    notifications: new Set(),
    planned: [],
    homes: new Map(),
    stats: emptyStats(),
    steps: 0,
  }
}

export function setVariable(host: HostRun, name: string, value: Compiled): void {
  const variables = new Map(host.variables).set(name, { value, origin: { layer: 'set-fact' } })
  Object.assign(host, { variables })
  noteChange(name)
}

export function includeVariables(host: HostRun, added: Iterable<readonly [string, Variable]>): void {
  updateHost(host, { included: new Map([...host.included, ...added]) })
}

export function setState(host: HostRun, state: HostState): void {
  if (host.state !== state) noteChange()
  Object.assign(host, { state })
}

/** Updates a host and invalidates all cached variables. Use it for changes that may affect any variable. */
export function updateHost(host: HostRun, changes: Partial<HostRun>): void {
  Object.assign(host, changes)
  noteChange()
}

/** Whether the host has dropped out of the run. */
export function isRemoved({ state }: Pick<HostRun, 'state'>): boolean {
  return state === 'failed' || state === 'unreachable'
}

/** Marks a role as started on a host, unless the task was skipped or the host was unreachable or locked. */
export function beginRole(host: HostRun, role: RoleInfo | undefined, status: TaskStatus): void {
  if (role?.ask && status !== 'skipped' && !isUnreachableOrLocked(status)) host.roles.begun.add(role.ask.key)
}

/** Whether the host was unreachable or locked by another run. */
export function isUnreachableOrLocked(status: TaskStatus): boolean {
  return status === 'unreachable' || status === 'locked'
}
