import { basename, resolve } from 'node:path'
import { type Diagnostic, didYouMean, type Report } from '../../../errors.js'
import { filesBelow } from '../../../inventory/vars-files.js'
import { versionKey } from '../../../library/copies.js'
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
import { findRole, type RoleSearchContext } from './find.js'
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
  const path = findRole(name, span, context, reader)
  if (!path) return undefined
  reader.usedRoles.add(path)
  if (!isShipped(path, reader)) reader.python.ansible.addFolder(path, 'role')
  const key = JSON.stringify([path, from.vars_from, from.defaults_from])
  const parts = reader.roles.get(key) ?? readShared(key, path, span, reader, from)
  const variant = JSON.stringify([name, from.tasks_from, from.handlers_from])
  const known = parts.variants.get(variant)
  if (known) return known
  const { specs, defaults, variants, ...shared } = parts
  const spec = specs && specFor(specs, from.tasks_from, isShipped(path, reader))
  const file = (folder: Folder) => roleFile(path, folder, from[`${folder}_from`], span, reader)
  const role = {
    ...shared,
    name: name.includes('/') ? basename(name) : name,
    path,
    defaults: spec ? { ...defaults, types: spec.types } : defaults,
    spec,
    tasks: file('tasks'),
    handlers: file('handlers'),
  }
  // A missing file must be reported at each use.
  const isMissing = (folder: 'tasks' | 'handlers') => from[`${folder}_from`] !== undefined && !role[folder]
  if (!isMissing('tasks') && !isMissing('handlers')) variants.set(variant, role)
  return role
}

/** The allowed keys of a role's meta file. `galaxy_info` is for Ansible Galaxy, `collections` for finding Python modules. */
export const metaFields = [
  'dependencies',
  versionKey,
  'checks',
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
  for (const node of expectList(meta && nodeOf(meta, 'checks'), "'checks'", reader)) {
    const check = expectText(node, 'the name of a check', reader)
    if (check !== undefined) reader.checks.set(check, node.span)
  }
  const parts = {
    dialect,
    variants: new Map<string, Role>(),
    collections: meta ? collectionsOf(meta, reader) : [],
    specs: readArgumentSpecs(path, meta, reader),
    defaults: layerOf(variableFiles(path, 'defaults', from, span, reader), 'role-defaults', reader),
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

const isWithin = (inner: Span, outer: Span): boolean => inner.start >= outer.start && inner.end <= outer.end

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
