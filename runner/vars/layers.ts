import type { Compiled } from '../expression/compiled.js'
import type { Span } from '../source.js'
import type { ValueType } from './typed.js'

/** Descriptions of Ansible's 22 precedence levels, lowest first, followed by a level for loop variables. */
export const layerDocs = {
  'command-line':
    'options such as -u, and keywords such as become_user: variables such as ansible_user override them',
  'role-defaults': "a role's defaults/main.yaml",
  'inventory-group-vars': 'variables of groups in an inventory file; a child group overrides its parents',
  'inventory-group-vars-all': 'group_vars/all next to the inventory',
  'playbook-group-vars-all': 'group_vars/all next to the playbook',
  'inventory-group-vars-files': 'group_vars/GROUP next to the inventory',
  'playbook-group-vars-files': 'group_vars/GROUP next to the playbook',
  'inventory-host-vars': 'variables of hosts in an inventory file',
  'inventory-host-vars-files': 'host_vars/HOST next to the inventory',
  'playbook-host-vars-files': 'host_vars/HOST next to the playbook',
  facts: 'facts, as facts.NAME; in Jinja also as ansible_NAME',
  'play-vars': "a play's vars",
  'vars-prompt': "a play's vars_prompt",
  'vars-files': "a play's vars_files",
  'role-vars': "a role's vars/main.yaml",
  'block-vars': "a block's vars; an inner block overrides an outer one",
  'task-vars': "a task's vars",
  'include-vars': 'include_vars',
  'set-fact': 'set_fact and register',
  'role-params': 'variables passed to a role',
  'include-params': 'variables passed to include_tasks and import_tasks',
  'extra-vars': '-e on the command line',
  'loop-vars': "a loop's item and index",
} as const

export type LayerName = keyof typeof layerDocs

const ranks: ReadonlyMap<string, number> = new Map(Object.keys(layerDocs).map((name, index) => [name, index]))

/** Returns the precedence of a layer. The higher rank wins. */
export function rankOf(name: LayerName): number {
  return ranks.get(name)!
}

/** A variable's definition and its origin, as shown by `tsplay explain`. */
export interface Variable {
  readonly value: Compiled
  readonly origin: {
    readonly layer: LayerName
    readonly span?: Span | undefined
    /** The group, host, role or file that defines the variable. */
    readonly note?: string | undefined
  }
}

/** Variables with the same origin. If two layers have the same name, the later one wins. */
export interface Layer {
  readonly name: LayerName
  readonly vars: ReadonlyMap<string, Variable>
  /** Set on role defaults: the types from the role's argument spec, which apply whichever layer provides the value. */
  readonly types?: ReadonlyMap<string, ValueType>
}

/** Whether two lists have identical elements in the same order. */
export function isSameList<T>(a: readonly T[], b: readonly T[]): boolean {
  return a === b || (a.length === b.length && a.every((each, index) => each === b[index]))
}
