import { dirname } from 'node:path'
import { type Compiled, EvaluationError, omit } from '../../expression/index.js'
import { defaultPrefix } from '../../expression/javascript/names.js'
import type { DefaultedName } from '../../expression/jinja/defaults.js'
import type { LoadedInventory } from '../../inventory/index.js'
import { dialectOf } from '../../playbook/dialect.js'
import { keywordValue } from '../../playbook/keyword-values.js'
import type { RoleInfo } from '../../playbook/plays.js'
import type { Layer } from '../../vars/layers.js'
import { collectionOf, type MagicName } from '../../vars/magic.js'
import type { HostScope, Magic } from '../../vars/scope.js'
import type { Batch, Run } from '../context.js'
import { type HostRun, isRemoved } from '../host/host.js'
import { currentRevision, isUnchangedSince } from '../host/revisions.js'
import { ansibleDefaults } from './defaults.js'
import { hostVariables, type ScopeOfHost } from './hostvars.js'

export interface ScopeParts {
  readonly role?: RoleInfo | undefined
  /** The variable layers of the task and of everything that encloses it. */
  readonly layers?: readonly Layer[]
  /** The variable layers of the enclosing includes. */
  readonly includeLayers?: readonly Layer[]
  /** The values of the `environment` keyword, outermost first. */
  readonly environment?: readonly Compiled[] | undefined
  /** The task's `remote_user` keyword. */
  readonly remoteUser?: Compiled | undefined
  /** The file that defines the task. */
  readonly file?: string | undefined
  /** Whether only inventory variables, `-e` and variables set by tasks are visible, as in Ansible's `hostvars`. */
  readonly isOutsidePlay?: boolean
}

/** The context in which a magic variable is evaluated. */
interface MagicContext {
  readonly run: Run
  readonly batch: Batch
  readonly host: HostRun
  readonly parts: ScopeParts
  readonly createScope: CreateScope
}

type CreateScope = (run: Run, batch: Batch, host: HostRun, parts?: ScopeParts) => HostScope

/** Creates the scopes behind `hostvars`. In a JavaScript play they include the play's variables, even when Jinja reads them. */
export const scopesOfHosts =
  (batch: Batch, createScope: CreateScope): ScopeOfHost =>
  (other, run, isForJinja) =>
    createScope(run, batch, other, {
      isOutsidePlay: isForJinja && dialectOf(batch.play.span).hidesPlayFromHostvars,
    })

const playVarPattern = /^(?:ansible_(?:play_|role_names|dependent_|search_path|failed_)|play_hosts|omit)/

type Computed = (context: MagicContext) => unknown

const parentsOf = ({ parents, dialect }: RoleInfo) =>
  dialect.omitsEmptyParentLists && parents.length === 0 ? undefined : parents

const roleVariables = {
  role_name: ({ name }) => name,
  role_path: ({ path }) => path,
  ansible_role_name: ({ name }) => name,
  ansible_collection_name: ({ path }) => collectionOf(path),
  ansible_parent_role_names: (role) => parentsOf(role)?.map(({ name }) => name),
  ansible_parent_role_paths: (role) => parentsOf(role)?.map(({ path }) => path),
} satisfies Partial<Record<MagicName, (role: RoleInfo) => unknown>>

const failureVariables = {
  ansible_failed_task: ({ task, action }) => ({ name: task, ...(action !== undefined && { action }) }),
  ansible_failed_result: ({ result }) => ({ changed: false, ...(result as object), failed: true }),
} satisfies Partial<Record<MagicName, (failure: NonNullable<HostRun['failure']>) => unknown>>

/** Names defined elsewhere: `vars` by the expression evaluator, and the other two by the loop. */
type ExternalName = 'vars' | 'ansible_loop_var' | 'ansible_index_var'
type AlwaysName = Exclude<
  MagicName,
  keyof typeof roleVariables | keyof typeof failureVariables | ExternalName
>

const alwaysDefined: Readonly<Record<AlwaysName, Computed>> = {
  inventory_hostname: ({ host }) => host.name,
  inventory_hostname_short: ({ host }) => host.name.split('.')[0],
  group_names: ({ run, host }) => run.inventory.current.groupNames(host.name),
  groups: ({ run }) => groupsOf(run),
  hostvars: ({ run, batch, host, createScope }) =>
    hostVariables(run, host, scopesOfHosts(batch, createScope)),
  inventory_dir: ({ run }) => run.inventory.current.dir,
  ansible_inventory_sources: ({ run }) => run.options.inventories ?? [],
  inventory_file: ({ run, host }) => run.inventory.current.fileOf(host.name),
  playbook_dir: ({ batch }) => batch.play.playbookDir,
  ansible_play_role_names: ({ batch }) => batch.play.roleNames.named,
  ansible_dependent_role_names: ({ batch }) => batch.play.roleNames.dependencies,
  ansible_role_names: ({ batch }) => [...new Set(Object.values(batch.play.roleNames).flat())],
  ansible_play_name: ({ batch }) => batch.playName,
  ansible_play_hosts: (context) => remainingHosts(context, 'ansible_play_hosts').ofPlay,
  ansible_play_hosts_all: ({ batch }) => batch.allHosts,
  ansible_play_batch: (context) => remainingHosts(context, 'ansible_play_batch').ofBatch,
  play_hosts: (context) => remainingHosts(context, 'ansible_play_batch').ofBatch,
  ansible_search_path: searchPath,
  tsplay_version: ({ run }) => run.options.version,
  tsplay_configures: ({ run }) => run.plan.configures,
  ansible_check_mode: ({ run }) => run.options.check,
  ansible_diff_mode: ({ run }) => run.options.diff,
  ansible_forks: ({ run }) => run.options.forks,
  ansible_run_tags: ({ run }) => (run.options.tags.length > 0 ? run.options.tags : ['all']),
  ansible_skip_tags: ({ run }) => run.options.skipTags,
  ansible_limit: ({ run }) => run.options.limit,
  ansible_verbosity: ({ run }) => run.options.verbosity,
  facts: ({ host }) => factsOf(host),
  omit: () => omit,
}

