import { type Compiled, omit } from '../../expression/index.js'
import type { MappingNode, Node } from '../../syntax/node.js'
import type { Keywords } from '../plays.js'
import { readTags } from '../select/read-tags.js'
import { type ParseContext, type Reader, readValue, type StaticContext } from './context.js'
import { inheritable } from './keywords.js'
import { readWhen } from './missing.js'
import { readModuleDefaults } from './module-defaults.js'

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
  staticVars: StaticContext,
): Keywords {
  const overrides: { -readonly [K in keyof Keywords]?: Keywords[K] } = {}
  let tagGuards: readonly Compiled[] = []
  for (const { key, value } of mapping.entries) {
    // In Ansible, an omitted `delegate_to` does not fall back to that of a block.
    if (key === 'delegate_to') overrides[key] = readValue(value, reader)
    else if (isOverridable(key)) overrides[key] = orInherited(readValue(value, reader), outer[key])
    else if (key === 'environment') overrides.environment = [...outer.environment, readValue(value, reader)]
    else if (key === 'when') overrides.when = [...outer.when, ...readWhen(value, mapping, reader)]
    else if (key === 'notify') overrides.notify = readNotify(value, outer.notify, reader)
    else if (key === 'tags') {
      const { tags, guards } = readTags(value, reader, staticVars)
      overrides.tags = [...new Set([...outer.tags, ...tags])]
      tagGuards = guards
    } else if (key === 'module_defaults')
      overrides.module_defaults = readModuleDefaults(
        value,
        overrides.module_defaults ?? outer.module_defaults,
        reader,
      )
  }
  if (tagGuards.length > 0) overrides.when = [...(overrides.when ?? outer.when), ...tagGuards]
  // Most tasks set no keywords, so they share the inherited object.
  return Object.keys(overrides).length > 0 ? { ...outer, ...overrides } : outer
}

/** Makes a keyword whose value is `omit` fall back to the inherited one. */
export function orInherited(own: Compiled, inherited: Pick<Compiled, 'evaluate'> | undefined): Compiled {
  if (own.constant || !inherited) return own
  const evaluate: Compiled['evaluate'] = (scope) => {
    const value = own.evaluate(scope)
    return value === omit ? inherited.evaluate(scope) : value
  }
  return { ...own, evaluate }
}

function readNotify(node: Node, inherited: readonly Compiled[], reader: Reader): Compiled[] {
  if (node.kind === 'sequence') return node.items.map((item) => readValue(item, reader))
  return [
    orInherited(readValue(node, reader), {
      evaluate: (scope) => inherited.map((each) => each.evaluate(scope)),
    }),
  ]
}

/** Returns the context for the children of a block, import or role. */
export function extendContext(context: ParseContext, changes: Partial<ParseContext>): ParseContext {
  return { ...context, ...changes }
}
