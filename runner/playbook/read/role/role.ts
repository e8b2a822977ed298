import { basename, dirname, resolve } from 'node:path'
import { type Diagnostic, didYouMean, type Report } from '../../../errors.js'
import { filesBelow } from '../../../inventory/vars-files.js'
import { replacedRole } from '../../../library/copies.js'
import type { Span } from '../../../source.js'
import type { MappingNode } from '../../../syntax/node.js'
import { asBoolean, asMapping } from '../../../syntax/read.js'
import { parseYaml } from '../../../syntax/yaml.js'
import type { Layer, Variable } from '../../../vars/layers.js'
import { loadVariables } from '../../../vars/load.js'
import { dialects } from '../../dialect.js'
import type { Reader } from '../context.js'
import { detectRoleLanguage, isShipped } from '../language.js'
import { checkFields, collectionsOf, expectList, expectText, nodeOf } from '../structure.js'
import { readArgumentSpecs, specFor } from './argument-spec.js'
import { aliasFolder, findRole, type RoleSearchContext } from './find.js'
import type { Role, SharedParts } from './types.js'

/** The files of a role to load instead of `main`. */
export interface RoleFiles {
  readonly tasks_from?: string
  readonly vars_from?: string
  readonly defaults_from?: string
  readonly handlers_from?: string
}

/** Finds a role by name and loads its `defaults`, `vars` and `meta`. These are cached across uses of the role. */
export function readRole(
  name: string,
  span: Span,
  context: RoleSearchContext,
  reader: Reader,
  from: RoleFiles = {},
): Role | undefined {
  const found = findRole(name, span, context, reader)
  if (!found) return undefined
  reader.usedRoles.add(found)
  const path = (isShipped(span.file.path, reader) && originalWith(from.tasks_from, found, reader)) || found
  if (!isShipped(path, reader)) reader.python.ansible.addFolder(path, 'role')
  const key = JSON.stringify([path, from.vars_from, from.defaults_from])
  const parts = reader.roles.get(key) ?? readShared(key, path, span, reader, from)
  const variant = JSON.stringify([name, found, from.tasks_from, from.handlers_from])
  const known = parts.variants.get(variant)
  if (known) return known
  const { specs, defaults, variants, ...shared } = parts
  const ownName = name.includes('/') ? basename(name) : name
  const spec = specs && specFor(specs, from.tasks_from, isShipped(path, reader))
  const file = (folder: Folder) => roleFile(path, folder, from[`${folder}_from`], span, reader)
  // A task file of the original runs with the values of the copy.
  const copy = path === found ? undefined : readRole(name, span, context, reader)
  const role = {
    ...shared,
    ...(copy && { vars: { ...shared.vars, vars: new Map([...shared.vars.vars, ...copy.vars.vars]) } }),
    name: ownName,
    path,
    defaults: spec ? { ...defaults, types: spec.types } : defaults,
    spec,
    tasks: aliasTaskFile(path, ownName, from.tasks_from, reader) ?? file('tasks'),
    handlers: file('handlers'),
  }
  // A missing file must be reported at each use.
  const isMissing = (folder: 'tasks' | 'handlers') => from[`${folder}_from`] !== undefined && !role[folder]
  if (!isMissing('tasks') && !isMissing('handlers')) variants.set(variant, role)
  return role
}

/** Returns the shipped role that `path` replaces, if only that has the task file. A copy from an earlier release lacks new ones. */
function originalWith(taskFile: string | undefined, path: string, reader: Reader): string | undefined {
  if (taskFile === undefined || isShipped(path, reader)) return undefined
  const shipped = dirname(aliasFolder(reader))
  const name = replacedRole(path, shipped, reader.files)
  const has = (role: string) => findRoleFile(role, 'tasks', taskFile, reader) !== undefined
  return name !== undefined && !has(path) && has(resolve(shipped, name)) ? resolve(shipped, name) : undefined
}

/** The allowed keys of a role's meta file. `galaxy_info` is for Ansible Galaxy, `collections` for finding Python modules. */
export const metaFields = [
  'dependencies',
  'former_names',
  'allow_duplicates',
  'argument_specs',
  'galaxy_info',
  'collections',
]

function readShared(key: string, path: string, span: Span, outer: Reader, from: RoleFiles): SharedParts {
  let isClean = true
  const report: Report = (diagnostic) => {
    isClean = false
    outer.report(diagnostic)
  }
  const reader = { ...outer, report }
  const dialect = detectRoleLanguage(path, reader, span.file) ? dialects.jinja : dialects.javascript
  const meta = metaOf(path, reader)
  if (meta) checkFields(meta, metaFields, "a role's meta", reader)
  const duplicates = meta && nodeOf(meta, 'allow_duplicates')
  const added = meta ? [] : addedDefaults(path, reader)
  const aliasMeta = added.length > 0 ? metaOf(aliasFolder(reader), reader) : meta
  const parts = {
    dialect,
    variants: new Map<string, Role>(),
    collections: meta ? collectionsOf(meta, reader) : [],
    specs: readArgumentSpecs(path, meta, reader),
    defaults: {
      ...layerOf([...added, ...variableFiles(path, 'defaults', from, span, reader)], 'role-defaults', reader),
      aliases: aliasMeta && readAliases(aliasMeta, reader),
    },
    vars: layerOf(variableFiles(path, 'vars', from, span, reader), 'role-vars', reader),
    dependencies: expectList(meta && nodeOf(meta, 'dependencies'), "'dependencies'", reader),
    allowDuplicates: (duplicates && asBoolean(duplicates, "'allow_duplicates'", report)) ?? false,
  }
  if (isClean) reader.roles.set(key, parts)
  return parts
}

