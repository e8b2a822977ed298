import type { RoleFunctions } from '../expression/functions.js'
import type { ControlModule } from './control/control.js'
import { controlModules } from './control/index.js'
import type { AnyModule } from './kit/module.js'
import { canonicalName, findModule, modules } from './registry.js'

/** The code that playbooks and roles add to a run. */
export interface Library {
  /** Lazy loaders for the modules. Includes `setup`, extended with the roles' fact groups. */
  readonly modules: ReadonlyMap<string, () => AnyModule | ControlModule>
  readonly functions: RoleFunctions
  readonly factGroups: readonly string[]
  /** Overrides the module that a name resolves to while a task is parsed. Undefined marks a module that cannot run. */
  readonly replaced?: ReadonlyMap<string, AnyModule | undefined>
}

export const isControl = (module: AnyModule | ControlModule): module is ControlModule => !('probe' in module)

/** Finds a module by name or alias, first in the library and then among the built-in host modules. */
export function findInLibrary(name: string, library: Library): AnyModule | ControlModule | undefined {
  return library.modules.get(canonicalName(name))?.() ?? findModule(name)
}

/** Returns the names of all built-in and library modules. */
export const moduleNames = (library: Library): readonly string[] => [
  ...new Set([...Object.keys(controlModules), ...Object.keys(modules), ...library.modules.keys()]),
]

/** Returns all built-in and library modules. */
export const allModules = (library: Library): readonly (AnyModule | ControlModule)[] =>
  moduleNames(library).map((name) => findInLibrary(name, library) ?? controlModules[name]!)
