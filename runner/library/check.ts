import type { Span } from '../source.js'
import type { Node } from '../syntax/node.js'
import type { DocumentedVariable } from './role-options.js'

/** One definition of a variable in the inventory or in `-e`. A range of hosts shares one. */
export interface Setting {
  readonly name: string
  /** The group that defines it. Undefined for a variable of hosts, and for `-e`. */
  readonly group: string | undefined
  /** The hosts that get it, unless another setting overrides it. */
  readonly hosts: readonly string[]
  readonly isExtra: boolean
  /** Whether it is a template or encrypted. The run may compute another value, and the value may be a secret. */
  readonly isComputed: boolean
  /** A template is evaluated once, for the first host. Undefined if that needs facts, role defaults or effects. */
  readonly value: unknown
  /** The value as it is written, if it is in a YAML file. */
  readonly syntax?: Node | undefined
}

/** What the playbooks of the run do. */
export interface RunOutline {
  /** The roles that they use. */
  readonly roles: ReadonlySet<string>
  /** The modules that their tasks use, also under a condition. */
  readonly modules: ReadonlySet<string>
  /** Whether the user's own tasks add hosts or groups. */
  readonly changesInventory: boolean
  /** Whether one of them has `configures: true`. Findings with the code `no-effect` are then errors. */
  readonly configures: boolean
  /** Whether one of them has a `plan`. */
  readonly asks: boolean
  /** The options that they declare. */
  readonly options: ReadonlySet<string>
  /** The items of `tsplay_own_names`. They get no finding with the code `no-effect`. */
  readonly ownNames: ReadonlySet<unknown>
  /** Whether the user has written one of the plays. */
  readonly hasOwnPlays: boolean
  /** Returns the variables that the user's own playbooks and roles define, each with a place. */
  ownVariables(): ReadonlyMap<string, Span | undefined>
  /** Whether any expression reads the variable. */
  reads(name: string): boolean
  /** Whether the inventory, `-e`, or the user's own playbooks and roles read it. */
  userReads(name: string): boolean
  /** Whether a playbook, role, hook or template of the project reads it, also one that this run does not load. It searches files. */
  projectReads(name: string): boolean
  /** Whether any shipped playbook or role reads it. It searches files. */
  shippedReads(name: string): boolean
  /** Whether the user's own playbooks and roles override it. */
  userSets(name: string): boolean
  /** Whether `vars/` of a shipped role overrides it. */
  isInternal(name: string): boolean
  /** Whether a role has it in the argument spec of an entry point that they use. */
  takes(name: string): boolean
  /** Whether a role without a condition validates it against its argument spec. */
  validates(name: string): boolean
}

export interface CheckInput {
  readonly settings: readonly Setting[]
  /** Returns the setting that wins for a host. For `localhost`, that is the one that `hosts` of a play sees. */
  settingOf(host: string, name: string): Setting | undefined
  /** Each group with its direct parents, its direct hosts, and all its hosts. */
  readonly groups: ReadonlyMap<
    string,
    Readonly<{ parents: ReadonlySet<string>; ownHosts: ReadonlySet<string>; hosts: readonly string[] }>
  >
  /** The variables of the shipped roles. */
  readonly documented: ReadonlyMap<string, DocumentedVariable>
  readonly run: RunOutline
}

export interface Finding {
  /** The line to show. Without it, `span` is shown. */
  readonly at?: Setting | { readonly group: string } | undefined
  /** Keys or words of the setting's value, each after the one before. The last one is shown and marked. */
  readonly path?: readonly string[] | undefined
  /** The exact place, from `syntax` of the setting. */
  readonly span?: Span | undefined
  readonly code: 'bad-argument' | 'consent' | 'no-effect'
  /** An error stops the run before it connects. */
  readonly severity: 'error' | 'warning'
  /** It is not redacted, so it must not contain a value that may be secret. */
  readonly message: string
  readonly hint?: string | undefined
}

/** A role function that a playbook or a role lists in `checks`. */
export type Check = (input: CheckInput) => readonly Finding[]
