import { dirname } from 'node:path'
import { type Diagnostic, InputError } from '../errors.js'
import type { RoleFunction } from '../expression/functions.js'
import type { ControlModule } from '../modules/control/control.js'
import type { RoleFacts } from '../modules/facts/role-facts.js'
import { createSetup } from '../modules/facts/setup.js'
import type { AnyModule } from '../modules/kit/module.js'
import type { Library } from '../modules/library.js'
import { diskFiles, type Files } from '../syntax/files.js'
import { compile, type Loader } from './compile.js'
import { isRoleCopy } from './copies.js'
import { type Code, definitionsIn } from './definitions.js'
import { type CodeFile, findProjectCode, type Project } from './find.js'
import { precompiled } from './precompiled.js'
import { findShippedCode, withoutUnchanged } from './shipped-code.js'
import { shippedFolder } from './shipped-folder.js'
import { verifyCode } from './verify.js'

/**
 * Loads the modules, functions and fact groups of the shipped roles and the project. A copy of a shipped role overrides it.
 * @throws InputError with all errors in that code
 */
export function loadLibrary(project: Project): Library {
  const folder = shippedFolder('roles', diskFiles())
  const shipped = loadShipped(folder)
  const projectCode = loadProject(
    withoutUnchanged(findProjectCode(project, folder), folder),
    folder,
    project.files,
  )
  const isCopy = ({ role, path }: Code) =>
    role !== undefined && isRoleCopy(dirname(dirname(path)), project.files)
  verifyCode(projectCode, (file) => (isCopy(file) ? [] : shipped), project.files)
  return createLibrary([...shipped, ...projectCode])
}

export const shippedLibrary = (): Library => createLibrary(loadShipped(shippedFolder('roles', diskFiles())))

/** The most recent compilation of the shipped roles, with the hash of their source. */
let compiled = precompiled

function loadShipped(folder: string): readonly Code[] {
  const { found, digest } = findShippedCode(folder)
  const withLoaders = (loaders: readonly Loader[]) =>
    found.map((file, index) => ({ ...file, load: loaders[index]! }))
  if (compiled.digest !== digest) {
    const loaders = compile(found, folder, diskFiles())
    verifyCode(withLoaders(loaders), () => [], diskFiles())
    compiled = { digest, loaders }
  }
  return withLoaders(compiled.loaders)
}

/** Compiles each project file as a separate bundle, so that each has the correct `__dirname`. */
function loadProject(found: readonly CodeFile[], shipped: string, files: Files): readonly Code[] {
  const problems: Diagnostic[] = []
  const code = found.flatMap((file) => {
    try {
      return [{ ...file, load: compile([file], shipped, files)[0]! }]
    } catch (error) {
      if (!(error instanceof InputError)) throw error
      problems.push(...error.diagnostics)
      return []
    }
  })
  if (problems.length > 0) throw new InputError(problems)
  return code
}

function once<T>(create: () => T): () => T {
  let value: T | undefined
  return () => (value ??= create())
}

/** Creates a library that executes each file on first use. If two definitions have the same name, the later one wins. */
function createLibrary(code: readonly Code[]): Library {
  const ofKind = (kind: Code['kind']) => code.filter((file) => file.kind === kind)
  const byName = <T>(kind: Code['kind']) => new Map(ofKind(kind).flatMap(definitionsIn) as [string, T][])
  const functions = once(() => byName<RoleFunction>('functions'))
  const modules = ofKind('library').map(
    (file) => [file.name, once(() => definitionsIn(file)[0]![1] as AnyModule | ControlModule)] as const,
  )
  return {
    modules: new Map([
      ...modules,
      ['setup', once(() => createSetup(byName<RoleFacts>('facts')) as AnyModule)],
    ]),
    functions: { get: (name) => functions().get(name), keys: () => functions().keys() },
    factGroups: ofKind('facts').map(({ name }) => name),
  }
}
