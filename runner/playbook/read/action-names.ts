import type { ControlModule } from '../../modules/control/control.js'
import { findControl } from '../../modules/control/index.js'
import type { AnyModule } from '../../modules/kit/module.js'
import { findInLibrary, isControl, type Library, moduleNames } from '../../modules/library.js'
import { directiveDocs } from './directives.js'

/** Keys that are written like modules but are handled by the planner. */
export const directives: ReadonlySet<string> = new Set(
  directiveDocs.map(({ name }) => name).filter((name) => name !== 'import_playbook'),
)

const prefixes = ['ansible.builtin.', 'ansible.legacy.', 'community.general.', 'ansible.posix.']

/** Strips a known collection prefix, so that `ansible.builtin.copy` becomes `copy`. */
export function shortName(key: string): string {
  if (!key.includes('.')) return key
  const prefix = prefixes.find((candidate) => key.startsWith(candidate))
  return prefix ? key.slice(prefix.length) : key
}

/** A resolved module: either one that runs on hosts, or a control module that runs on the controller. */
export type FoundModule =
  | { readonly kind: 'module'; readonly module: AnyModule }
  | { readonly kind: 'control'; readonly module: ControlModule }

/** Resolves a task's key to a module. */
export function lookUpModule(key: string, library: Library): FoundModule | undefined {
  const module = library.replaced?.has(key)
    ? library.replaced.get(key)
    : (findControl(shortName(key)) ?? findInLibrary(shortName(key), library))
  return module && (isControl(module) ? { kind: 'control', module } : { kind: 'module', module })
}

interface ActionNames {
  has(key: string): boolean
  readonly names: readonly string[]
}

/** The names of all modules and directives. */
export const actionNames = (library: Library): ActionNames => ({
  has: (key) => directives.has(shortName(key)) || lookUpModule(key, library) !== undefined,
  get names() {
    return [...directives, ...moduleNames(library)]
  },
})
