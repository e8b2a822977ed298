import type { MappingNode, Node } from '../../../syntax/node.js'
import { asMapping, isNull } from '../../../syntax/read.js'
import type { Reader } from '../context.js'
import { argumentWords } from '../free-form.js'

/** Converts the key=value form, as in `include_role: name=web tasks_from=x`, into a mapping. */
export function toMappingForm(value: Node): Node {
  const words = value.kind === 'scalar' && typeof value.value === 'string' ? argumentWords(value) : undefined
  return words ? { kind: 'mapping', entries: words, span: value.span } : value
}

/** Merges the `args` keyword into the arguments of an include. The include's own arguments win. */
export function withArgs(value: Node, args: Node | undefined, { report }: Reader): Node {
  const extra = args && !isNull(args) && asMapping(args, "'args'", report)
  if (!extra) return value
  const file = isNull(value) ? [] : [{ key: 'file', keySpan: extra.span, value }]
  const inlineEntries = value.kind === 'mapping' ? value.entries : file
  return { ...extra, entries: [...inlineEntries, ...extra.entries] }
}

/** Renames the `role` argument to `name`, for which it is an alias. */
export const withRoleAsName = (mapping: MappingNode): MappingNode => ({
  ...mapping,
  entries: mapping.entries.map((entry) => (entry.key === 'role' ? { ...entry, key: 'name' } : entry)),
})
