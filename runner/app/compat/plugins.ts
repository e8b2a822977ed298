import { type FunctionUse, functionUses } from '../../expression/jinja/function-uses.js'
import { hasLookup } from '../../expression/jinja/lookups.js'
import { hasFunction, shortName } from '../../expression/jinja/run/call.js'
import { isJinja } from '../../expression/language.js'
import { locator } from '../../expression/locate.js'
import type { JinjaPlugins } from '../../expression/plugins.js'
import { conditionKeys } from '../../playbook/read/language/signs.js'
import { isVariableFile, type SourceFile, type Span } from '../../source.js'
import type { Node } from '../../syntax/node.js'
import { parseYaml } from '../../syntax/yaml.js'

export type LocatedUse = Omit<FunctionUse, 'at'> & { readonly span: Span }

/** Finds uses of filters, tests and lookups that tsplay does not implement, or that the project overrides. */
export function foreignFunctions(files: Iterable<SourceFile>, plugins: JinjaPlugins): LocatedUse[] {
  return [...files]
    .flatMap(usesOfFile)
    .filter(
      ({ kind, name }) =>
        plugins.isOwn(kind, name) ||
        !(kind === 'lookup' ? hasLookup(shortName(name)) : hasFunction(kind, name)),
    )
}

function usesOfFile(file: SourceFile): LocatedUse[] {
  const { path, text } = file
  if (path.endsWith('.j2') || (isJinja(file) && path.includes('/templates/')))
    return usesOfText(text, { file, start: 0, end: text.length }, false)
  const root = isJinja(file) || isVariableFile(file) ? parseYaml(file, () => undefined) : undefined
  return root ? usesOfNode(root, false) : []
}

function usesOfNode(node: Node, isCondition: boolean): LocatedUse[] {
  if (node.kind === 'sequence') return node.items.flatMap((item) => usesOfNode(item, isCondition))
  if (node.kind === 'scalar') {
    if (typeof node.value !== 'string' || node.mark) return []
    const isTemplate = /\{[{%]/.test(node.value)
    return isTemplate || isCondition ? usesOfText(node.value, node.span, !isTemplate) : []
  }
  const isTask = isJinja(node.span.file) && !isVariableFile(node.span.file)
  return node.entries.flatMap(({ key, value }) => usesOfNode(value, isTask && conditionKeys.has(key)))
}

function usesOfText(text: string, span: Span, isExpression: boolean): LocatedUse[] {
  const locate = locator(text, span)
  return functionUses(text, isExpression).map(({ kind, name, at }) => ({
    kind,
    name,
    span: locate(at, at + name.length),
  }))
}
