import { basename } from 'node:path'
import { helperNames } from '../../runner/expression/helpers.js'
import { type Declaration, importOf, isFromUser } from './declarations.js'
import type { Names } from './names.js'
import type { Sources } from './sources.js'
import { groupNames } from './values.js'

export const environment = importOf('scripts/roles/environment.ts')

/** The magic and connection variables that the shipped roles read, by type. */
const engineVariables: Readonly<Record<string, string>> = {
  string:
    'inventory_hostname inventory_dir playbook_dir role_path tsplay_version ansible_limit ansible_host ansible_user ansible_connection',
  'string[]':
    'group_names ansible_search_path ansible_play_hosts ansible_play_hosts_all ansible_play_batch ansible_inventory_sources ansible_run_tags ansible_skip_tags',
  boolean: 'ansible_check_mode ansible_diff_mode ansible_become tsplay_configures',
  number: 'ansible_forks ansible_verbosity ansible_port',
  [`${groupNames}.NamedGroups`]: 'groups',
  '{ name: string }': 'ansible_failed_task',
  [`${environment}.BuiltInResult<'command'>`]: 'ansible_failed_result',
  undefined: 'omit',
  // A task with a loop has its own `item`. This one is for templates, and for files included in a loop.
  any: 'item',
}

/** Returns the paths of the roles' modules or fact groups, by name. */
export const codeFiles = (sources: Sources, kind: 'library' | 'facts'): Map<string, string> =>
  new Map(
    sources
      .filter(({ path }) => path.split('/')[2] === kind)
      .map(({ path }) => [basename(path, '.ts'), path]),
  )

/** Returns the path of each function of the roles, by name. */
export function functionFiles(sources: Sources): Map<string, string> {
  const files = sources.filter(({ path }) => /^roles\/\w+\/functions\/[^_]/.test(path))
  return new Map(
    files.flatMap(({ path, text }) =>
      [...text.matchAll(/^export (?:const|function) (\w+)/gm)].map(([, name]) => [name!, path] as const),
    ),
  )
}

/** Returns the type of each name that all roles may read. */
export function globalTypes(sources: Sources, { declared }: Names): Map<string, string> {
  const types = new Map<string, string>()
  for (const name of helperNames) types.set(name, `${environment}.Helpers['${name}']`)
  for (const [name, path] of functionFiles(sources)) types.set(name, `typeof ${importOf(path)}.${name}`)
  for (const [type, names] of Object.entries(engineVariables))
    for (const name of names.split(' ')) types.set(name, type)
  const groups = [...codeFiles(sources, 'facts')].map(
    ([name, path]) => `${name}: ${environment}.RoleFacts<typeof ${importOf(path)}>`,
  )
  types.set('facts', `${environment}.Facts & { ${groups} }`)
  for (const [name, declarations] of declared) types.set(name, mostExact(declarations).type)
  // kube_common cannot import the fact groups of higher layers.
  types.set('kube_own_facts', 'typeof facts')
  return types
}

/** An interface.ts may give a setting a more exact type than its argument spec. */
const mostExact = (all: readonly Declaration[]): Declaration =>
  all.find((each) => !isFromUser(each)) ?? all.find(({ kind }) => kind === 'setting') ?? all[0]!
