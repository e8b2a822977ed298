import { join } from 'node:path'
import { readAnsibleSettings } from '../../app/options/ansible-settings.js'
import { didYouMean, InputError } from '../../errors.js'
import { exitCodes } from '../../exit-codes.js'
import { type Project, projectRoleFolders, rolesIn } from '../../library/find.js'
import { loadLibrary } from '../../library/load.js'
import { documentedRole, documentedVariables } from '../../library/role-options.js'
import { shippedFolder } from '../../library/shipped-folder.js'
import { docText } from '../../modules/kit/doc.js'
import type { AnyModule } from '../../modules/kit/module.js'
import { allModules, type Library } from '../../modules/library.js'
import { canonicalName, moduleAliases } from '../../modules/registry.js'
import { directiveDocs } from '../../playbook/read/directives.js'
import { diskFiles } from '../../syntax/files.js'
import { docTopics } from '../doc-topics.js'
import { findHeader, playbookText, shippedPlaybooks } from '../playbook-docs.js'
import { roleText, settingText } from '../role-docs.js'

const help = `Usage: tsplay doc [PLAYBOOK | MODULE | ROLE | SETTING | TOPIC]...

Show the options of a playbook, the arguments of a module, or the settings of a
role. Without a name, list the topics, playbooks, roles and modules.

  tsplay doc copy
  tsplay doc firewall
  tsplay doc cluster_drain
  tsplay doc apply.yaml
`

/**
 * Implements `tsplay doc NAME…`: prints all that has one of the names, or a one-line index if no name is given.
 * @returns the exit code
 * @throws InputError for an unknown name
 */
export async function runDoc(
  names: readonly string[],
  write: (text: string) => void,
  cwd = process.cwd(),
): Promise<number> {
  if (names.includes('--help') || names.includes('-h')) {
    write(help)
    return exitCodes.ok
  }
  const { rolePaths } = readAnsibleSettings(process.env, cwd)
  const project = { cwd, rolePaths, files: diskFiles() }
  const known = { modules: moduleDocs(loadLibrary(project)), roles: roleFolders(project) }
  const pages = names.flatMap((name) =>
    /\.ya?ml$/.test(name) ? playbookPage(name, cwd) : pagesOf(name, known),
  )
  write(names.length > 0 ? pages.join('\n') : index(known))
  return exitCodes.ok
}

interface Known {
  readonly modules: ReadonlyMap<string, ModuleDoc>
  /** The directory of each role. */
  readonly roles: ReadonlyMap<string, string>
}

/** Finds the roles of the project and the shipped ones. The first role of a name wins, as in a run. */
function roleFolders(project: Project): ReadonlyMap<string, string> {
  const { files } = project
  const shipped = shippedFolder('roles', files)
  const found = [...projectRoleFolders(project, shipped), shipped]
    .reverse()
    .flatMap((folder) => rolesIn(folder, files).map((role) => [role, join(folder, role)] as const))
  return new Map(
    found.filter(([, folder]) => ['tasks', 'meta'].some((part) => files.isDirectory(join(folder, part)))),
  )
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

/** A name can mean several things: `api_vip` is a role and a setting. */
function pagesOf(name: string, known: Known): string[] {
  const module = known.modules.get(canonicalName(name))
  const aliases = Object.keys(moduleAliases).filter((alias) => moduleAliases[alias] === module?.name)
  const role = known.roles.get(name)
  const setting = documentedVariables().get(name)
  const pages = [
    module && docText(module as AnyModule, aliases),
    setting && settingText(name, setting),
    role && roleText(name, documentedRole(role, diskFiles())),
    docTopics.get(name)?.text(),
  ].filter((page) => page !== undefined)
  if (pages.length > 0) return pages
  const isPlaybook = shippedPlaybooks().some(([each]) => each === `${name}.yaml`)
  const names = [known.modules, known.roles, documentedVariables(), docTopics].flatMap((map) => [
    ...map.keys(),
  ])
  const suggestion = isPlaybook ? `${name}.yaml` : didYouMean(name, names)
  throw new InputError([
    {
      code: 'unknown-module',
      message: `no module, role or setting '${name}'`,
      ...(suggestion ? { hint: `did you mean '${suggestion}'?` } : {}),
    },
  ])
}

function index({ modules, roles }: Known): string {
  const table = (title: string, rows: readonly (readonly [string, string])[]): string => {
    const width = Math.max(...rows.map(([name]) => name.length))
    return `${title}:\n${rows.map(([name, summary]) => `${`${name.padEnd(width)}  ${summary}`.trimEnd()}\n`).join('')}`
  }
  const topicRows = [...docTopics].map(([name, { summary }]) => [name, summary] as const)
  const roleRows = [...roles].map(
    ([name, path]) => [name, documentedRole(path, diskFiles()).summary] as const,
  )
  const moduleRows = [...modules].map(([name, { doc }]) => [name, doc.summary] as const)
  return [
    table('Topics', topicRows),
    table('Playbooks', shippedPlaybooks()),
    table('Roles', roleRows.sort()),
    table('Modules', moduleRows),
  ].join('\n')
}
