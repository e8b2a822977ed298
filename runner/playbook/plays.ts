import type { Compiled } from '../expression/compiled.js'
import type { LoadedInventory } from '../inventory/inventory.js'
import type { ControlModule } from '../modules/control/control.js'
import type { AnyModule } from '../modules/kit/module.js'
import type { Library } from '../modules/library.js'
import type { Span } from '../source.js'
import type { Files } from '../syntax/files.js'
import type { MappingEntry } from '../syntax/node.js'
import type { Layer } from '../vars/layers.js'
import type { Dialect } from './dialect.js'

/** Default arguments, by module name. */
export type ModuleDefaults = ReadonlyMap<string, readonly MappingEntry[]>

/** Keywords inherited from the enclosing play, block, role or import. The innermost value wins. */
export interface Keywords {
  readonly become?: Compiled | undefined
  readonly become_user?: Compiled | undefined
  readonly become_method?: Compiled | undefined
  readonly remote_user?: Compiled | undefined
  readonly port?: Compiled | undefined
  readonly connection?: Compiled | undefined
  readonly no_log?: Compiled | undefined
  readonly run_once?: Compiled | undefined
  readonly ignore_errors?: Compiled | undefined
  readonly ignore_unreachable?: Compiled | undefined
  readonly any_errors_fatal?: Compiled | undefined
  readonly check_mode?: Compiled | undefined
  readonly diff?: Compiled | undefined
  readonly timeout?: Compiled | undefined
  readonly throttle?: Compiled | undefined
  readonly delegate_to?: Compiled | undefined
  readonly delegate_facts?: Compiled | undefined
  /** Outermost first. The mappings are merged, and inner keys win. */
  readonly environment: readonly Compiled[]
  /** Outermost first. All conditions must be true. */
  readonly when: readonly Compiled[]
  /** The union of the inherited and own tags. */
  readonly tags: readonly string[]
  /** Inner values win. */
  readonly module_defaults: ModuleDefaults
  /** The handlers to notify on a change. A block's list applies to its tasks that have no `notify`. */
  readonly notify: readonly Compiled[]
}

/** A resolved role. `path` is the directory that its files and templates are looked up in. */
export interface RoleInfo {
  readonly name: string
  readonly path: string
  readonly dialect: Dialect
  /** The `collections` of its meta file. */
  readonly collections?: readonly string[] | undefined
  /** The roles that include this one, innermost first. */
  readonly parents: readonly RoleInfo[]
  /** The invocation of the role. Not set for handlers. */
  readonly ask?: RoleInvocation | undefined
}

/** One invocation of a role: a `roles` entry, a dependency or an include. */
export interface RoleInvocation {
  /** Identifies duplicates. It is equal for the same role with the same parameters, tags and conditions. */
  readonly key: string
  /** Whether a duplicate invocation in the same play runs again (`allow_duplicates`). */
  readonly again: boolean
}

export interface LoopControl {
  readonly loopVar: string
  readonly indexVar?: string | undefined
  readonly label?: Compiled | undefined
  /** The pause between items, in seconds. */
  readonly pause?: Compiled | undefined
  /** Whether to define `ansible_loop`. It includes `allitems` unless `extendedAllItems` is false. */
  readonly extended?: Compiled | undefined
  readonly extendedAllItems?: Compiled | undefined
  /** The loop ends after the first item for which all these conditions are true. */
  readonly breakWhen?: readonly Compiled[] | undefined
}

export interface Task {
  readonly kind: 'task'
  readonly id: number
  /** The position in the play. The linear strategy uses it to keep hosts in lockstep. */
  readonly order: number
  /** Whether the task is in a role or playbook of tsplay. */
  readonly isShipped?: boolean
  readonly name?: Compiled | undefined
  readonly action: Action
  readonly keywords: Keywords
  readonly loop?: Compiled | undefined
  readonly loopControl: LoopControl
  readonly register?: string | undefined
  readonly notify: readonly Compiled[]
  readonly changedWhen?: readonly Compiled[] | undefined
  readonly failedWhen?: readonly Compiled[] | undefined
  readonly until?: readonly Compiled[] | undefined
  readonly retries?: Compiled | undefined
  readonly delay?: Compiled | undefined
  /** The time limit in seconds for running as a background job. If unset or 0, the task runs synchronously. */
  readonly async?: Compiled | undefined
  /** The polling interval for the job, in seconds. With 0, the task does not wait. */
  readonly poll?: Compiled | undefined
  /** True if the task may never run, because it is a handler or is inside a `rescue` or a conditional include. */
  readonly isConditional?: boolean | undefined
  /** The variables that the task sets, as far as they are known before the run. */
  readonly produces?: readonly string[]
  /** The variables of the task's role, of its enclosing blocks, and of the task itself. */
  readonly layers: readonly Layer[]
  /** For a handler of an included role, the variables of the includes that enclose the role. */
  readonly around?: readonly Layer[]
  readonly role?: RoleInfo | undefined
  readonly span: Span
  /** The `listen` topics of a handler. */
  readonly listen: readonly string[]
}

