import { readFileSync } from 'node:fs'
import { basename } from 'node:path'
import { k3s } from '../../roles/k3s_cluster/facts/k3s.js'
import { type OptionRow, optionTable } from '../../runner/app/options/option-table.js'
import { commandOptions } from '../../runner/cli/command-options.js'
import { commandTable } from '../../runner/cli/command-table.js'
import { adhocTable } from '../../runner/cli/commands/adhoc.js'
import { initTable } from '../../runner/cli/commands/init.js'
import { argumentOf } from '../../runner/cli/flags/table.js'
import { playbookCommand, playbookCommands } from '../../runner/cli/playbook-commands.js'
import { helperNames } from '../../runner/expression/helpers.js'
import * as packageExports from '../../runner/index.js'
import * as roleExports from '../../runner/library/api.js'
import { declarationsIn } from '../roles/declarations.js'
import { codeFiles, functionFiles } from '../roles/globals.js'
import { child, roleOf, root, type Sources, stepsOf, textOf } from '../roles/sources.js'

const read = (path: string): string => readFileSync(`${root}/${path}`, 'utf8')

const flagsIn = (command: string, table: Readonly<Record<string, OptionRow>>): string[] =>
  Object.entries(table).flatMap(([name, { type, short, choices = [] }]) => [
    `${command} --${name}${type === 'string' ? ' VALUE' : ''}`,
    ...(short ? [`${command} -${short} for --${name}`] : []),
    ...choices.map((choice) => `${command} --${name}=${choice}`),
  ])

const allFlags = (): string[] => [
  ...flagsIn('tsplay', optionTable),
  ...flagsIn(
    'adhoc',
    Object.fromEntries(Object.entries(adhocTable).filter(([name]) => !(name in optionTable))),
  ),
  ...flagsIn('init', initTable),
  ...Object.entries(commandOptions).flatMap(([name, table]) => flagsIn(name, table)),
  ...playbookCommands().flatMap(([name]) => {
    const { options, flags } = playbookCommand(name)!
    return [...flagsIn(name, options), ...(argumentOf(flags) ? [`${name} ARGUMENT`] : [])]
  }),
]

/** Returns the task files that a role's README lists, or that a playbook runs. */
function taskFiles(sources: Sources, playbooks: Sources): string[] {
  const used = playbooks.flatMap(stepsOf).map((step) => {
    const role = child(step, 'import_role') ?? child(step, 'include_role')
    return `${textOf(child(role, 'name'))} ${basename(textOf(child(role, 'tasks_from')) ?? 'main', '.yaml')}`
  })
  return sources.flatMap(({ path }) => {
    const [, role, name] = /^roles\/(\w+)\/tasks\/([\w-]+)\.yaml$/.exec(path) ?? []
    const entry = `${role} ${name}`
    return role &&
      (name === 'main' || used.includes(entry) || read(`roles/${role}/README.md`).includes(`| \`${name}\``))
      ? entry
      : []
  })
}

const exportedTypes = (path: string): string[] =>
  [...read(path).matchAll(/^export (?:type )?\{([^}]*)\}/gm)].flatMap(
    ([, list]) => list!.match(/\b[A-Z]\w*(?=\s*(?:,|$))/g) ?? [],
  )

/** Lists the public interface (docs/role-code.md) of this tree, by kind. It includes what copies of its playbooks use. */
export function publicNames(sources: Sources): Record<string, string[]> {
  const playbooks = sources.filter(({ path }) => /^playbooks\/.*\.yaml$/.test(path))
  const used = new Set(playbooks.flatMap(({ text }) => text.match(/\w+/g) ?? []))
  return {
    playbooks: playbooks.map(({ path }) => path.slice('playbooks/'.length)),
    options: playbooks.flatMap((file) =>
      declarationsIn(file).map(({ name }) => `${basename(file.path)} ${name}`),
    ),
    roles: sources.map(({ path }) => roleOf(path)).filter((role) => role !== 'playbooks'),
    taskFiles: taskFiles(sources, playbooks),
    variables: sources
      .flatMap(declarationsIn)
      .flatMap(({ name, kind }) => (kind === 'setting' || used.has(name) ? name : [])),
    modules: [...codeFiles(sources, 'library')].flatMap(([name, path]) =>
      roleOf(path) === 'kube_modules' || used.has(name) ? name : [],
    ),
    functions: [...helperNames, ...[...functionFiles(sources).keys()].filter((name) => used.has(name))],
    k3sFacts: Object.keys(k3s.parse({ all: () => [], first: () => null })),
    packageExports: Object.keys(packageExports),
    roleExports: Object.keys(roleExports),
    types: ['runner/index.ts', 'runner/library/api.ts'].flatMap(exportedTypes),
    commands: [...Object.keys(commandTable), ...playbookCommands().map(([name]) => name)],
    flags: allFlags(),
    exitCodes: Object.entries(packageExports.exitCodes).map((entry) => entry.join(' ')),
  }
}
