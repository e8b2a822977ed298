import { type Compiled, constant, EvaluationError } from '../../expression/compiled.js'
import type { Inventory } from '../../inventory/inventory.js'
import type { MappingNode, Node } from '../../syntax/node.js'
import type { Layer } from '../../vars/layers.js'
import { createScope } from '../../vars/scope.js'
import { dialectOf } from '../dialect.js'
import { type Reader, readConditions, readValue } from './context.js'
import { staticScopes } from './static-scope.js'
import { nodeOf } from './structure.js'

/**
 * Evaluates `possible_values` of a playbook's header: for each variable, the values that it can have in this run.
 * @param inventory undefined if earlier plays may change it: `groups` and `hostvars` are then empty
 * @param parameters the `vars` of the imports that lead to the playbook
 */
export function readPossibleValues(
  declared: ReadonlyMap<string, Node>,
  inventory: Inventory | undefined,
  parameters: readonly Layer[],
  reader: Reader,
): Reader['possibleValues'] {
  const calls = { functions: reader.library.functions }
  const noHosts = new Map(['groups', 'hostvars'].map((name) => [name, () => ({})]))
  const given = [...parameters, reader.extraVars]
  const evaluate = (node: Node): unknown => {
    const list = readValue(node, reader)
    try {
      if (inventory) return list.evaluate(staticScopes(inventory, given, calls)('localhost'))
    } catch (error) {
      // A variable of the inventory may need facts.
      if (!(error instanceof EvaluationError)) throw error
    }
    return list.evaluate(createScope(given, noHosts, calls))
  }
  const found = new Map<string, readonly unknown[]>()
  for (const [name, node] of declared) {
    const fail = (problem: string): void =>
      reader.report({
        code: 'structure',
        message: `the possible values of '${name}' ${problem}`,
        span: node.span,
      })
    try {
      const values = evaluate(node)
      if (Array.isArray(values) && values.length > 0) found.set(name, values)
      else fail('must be a list with at least one item')
    } catch (error) {
      if (!(error instanceof EvaluationError)) throw error
      fail(`must be known before the run, and ${error.message}`)
    }
  }
  return new Map([...found, ...(reader.possibleValues ?? [])])
}

/** Returns one layer for each combination of the possible values of these variables. */
export function combinations(names: Iterable<string>, { possibleValues }: Reader): Layer[] {
  const origin = { layer: 'include-params' } as const
  let layers: Layer[] = [{ name: origin.layer, vars: new Map() }]
  for (const name of names) {
    const values = possibleValues?.get(name)
    if (!values) continue
    layers = layers.flatMap((layer) =>
      values.map((value) => ({
        ...layer,
        vars: new Map(layer.vars).set(name, { value: constant(value), origin }),
      })),
    )
  }
  return layers
}

/** Returns the value of an entry's `when` if the possible values decide it, and otherwise undefined. */
function staticConditionValue(mapping: MappingNode, reader: Reader): boolean | undefined {
  const when = reader.possibleValues && nodeOf(mapping, 'when')
  if (!when || dialectOf(when.span).hasJinjaSyntax) return undefined
  const values = (when.kind === 'sequence' ? when.items : [when]).map((each) => conditionValue(each, reader))
  return values.includes(false) ? false : values.includes(undefined) ? undefined : true
}

/** Returns an entry without its `when` if that is always true, and undefined if it is never true. */
export function decided(mapping: MappingNode, reader: Reader): MappingNode | undefined {
  const value = staticConditionValue(mapping, reader)
  if (value === undefined) return mapping
  return value ? { ...mapping, entries: mapping.entries.filter(({ key }) => key !== 'when') } : undefined
}

function conditionValue(node: Node, reader: Reader): boolean | undefined {
  // The names of a condition lack those that it reads through `vars`.
  const isPlain = node.kind === 'scalar' && !/\bvars\b/.test(String(node.value))
  const [condition] = isPlain ? readConditions(node, reader) : []
  const names = [...(condition?.names ?? [])]
  if (names.length === 0 || !names.every((name) => reader.possibleValues!.has(name))) return undefined
  const results = new Set(combinations(names, reader).map((layer) => resultWith(condition!, layer)))
  return results.size === 1 ? [...results][0] : undefined
}

function resultWith(condition: Compiled, layer: Layer): boolean | undefined {
  try {
    const value = condition.evaluate(createScope([layer], new Map()))
    return typeof value === 'boolean' ? value : undefined
  } catch (error) {
    // The error is reported at run time, together with the host.
    if (!(error instanceof EvaluationError)) throw error
    return undefined
  }
}