/** A task's action: a module that runs on the host, or a control module that runs on the controller. */
export type Action =
  | {
      readonly kind: 'module'
      readonly module: AnyModule
      readonly args: Compiled
      readonly argumentNames: readonly string[]
      /** The individual arguments, so that diagnostics can point at one. */
      readonly parts: readonly Compiled[]
    }
  | {
      readonly kind: 'control'
      readonly module: ControlModule
      readonly args: Compiled
      readonly argumentNames: readonly string[]
      readonly parts: readonly Compiled[]
      /** The arguments that are conditions, such as `that`, by name. */
      readonly conditions: Readonly<Record<string, readonly Compiled[]>>
    }

export interface Block {
  readonly kind: 'block'
  readonly order: number
  readonly span: Span
  readonly block: readonly PlanNode[]
  readonly rescue: readonly PlanNode[]
  readonly always: readonly PlanNode[]
  /** Set on the implicit block that wraps all tasks of a role. */
  readonly ask?: RoleInvocation
}

/** The content of an include. */
export interface Included {
  readonly children: readonly PlanNode[]
  /** Role variables that stay visible for the rest of the play (`public: true`). */
  readonly exposes: readonly Layer[]
  /** The handlers of the included Jinja roles. They can be notified once the include has run. */
  readonly handlers?: readonly Handler[]
  /** The role variables whose values are masked. */
  readonly secrets: readonly string[]
}

/** A summary of an include that has not been loaded yet. */
export interface IncludeSummary {
  /** A synthetic task that represents all included tasks when variable names are checked. */
  readonly task: Task
  readonly changesInventory: boolean
  /** The modules that its tasks use. */
  readonly modules: readonly string[]
  /** See `Included.secrets`. */
  readonly secrets: readonly string[]
}

/** An included task file or role. Its `when` and `loop` are evaluated once, for the include as a whole. */
export interface Include extends Included {
  readonly kind: 'include'
  readonly task: Task
  readonly order: number
  /** The computed keywords of `apply`, by the variables through which the included tasks read them. */
  readonly applied?: ReadonlyMap<string, Compiled> | undefined
  /** Set if the content is loaded at run time, because its name is computed or loading was deferred. */
  readonly load?: {
    readonly names: readonly (readonly [string, Compiled])[]
    /** Set only if loading was deferred. */
    readonly summary?: IncludeSummary
    /** Loads the content. @throws InputError with the errors in the loaded files */
    readonly read: (names: Readonly<Record<string, string>>) => Included
  }
}

export type Handler = Task | Include

/** Returns the task that has a handler's name, topics and role. */
export function taskOfHandler(handler: Handler): Task {
  return handler.kind === 'task' ? handler : handler.task
}

export const metaActions = [
  'flush_handlers',
  'noop',
  'end_host',
  'end_role',
  'end_batch',
  'end_play',
  'refresh_inventory',
  'clear_facts',
  'clear_host_errors',
  'reset_connection',
] as const
export type MetaAction = (typeof metaActions)[number]

/** A `meta` action, which controls the engine instead of running a module. */
export interface Meta {
  readonly kind: 'meta'
  readonly name?: Compiled | undefined
  readonly order: number
  readonly action: MetaAction
  readonly keywords: Pick<Keywords, 'any_errors_fatal'>
  readonly when: readonly Compiled[]
  readonly tags: readonly string[]
  /** The `listen` topics, if this is a handler. */
  readonly listen?: readonly string[]
  /** True if the planner inserted it. Only the play's own tags can deselect it. */
  readonly implicit?: boolean
  readonly layers: readonly Layer[]
  readonly role?: RoleInfo | undefined
  readonly span?: Span | undefined
}

export type PlanNode = Task | Block | Include | Meta

/** Flattens nodes into their tasks, includes and meta actions. Includes that are not loaded yet are not expanded. */
export function allNodes(nodes: readonly PlanNode[]): PlanNode[] {
  const found: PlanNode[] = []
  const visit = (node: PlanNode): void => {
    if (node.kind === 'block') for (const part of [node.block, node.rescue, node.always]) part.forEach(visit)
    else found.push(node)
    if (node.kind === 'include') for (const part of [node.children, node.handlers]) part?.forEach(visit)
  }
  nodes.forEach(visit)
  return found
}

/** Returns the distinct layers of these tasks. Most tasks share their list of layers. */
export function layersOfTasks(tasks: readonly Task[]): ReadonlySet<Layer> {
  const found = new Set<Layer>()
  for (const layers of new Set(tasks.map((task) => task.layers))) for (const layer of layers) found.add(layer)
  return found
}

export const includesIn = (nodes: readonly PlanNode[]): Include[] =>
  allNodes(nodes).filter((node) => node.kind === 'include')

