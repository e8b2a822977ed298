import { moduleNames } from '../../modules/library.js'
import type { MappingEntry, Node } from '../../syntax/node.js'
import { asMapping } from '../../syntax/read.js'
import { dialectOf } from '../dialect.js'
import type { ModuleDefaults } from '../plays.js'
import { argumentNames } from './action-arguments.js'
import { lookUpModule } from './action-names.js'
import type { Reader } from './context.js'

const isGroup = ({ key }: MappingEntry): boolean => key.startsWith('group/')

/** Merges `module_defaults` over the inherited defaults. The defaults of a module override those of its group. */
export function readModuleDefaults(node: Node, outer: ModuleDefaults, reader: Reader): ModuleDefaults {
  const defaults = new Map(outer)
  const entries = asMapping(node, "'module_defaults'", reader.report)?.entries ?? []
  for (const entry of [...entries.filter(isGroup), ...entries.filter((each) => !isGroup(each))]) {
    const args = asMapping(entry.value, `the defaults of '${entry.key}'`, reader.report)?.entries ?? []
    for (const [name, moduleDefaults] of (isGroup(entry) ? defaultsForGroup : defaultsForModule)(
      entry,
      args,
      reader,
    )) {
      const others = (defaults.get(name) ?? []).filter(
        (old) => !isReplaced(old, entry, outer) && !moduleDefaults.some(({ key }) => key === old.key),
      )
      defaults.set(name, [...moduleDefaults, ...others])
    }
  }
  return defaults
}

/** Whether an entry replaces an inherited default: that of a group replaces the group's, and that of a module the module's. */
function isReplaced(old: MappingEntry, entry: MappingEntry, outer: ModuleDefaults): boolean {
  if (![old, entry].every(({ keySpan }) => dialectOf(keySpan).replacesModuleDefaults)) return false
  const owners = [...outer].filter(([, args]) => args.includes(old))
  return owners.length > 0 && owners.some(([name]) => name.startsWith('group/')) === isGroup(entry)
}

type Arguments = readonly MappingEntry[]

function defaultsForModule(
  { key, keySpan }: MappingEntry,
  args: Arguments,
  reader: Reader,
): [string, Arguments][] {
  const name = lookUpModule(key, reader.library)?.module.name ?? reader.python.modules.nameOf(key)
  if (!name) reader.report({ code: 'unknown-module', message: `'${key}' is not a module`, span: keySpan })
  return name ? [[name, args]] : []
}

/** Expands a group such as `group/community.postgresql.postgresql` to the native modules prefixed with its last word. */
function defaultsForGroup(
  { key, keySpan }: MappingEntry,
  args: Arguments,
  reader: Reader,
): [string, Arguments][] {
  const prefix = key.replace(/^.*[./]/, '')
  const members = moduleNames(reader.library)
    .filter((name) => name === prefix || name.startsWith(`${prefix}_`))
    .map((name) => ({ name, known: argumentNames(lookUpModule(name, reader.library)!) }))
  if (members.length === 0 && !reader.python.modules.hasGroup(key.slice('group/'.length)))
    reader.report({
      code: 'unknown-module',
      message: `'${key}' is not a group of tsplay's own modules, nor of an installed collection`,
      span: keySpan,
      hint: 'set the defaults for each module',
    })
  // An argument that no member accepts is passed to all of them, so that it is not silently ignored.
  const isUnknownToAll = (name: string): boolean => !members.some(({ known }) => known?.has(name))
  const memberDefaults = members.map(({ name, known }): [string, Arguments] => [
    name,
    args.filter((arg) => known?.has(arg.key) || isUnknownToAll(arg.key)),
  ])
  // Keep the group entry too, because Python modules declare their own groups.
  return [...memberDefaults, [`group/${prefix}`, args]]
}
