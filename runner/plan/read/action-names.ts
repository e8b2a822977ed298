import type { ControlModule } from '../../modules/control/control.js'
import { controlModules, findControl } from '../../modules/control/index.js'
import type { AnyModule } from '../../modules/kit/module.js'
import { type CustomModules, findModule, modules } from '../../modules/registry.js'
import { directiveDocs } from './directives.js'

/** Words that stand in a module's place and that the planner itself understands. */
export const directives: ReadonlySet<string> = new Set(
  directiveDocs.map(({ name }) => name).filter((name) => name !== 'import_playbook'),
)

const prefixes = ['ansible.builtin.', 'ansible.legacy.', 'community.general.', 'ansible.posix.']

/** `ansible.builtin.copy` means `copy`: names as collections write them are aliases. */
export function plainName(key: string): string {
  if (!key.includes('.')) return key
  const prefix = prefixes.find((candidate) => key.startsWith(candidate))
  return prefix ? key.slice(prefix.length) : key
}

/** What a task's module is: it works on hosts, or on the run's own variables. */
export type FoundModule =
  | { readonly kind: 'module'; readonly module: AnyModule }
  | { readonly kind: 'control'; readonly module: ControlModule }

/** The module that a task's key names. */
export function lookUpModule(key: string, custom: CustomModules): FoundModule | undefined {
  const name = plainName(key)
  const control = findControl(name)
  if (control) return { kind: 'control', module: control }
  const module = findModule(name) ?? custom.get(key)
  return module && { kind: 'module', module }
}

interface ActionNames {
  has(key: string): boolean
  readonly names: readonly string[]
}

/** The names of all modules and directives. */
export const actionNames = (custom: CustomModules = new Map()): ActionNames => ({
  has: (key) => directives.has(plainName(key)) || lookUpModule(key, custom) !== undefined,
  get names() {
    return [...directives, ...Object.keys(controlModules), ...Object.keys(modules), ...custom.keys()]
  },
})
