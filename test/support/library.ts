import { loadLibrary } from '../../runner/library/load.js'
import type { AnyModule } from '../../runner/modules/kit/module.js'
import { allModules, findInLibrary, isControl } from '../../runner/modules/library.js'
import { diskFiles } from '../../runner/syntax/files.js'

/** The modules and functions of the shipped roles. */
export const library = loadLibrary({ cwd: import.meta.dirname, files: diskFiles() })

const all = allModules(library)
const byName = <T extends { readonly name: string }>(list: readonly T[]): Readonly<Record<string, T>> =>
  Object.fromEntries(list.map((module) => [module.name, module]))

/** The module registries, extended with the modules of the shipped roles. */
export const modules = byName(all.filter((module): module is AnyModule => !isControl(module)))
export const controlModules = byName(all.filter(isControl))
export const findModule = (name: string) => findInLibrary(name, library) as AnyModule | undefined
