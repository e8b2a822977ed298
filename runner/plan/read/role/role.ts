import { basename, resolve } from 'node:path'
import { type Diagnostic, didYouMean, type Report } from '../../../errors.js'
import { isJinja } from '../../../expression/language.js'
import { filesBelow } from '../../../inventory/vars-files.js'
import type { Span } from '../../../source.js'
import type { MappingNode } from '../../../syntax/node.js'
import { asBoolean, asMapping } from '../../../syntax/read.js'
import { parseYaml } from '../../../syntax/yaml.js'
import type { Layer, Variable } from '../../../vars/layers.js'
import { loadVariables } from '../../../vars/load.js'
import type { Reader } from '../context.js'
import { decideRole } from '../language.js'
import { checkFields, expectList, nodeOf } from '../structure.js'
import { readArgumentSpec } from './argument-spec.js'
import { findRole, type Near } from './find.js'
import type { Role } from './types.js'

/** Which files of a role are taken in place of `main`. */
export interface RoleFiles {
  readonly tasks_from?: string
  readonly vars_from?: string
  readonly defaults_from?: string
  readonly handlers_from?: string
}

/** Finds a role by name and reads its `defaults`, `vars` and `meta`, once however many plays it is in. */
export function readRole(
  name: string,
  span: Span,
  near: Near,
  reader: Reader,
  from: RoleFiles = {},
): Role | undefined {
  const path = findRole(name, span, near, reader)
  if (!path) return undefined
  const key = JSON.stringify([path, from])
  const known = reader.roles.get(key)
  if (known) return known
  decideRole(path, reader.files, isJinja(span.file))
  let isClean = true
  const report: Report = (diagnostic) => {
    isClean = false
    reader.report(diagnostic)
  }
  const role = roleIn(path, name.includes('/') ? basename(name) : name, span, { ...reader, report }, from)
  if (isClean) reader.roles.set(key, role)
  return role
}

/** What a role says of itself; `galaxy_info` and `collections` are for others than who runs it. */
export const metaFields = ['dependencies', 'allow_duplicates', 'argument_specs', 'galaxy_info', 'collections']

function roleIn(path: string, name: string, span: Span, reader: Reader, from: RoleFiles): Role {
  const meta = metaOf(path, reader)
  if (meta) checkFields(meta, metaFields, "a role's meta", reader)
  const duplicates = meta && nodeOf(meta, 'allow_duplicates')
  const file = (folder: Folder): string | undefined =>
    roleFile(path, folder, from[`${folder}_from`], span, reader)
  const spec = readArgumentSpec(path, meta, from.tasks_from, reader)
  const defaults = layerOf(variableFiles(path, 'defaults', from, span, reader), 'role-defaults', reader)
  return {
    name,
    path,
    defaults: spec ? { ...defaults, types: spec.types } : defaults,
    vars: layerOf(variableFiles(path, 'vars', from, span, reader), 'role-vars', reader),
    dependencies: expectList(meta && nodeOf(meta, 'dependencies'), "'dependencies'", reader),
    spec,
    allowDuplicates: (duplicates && asBoolean(duplicates, "'allow_duplicates'", reader.report)) ?? false,
    tasks: file('tasks'),
    handlers: file('handlers'),
  }
}

/** `galaxy_info` is for Ansible Galaxy: that YAML reads `min_ansible_version: 2.10` as 2.1 changes nothing in a run. */
function metaOf(path: string, reader: Reader): MappingNode | undefined {
  const traps: Diagnostic[] = []
  const report: Report = (problem) =>
    problem.code === 'yaml-trap' ? void traps.push(problem) : reader.report(problem)
  const meta = mainMapping(path, 'meta', { ...reader, report })
  const info = meta && nodeOf(meta, 'galaxy_info')?.span
  for (const trap of traps) if (!info || !trap.span || !isWithin(trap.span, info)) reader.report(trap)
  return meta
}

const isWithin = (inner: Span, outer: Span): boolean => inner.start >= outer.start && inner.end <= outer.end

type Folder = 'tasks' | 'vars' | 'defaults' | 'handlers'

/** `main`, or the file that is asked for by name, which must be there. */
function roleFile(
  rolePath: string,
  folder: Folder,
  wanted: string | undefined,
  span: Span,
  reader: Reader,
): string | undefined {
  if (wanted === undefined) return mainFile(rolePath, folder, reader)
  const formerNames = resolve(rolePath, '../tsplay_aliases', folder, basename(rolePath))
  const candidates = [resolve(rolePath, folder), formerNames].flatMap((dir) =>
    ['', '.yaml', '.yml', '.json'].map((end) => resolve(dir, `${wanted}${end}`)),
  )
  const found = candidates.find((candidate) => reader.files.isFile(candidate))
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

/** `<folder>/main.yaml`, `.yml` or `.json`. */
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

/** A folder `main/` stands for the files in it, by name; it wins over a file (Ansible's rule for variables). */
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

/** Of several files, the later wins. */
function layerOf(paths: readonly string[], layer: 'role-defaults' | 'role-vars', reader: Reader): Layer {
  const vars = new Map<string, Variable>()
  for (const path of paths) {
    for (const [name, value] of loadVariables(path, layer, reader.files, reader.report) ?? [])
      vars.set(name, value)
  }
  return { name: layer, vars }
}
