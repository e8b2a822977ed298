import { type AnyNode, parse } from 'acorn'

/**
 * Rewrites `{ ...a, b }` as `{ ...null, ...a, b }`, which has the same value. In Node.js 20, each object of the first form gets a hidden
 * class of its own: it takes ten times as long to make, and V8 cannot optimize the functions that read it.
 */
export function stableSpreads(source: string): string {
  const starts: number[] = []
  visit(parse(source, { ecmaVersion: 'latest' }), (node) => {
    if (node.type !== 'ObjectExpression') return
    const [first, second] = node.properties
    if (first?.type === 'SpreadElement' && second) starts.push(first.start)
  })
  starts.sort((a, b) => a - b)
  return [0, ...starts].map((from, index) => source.slice(from, starts[index])).join('...null,')
}

function visit(value: unknown, onNode: (node: AnyNode) => void): void {
  if (typeof value !== 'object' || value === null) return
  if ('type' in value) onNode(value as AnyNode)
  for (const child of Object.values(value)) visit(child, onNode)
}