/** The magic variables of a scope. Values are computed lazily, because every task creates one or two scopes per host. */
export class MagicVariables implements Magic, MagicContext {
  constructor(
    readonly run: Run,
    readonly batch: Batch,
    readonly host: HostRun,
    readonly parts: ScopeParts,
    readonly createScope: CreateScope,
  ) {}

  get(name: string): (() => unknown) | undefined {
    if (this.parts.isOutsidePlay && playVarPattern.test(name)) return undefined
    const compute = getOwn(alwaysDefined, name)
    if (compute) return () => compute(this)
    if (name.startsWith(defaultPrefix))
      return () => this.defaultOf(name.slice(defaultPrefix.length) as DefaultedName)
    const { role } = this.parts
    const roleGetter = role && getOwn(roleVariables, name)
    if (roleGetter) return () => roleGetter(role)
    const { failure } = this.host
    const failureGetter = failure && getOwn(failureVariables, name)
    return failureGetter && (() => failureGetter(failure))
  }

  has(name: string): boolean {
    return (
      Object.hasOwn(alwaysDefined, name) ||
      name.startsWith(defaultPrefix) ||
      (this.parts.role !== undefined && Object.hasOwn(roleVariables, name)) ||
      (this.host.failure !== undefined && Object.hasOwn(failureVariables, name))
    )
  }

  private defaultOf(name: DefaultedName): unknown {
    const { run, batch, host } = this
    // `remote_user` may itself use `ansible_user`.
    const { remoteUser, ...parts } = this.parts
    const scope = this.createScope(run, batch, host, parts)
    return ansibleDefaults[name]({
      run,
      batch,
      host: host.name,
      scope,
      remoteUser: () => keywordValue('remote_user', remoteUser, scope),
    })
  }

  keys(): string[] {
    const tables = [
      alwaysDefined,
      this.parts.role ? roleVariables : {},
      this.host.failure ? failureVariables : {},
    ]
    const names = tables.flatMap((table) => Object.keys(table))
    return this.parts.isOutsidePlay ? names.filter((name) => !playVarPattern.test(name)) : names
  }
}

function getOwn<T>(table: Readonly<Record<string, T | undefined>>, name: string): T | undefined {
  return Object.hasOwn(table, name) ? table[name] : undefined
}

interface RemainingHosts {
  readonly revision: number
  readonly ofPlay: readonly string[]
  readonly ofBatch: readonly string[]
}

const remainingCache = new WeakMap<Batch['hosts'], RemainingHosts>()

/** Returns the hosts that have not failed and, in a Jinja play, have not finished early. The lists are cached per batch. */
function remainingHosts({ run, batch }: MagicContext, variable: MagicName): RemainingHosts {
  run.shard?.rejectLiveHostList(variable)
  const last = remainingCache.get(batch.hosts)
  if (last && isUnchangedSince(last.revision)) return last
  const ended = dialectOf(batch.play.span).hasLiveHostLists
    ? batch.hosts.filter(({ state }) => state === 'finished')
    : []
  const endedNames = new Set(ended.map(({ name }) => name))
  const remains = (name: string): boolean =>
    !isRemoved(run.hosts.get(name) ?? { state: 'active' }) && !endedNames.has(name)
  const ofBatch = batch.hosts.map(({ name }) => name).filter(remains)
  const found = { revision: currentRevision(), ofPlay: batch.allHosts.filter(remains), ofBatch }
  remainingCache.set(batch.hosts, found)
  return found
}

/** As in Ansible, an added host joins `ansible_play_hosts`, although it runs no task of the play. */
export function listHost(batch: Batch, name: string): void {
  if (!batch.allHosts.includes(name)) batch.allHosts = [...batch.allHosts, name]
  remainingCache.delete(batch.hosts)
}

/** Returns the directories of the role, the task file and the playbook, in Ansible's search order. */
function searchPath({ batch, parts: { role, file } }: MagicContext): string[] {
  const folders = [role?.path, file && dirname(file), batch.play.playbookDir]
  return [...new Set(folders.flatMap((folder) => folder ?? []))]
}

function factsOf(host: HostRun): unknown {
  if (host.facts) return host.facts
  throw new EvaluationError(
    `the facts of ${host.name} were not gathered`,
    undefined,
    "gather facts in this play, or run a play with 'gather_facts: true' on that host first",
  )
}

type Groups = Readonly<Record<string, readonly string[]>>

const groupsCache = new WeakMap<LoadedInventory, Groups>()

function groupsOf(run: Run): Groups {
  const inventory = run.inventory.current
  return groupsCache.getOrInsertComputed(inventory, () =>
    Object.fromEntries([...inventory.groups.keys()].map((name) => [name, inventory.hostsOf(name)])),
  )
}
