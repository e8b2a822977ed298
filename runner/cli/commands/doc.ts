import { readAnsibleSettings } from '../../app/options/ansible-settings.js'
import { didYouMean, InputError } from '../../errors.js'
import { exitCodes } from '../../exit-codes.js'
import { loadLibrary } from '../../library/load.js'
import { docText } from '../../modules/kit/doc.js'
import type { AnyModule } from '../../modules/kit/module.js'
import { allModules, type Library } from '../../modules/library.js'
import { canonicalName } from '../../modules/registry.js'
import { directiveDocs } from '../../playbook/read/directives.js'
import { diskFiles } from '../../syntax/files.js'
import { findHeader, playbookText, shippedPlaybooks } from '../playbook-docs.js'

/**
 * Implements `tsplay doc NAME…`: prints the documentation of playbooks and modules, or a one-line index if no name is given.
 * @returns the exit code
 * @throws InputError for an unknown name
 */
export async function runDoc(
  names: readonly string[],
  write: (text: string) => void,
  cwd = process.cwd(),
): Promise<number> {
  const { rolePaths } = readAnsibleSettings(process.env, cwd)
  const all = moduleDocs(loadLibrary({ cwd, rolePaths, files: diskFiles() }))
  if (names.includes('--help') || names.includes('-h')) {
    write('usage: tsplay doc [PLAYBOOK | MODULE]...\n')
    return exitCodes.ok
  }
  const pages = names.map((name) =>
    /\.ya?ml$/.test(name) ? playbookPage(name, cwd) : docText(find(name, all)),
  )
  write(names.length > 0 ? pages.join('\n') : index(all))
  return exitCodes.ok
}

function playbookPage(name: string, cwd: string): string {
  const header = findHeader(name, cwd)
  if (header) return playbookText(name, header)
  const suggestion = suggestPlaybook(name)
  throw new InputError([
    {
      code: 'missing-file',
      message: `no playbook '${name}'`,
      hint: suggestion && `did you mean '${suggestion}'?`,
    },
  ])
}

const suggestPlaybook = (name: string): string | undefined =>
  didYouMean(
    name,
    shippedPlaybooks().map(([each]) => each),
  )

type ModuleDoc = Pick<AnyModule, 'name' | 'doc' | 'args' | 'freeForm'>

function moduleDocs(library: Library): ReadonlyMap<string, ModuleDoc> {
  const pairs = [...allModules(library), ...directiveDocs].map((one) => [one.name, one as ModuleDoc] as const)
  return new Map(pairs.sort(([a], [b]) => (a < b ? -1 : 1)))
}

function find(name: string, all: ReadonlyMap<string, ModuleDoc>): AnyModule {
  const found = all.get(canonicalName(name))
  if (found) return found as AnyModule
  const isPlaybook = shippedPlaybooks().some(([each]) => each === `${name}.yaml`)
  const suggestion = isPlaybook ? `${name}.yaml` : didYouMean(name, all.keys())
  throw new InputError([
    {
      code: 'unknown-module',
      message: `no module '${name}'`,
      ...(suggestion ? { hint: `did you mean '${suggestion}'?` } : {}),
    },
  ])
}

function index(all: ReadonlyMap<string, ModuleDoc>): string {
  const table = (rows: readonly (readonly [string, string])[]): string => {
    const width = Math.max(...rows.map(([name]) => name.length))
    return rows.map(([name, summary]) => `${name.padEnd(width)}  ${summary}\n`).join('')
  }
  const modules = [...all].map(([name, { doc }]) => [name, doc.summary] as const)
  return `Playbooks:\n${table(shippedPlaybooks())}\nModules:\n${table(modules)}`
}
