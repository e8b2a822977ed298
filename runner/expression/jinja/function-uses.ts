import type { PluginKind } from '../plugins.js'
import { ansibleDelimiters, JinjaSyntaxError } from './parse/delimiters.js'
import type { Expression } from './parse/nodes.js'
import { parseExpression, parseTemplate } from './parse/template-parser.js'

export interface FunctionUse {
  readonly kind: PluginKind
  readonly name: string
  /** The offset in the source text. */
  readonly at: number
}

/** Filters that call another function, with that function's kind and the index of the argument that names it. */
const callers: ReadonlyMap<string, readonly [PluginKind, number]> = new Map([
  ['map', ['filter', 0]],
  ['select', ['test', 0]],
  ['reject', ['test', 0]],
  ['selectattr', ['test', 1]],
  ['rejectattr', ['test', 1]],
])

/** Returns every filter, test and lookup that a text references in any branch. Returns [] on a syntax error. */
export function functionUses(text: string, isExpression: boolean): FunctionUse[] {
  try {
    return usesIn((isExpression ? parseExpression : parseTemplate)(text, ansibleDelimiters))
  } catch (error) {
    if (error instanceof JinjaSyntaxError || error instanceof RangeError) return []
    throw error
  }
}

function usesIn(tree: unknown): FunctionUse[] {
  if (typeof tree !== 'object' || tree === null) return []
  return [...directUses(tree as Expression), ...Object.values(tree).flatMap(usesIn)]
}

function directUses(node: Expression): FunctionUse[] {
  const usesFromArgument = (kind: PluginKind, argument: Expression | undefined): FunctionUse[] =>
    argument?.kind === 'constant' && typeof argument.value === 'string'
      ? [{ kind, name: argument.value, at: argument.at }]
      : []
  if (node.kind === 'call' && node.callee.kind === 'name' && /^(?:lookup|query|q)$/.test(node.callee.name))
    return usesFromArgument('lookup', node.args.positional[0])
  if (node.kind !== 'filter' && node.kind !== 'test') return []
  const caller = node.kind === 'filter' ? callers.get(node.name) : undefined
  return [
    { kind: node.kind, name: node.name, at: node.at },
    ...(caller ? usesFromArgument(caller[0], node.args.positional[caller[1]]) : []),
  ]
}