/** Loads a role's meta file. Drops YAML warnings in `galaxy_info`, such as 2.10 parsed as 2.1, since runs never use it. */
function metaOf(path: string, reader: Reader): MappingNode | undefined {
  const yamlWarnings: Diagnostic[] = []
  const report: Report = (problem) =>
    problem.code === 'yaml-trap' ? void yamlWarnings.push(problem) : reader.report(problem)
  const meta = mainMapping(path, 'meta', { ...reader, report })
  const info = meta && nodeOf(meta, 'galaxy_info')?.span
  for (const trap of yamlWarnings) if (!info || !trap.span || !isWithin(trap.span, info)) reader.report(trap)
  return meta
}

/** Parses `former_names` into a map from either name of a renamed variable to the pair `[current, former]`. */
function readAliases(meta: MappingNode, reader: Reader): Layer['aliases'] {
  const node = nodeOf(meta, 'former_names')
  if (!node) return undefined
  const aliases = new Map<string, readonly [string, string]>()
  for (const { key, value } of asMapping(node, "'former_names'", reader.report)?.entries ?? []) {
    const former = expectText(value, `the former name of '${key}'`, reader)
    if (former === undefined) continue
    reader.formerNames.set(key, former)
    aliases.set(key, [key, former]).set(former, [key, former])
  }
  return aliases
}

const isWithin = (inner: Span, outer: Span): boolean => inner.start >= outer.start && inner.end <= outer.end

/** Returns the alias task file for a former name of a shipped role or of one of its task files. */
function aliasTaskFile(path: string, role: string, wanted = 'main', reader: Reader): string | undefined {
  const aliases = aliasFolder(reader)
  const file = resolve(aliases, 'tasks', role, `${wanted.replace(/\.yaml$/, '')}.yaml`)
  const aliasApplies = basename(path) !== role || dirname(path) === dirname(aliases)
  return aliasApplies && reader.files.isFile(file) ? file : undefined
}

/** Returns extra defaults files for an old copy of a shipped role. It has no meta file, so its dependencies are not loaded. */
function addedDefaults(path: string, reader: Reader): string[] {
  const own = resolve(aliasFolder(reader), 'copies', `${basename(path)}.yaml`)
  return reader.files.isFile(own) ? [resolve(aliasFolder(reader), 'defaults/main.yaml'), own] : []
}

type Folder = 'tasks' | 'vars' | 'defaults' | 'handlers'

const findRoleFile = (
  rolePath: string,
  folder: Folder,
  name: string,
  { files }: Reader,
): string | undefined =>
  ['', '.yaml', '.yml', '.json']
    .map((end) => resolve(rolePath, folder, `${name}${end}`))
    .find((path) => files.isFile(path))

/** Resolves the `wanted` file and reports an error if it is missing. Defaults to the optional `main` file. */
function roleFile(
  rolePath: string,
  folder: Folder,
  wanted: string | undefined,
  span: Span,
  reader: Reader,
): string | undefined {
  if (wanted === undefined) return mainFile(rolePath, folder, reader)
  const found = findRoleFile(rolePath, folder, wanted, reader)
  if (found) return found
  const known = (reader.files.list(resolve(rolePath, folder)) ?? []).map((entry) =>
    entry.name.replace(/\.\w+$/, ''),
  )
  const guess = didYouMean(wanted, known)
  reader.report({
    code: 'missing-file',
    message: `no file '${wanted}' in ${resolve(rolePath, folder)}`,
    span,
    hint: guess && `did you mean '${guess}'?`,
  })
  return undefined
}

/** Finds `<folder>/main.yaml`, `main.yml` or `main.json`. */
function mainFile(rolePath: string, folder: string, reader: Reader): string | undefined {
  return ['main.yaml', 'main.yml', 'main.json']
    .map((name) => resolve(rolePath, folder, name))
    .find((candidate) => reader.files.isFile(candidate))
}

function mainMapping(rolePath: string, folder: string, reader: Reader): MappingNode | undefined {
  return mappingIn(mainFile(rolePath, folder, reader), reader)
}

function mappingIn(path: string | undefined, reader: Reader): MappingNode | undefined {
  const file = path && reader.files.read(path)
  const node = file && parseYaml(file, reader.report)
  return node ? asMapping(node, basename(path!), reader.report) : undefined
}

/** Returns a role's variable files. As in Ansible, a `main/` directory wins over a file and is read in name order. */
function variableFiles(
  rolePath: string,
  folder: 'defaults' | 'vars',
  from: RoleFiles,
  span: Span,
  reader: Reader,
): string[] {
  const wanted = from[`${folder}_from`]
  const dir = resolve(rolePath, folder, wanted ?? 'main')
  if (reader.files.isDirectory(dir)) return filesBelow(dir, reader.files)
  return [roleFile(rolePath, folder, wanted, span, reader)].filter((path) => path !== undefined)
}

/** Merges variable files into one layer. Later files win. */
function layerOf(paths: readonly string[], layer: 'role-defaults' | 'role-vars', reader: Reader): Layer {
  const vars = new Map<string, Variable>()
  for (const path of paths) {
    for (const [name, value] of loadVariables(path, layer, reader.files, reader.report) ?? [])
      vars.set(name, value)
  }
  return { name: layer, vars }
}
