import { type AnyNode, type CallExpression, parseExpressionAt } from 'acorn'
import { children } from '../../runner/expression/javascript/bindings.js'

export interface Context {
  /** The role of each function, by name. */
  readonly functions: ReadonlyMap<string, string>
  isDeclared(name: string): boolean
}

export const descendants = (node: AnyNode): AnyNode[] => [node, ...children(node).flatMap(descendants)]

export const parse = (source: string): AnyNode => parseExpressionAt(source, 0, { ecmaVersion: 'latest' })

/** Translates an expression to TypeScript. It stays as it is, except where it reads variables or fields indirectly. */
export function translate(source: string, context: Context): string {
  const code = source.includes('[') ? withLookups(source) : source
  return withRecord(code.includes('hostvars') ? withHostVars(code, context) : code, context)
}

/** Gives `table[key]` the type of the table's values. The compiler would take it for `any`. */
function withLookups(source: string): string {
  const isScope = (node: AnyNode): boolean =>
    node.type === 'Identifier'
      ? ['vars', 'hostvars', 'facts'].includes(node.name)
      : node.type === 'MemberExpression' && node.computed && isScope(node.object)
  return descendants(parse(source))
    .flatMap((node) =>
      node.type === 'MemberExpression' && node.computed && node.property.type !== 'Literal' && !isScope(node)
        ? [[node.object.start, '$table('] as const, [node.object.end, ')'] as const]
        : [],
    )
    .sort(([a], [b]) => b - a)
    .reduce((code, [at, text]) => code.slice(0, at) + text + code.slice(at), source)
}

/** Spells out `vars[kube_distribution + '_NAME']`. Before `??`, a distribution may lack the variable. */
function withRecord(source: string, { isDeclared }: Context): string {
  return source.replace(/\bvars\[kube_distribution \+ '(\w+)'\](?=( \?\?)?)/g, (_, suffix, hasFallback) => {
    const names = [`k3s${suffix}`, `kubeadm${suffix}`]
    return `[${hasFallback && names.some(isDeclared) ? names.filter(isDeclared) : names}][0]`
  })
}

/**
 * Gives a function the `hostvars` of its own role, and checks each name in the type of that parameter.
 * An assignment alone would accept an optional name that does not exist. If the type names none, it gets the caller's.
 */
function withHostVars(source: string, { functions }: Context): string {
  const edits = descendants(parse(source)).flatMap((call) => {
    if (call.type !== 'CallExpression' || call.callee.type !== 'Identifier') return []
    const { name } = call.callee
    const role = functions.get(name)
    return (role ? hostVarsIn(call) : []).map(({ node, path, key }) => ({
      node,
      text: `${key}$${role}.$hostvars<$Names<Parameters<typeof ${name}>${path}>, typeof hostvars>()`,
    }))
  })
  return edits
    .sort((a, b) => b.node.start - a.node.start)
    .reduce((code, { node, text }) => code.slice(0, node.start) + text + code.slice(node.end), source)
}

/** Finds `hostvars` in the arguments. `path` leads from the types of the parameters to that of one host's variables. */
function hostVarsIn(call: CallExpression): { node: AnyNode; path: string; key: string }[] {
  const isHostVars = (node: AnyNode) => node.type === 'Identifier' && node.name === 'hostvars'
  return call.arguments.flatMap((node, index): ReturnType<typeof hostVarsIn> => {
    if (isHostVars(node)) return [{ node, path: `[${index}][string]`, key: '' }]
    if (node.type === 'MemberExpression' && isHostVars(node.object))
      return [{ node: node.object, path: `[${index}]`, key: '' }]
    return (node.type === 'ObjectExpression' ? node.properties : [])
      .filter((each) => each.type === 'Property' && each.shorthand && isHostVars(each.value))
      .map((each) => ({ node: each, path: `[${index}]['hostvars'][string]`, key: 'hostvars: ' }))
  })
}
