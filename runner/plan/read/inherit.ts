import type { Diagnostic } from '../../errors.js'
import type { MappingNode, Node } from '../../syntax/node.js'
import { dialectOf } from '../dialect.js'
import type { Keywords } from '../plays.js'
import { type ParseContext, type Reader, readNames, readValue, type StaticContext } from './context.js'
import { inheritable } from './keywords.js'
import { readWhen } from './missing.js'
import { readModuleDefaults } from './module-defaults.js'
import { staticText } from './static-text.js'
import { expectText, isTemplate } from './structure.js'

export const noKeywords: Keywords = {
  environment: [],
  when: [],
  tags: [],
  notify: [],
  module_defaults: new Map(),
}

/** Keywords for which a child's value replaces the inherited one. */
export const overridableKeywords = [...inheritable, 'delegate_to', 'delegate_facts'] as const

const overridableSet: ReadonlySet<string> = new Set(overridableKeywords)
const isOverridable = (key: string): key is (typeof overridableKeywords)[number] => overridableSet.has(key)

/**
 * Combines the keywords of a play, block, role or task with the inherited ones.
 * @param staticVars the variables that templates in tags can use
 */
export function inheritKeywords(
  mapping: MappingNode,
  outer: Keywords,
  reader: Reader,
  staticVars?: StaticContext,
): Keywords {
  const overrides: { -readonly [K in keyof Keywords]?: Keywords[K] } = {}
  for (const { key, value } of mapping.entries) {
    if (isOverridable(key)) overrides[key] = readValue(value, reader)
    else if (key === 'environment') overrides.environment = [...outer.environment, readValue(value, reader)]
    else if (key === 'when') overrides.when = [...outer.when, ...readWhen(value, mapping, reader)]
    else if (key === 'notify') overrides.notify = readNames(value, reader)
    else if (key === 'tags')
      overrides.tags = [...new Set([...outer.tags, ...readTags(value, reader, staticVars)])]
    else if (key === 'module_defaults')
      overrides.module_defaults = readModuleDefaults(
        value,
        overrides.module_defaults ?? outer.module_defaults,
        reader,
      )
  }
  // Most tasks set no keywords, so they share the inherited object.
  return Object.keys(overrides).length > 0 ? { ...outer, ...overrides } : outer
}

/** Parses tags from a list or a comma-separated string. */
function readTags(node: Node, reader: Reader, staticVars: StaticContext | undefined): string[] {
  const nodes = node.kind === 'sequence' ? node.items : [node]
  return nodes.flatMap((item) => {
    const text =
      (staticVars && isTemplate(item)
        ? tagOf(item, staticVars, reader)
        : expectText(item, 'a tag', reader)) ?? ''
    return text
      .split(',')
      .map((tag) => tag.trim())
      .filter(Boolean)
  })
}

/** Evaluates a templated tag in a Jinja file. A tag that cannot be evaluated before the run is dropped with a warning. */
function tagOf(node: Node, staticVars: StaticContext, reader: Reader): string | undefined {
  if (!dialectOf(node.span).allowsComputedTags) return expectText(node, 'a tag', reader)
  const problems: Diagnostic[] = []
  const tag = staticText(node, 'a tag', staticVars, {
    ...reader,
    report: (problem) => problems.push(problem),
  })
  for (const { hint: _, ...problem } of problems.slice(0, 1))
    reader.report({ ...problem, severity: 'warning', hint: 'this tag is ignored' })
  return tag
}

/** Returns the context for the children of a block, import or role. */
export function extendContext(context: ParseContext, changes: Partial<ParseContext>): ParseContext {
  return { ...context, ...changes }
}