/** A `vars_prompt` entry. It is asked before any host is contacted, unless it is deferred or `-e` sets the variable. */
export interface Prompt {
  readonly name: string
  readonly prompt: Compiled
  readonly default?: Compiled | undefined
  readonly private: boolean
  /** Whether the answer must be entered twice. */
  readonly confirm: boolean
  /** The `encrypt` settings. If set, the variable receives the hash of the answer. */
  readonly hashing?:
    | { readonly kind: string; readonly salt?: string | undefined; readonly saltSize?: number | undefined }
    | undefined
  /** The prompt is shown only if all conditions are true. This is a tsplay extension. */
  readonly when: readonly Compiled[]
  /** Whether to ask when the play starts, after the output of earlier plays. This is a tsplay extension. */
  readonly deferred: boolean
  readonly span: Span
}

/** `linear` runs hosts in lockstep and `free` independently. With `host_pinned`, a host also keeps its fork until done. */
export const strategies = ['linear', 'free', 'host_pinned'] as const
export type Strategy = (typeof strategies)[number]

/** The values of a play's `order` keyword. */
export const hostOrders = ['inventory', 'reverse_inventory', 'sorted', 'reverse_sorted', 'shuffle'] as const
export type HostOrder = (typeof hostOrders)[number]

/** A `vars_files` entry whose name depends on the host, such as `vars/<%= facts.os.family %>.yaml`. */
export interface HostVarsFile {
  /** The placeholder for the file's variables in the play's layers. */
  readonly place: Layer
  /** The candidate names. The first file that exists is used. */
  readonly names: readonly Compiled[]
  /** The variables of every file that the names could match. */
  readonly possible: readonly Layer[]
  /**
   * Loads the variables of the first file that exists.
   * @param files the current file system; defaults to the files as they were when the plan was loaded
   * @throws EvaluationError if none of the files exists
   */
  read(names: readonly string[], files?: Files): Layer
}

/** Settings from ansible.cfg. They apply only to Ansible-compatible plays, so native tsplay plays never depend on them. */
export interface PlayDefaults {
  /** Default keywords, as plain data. A play's own keywords override them. */
  readonly keywords: Readonly<Record<string, unknown>>
  /** `hash_behaviour = merge`. */
  readonly mergesMappings: boolean
  /** `private_role_vars`. */
  readonly hasPrivateRoles?: boolean
}

export interface Play {
  /** The playbook from the command line that defines or imports this play. */
  readonly playbook: string
  /** The name of the pass in which it runs, from the header of its part. */
  readonly pass?: string | undefined
  readonly name?: Compiled | undefined
  readonly hosts: Compiled
  readonly gatherFacts: boolean | 'smart'
  readonly serial: readonly Compiled[]
  /** The `setup` action, with its arguments from the play's keywords and `module_defaults`. */
  readonly gathering: Action
  readonly strategy: Strategy
  readonly order: HostOrder
  readonly maxFailPercentage?: Compiled | undefined
  readonly forceHandlers?: Compiled | undefined
  readonly keywords: Keywords
  /** The play's variables, and the defaults and variables of its roles. */
  readonly layers: readonly Layer[]
  /** Whether mapping variables are merged with lower-precedence definitions instead of replacing them. */
  readonly mergesMappings?: boolean | undefined
  /** The roles listed in `roles`, and their dependencies. */
  readonly roleNames: { readonly named: readonly string[]; readonly dependencies: readonly string[] }
  /** The `vars_files` entries whose names depend on the host. Each has a placeholder in `layers`. */
  readonly varsFilesOfHosts: readonly HostVarsFile[]
  readonly prompts: readonly Prompt[]
  /** All nodes in execution order, including the implicit handler flushes. */
  readonly nodes: readonly PlanNode[]
  /** The handlers in definition order: first those of roles, then the play's. */
  readonly handlers: readonly Handler[]
  /** The variables whose values are masked (`no_log: true` in a role's argument spec), and those with `partlySecret`. */
  readonly secrets: ReadonlySet<string>
  /** The values that variables can have, as the headers of the enclosing playbooks declare them. */
  readonly possibleValues?: ReadonlyMap<string, readonly unknown[]> | undefined
  readonly playbookDir: string
  readonly isShipped?: boolean
  /** The directories whose `group_vars` and `host_vars` apply. Default: that of the first playbook. */
  readonly varsDirs?: readonly string[] | undefined
  readonly span: Span
}

/** The loaded and validated input of a run: its plays and their inventory. */
export interface Plan {
  readonly plays: readonly Play[]
  readonly inventory: LoadedInventory
  readonly playbooks: readonly string[]
  readonly library: Library
  /** Whether a playbook has `configures: true`. */
  readonly configures: boolean
}

/** In a list of secret variables, `NAME.*` means the secrets in the value, such as the password of a URL. */
export const partlySecret = '.*'
