import type { AnyNode, Node } from 'acorn'
import { bindingsOf, boundNames, children } from './bindings.js'

/** A forbidden construct, with its offsets in the parsed text. */
interface Finding {
  readonly message: string
  readonly hint?: string | undefined
  readonly start: number
  readonly end: number
}

/** The result of analysing JavaScript source. */
export interface Analysis {
  /** The free names, each with the node of its first use. */
  readonly free: ReadonlyMap<string, Node>
  readonly findings: readonly Finding[]
}

/** Options for analysing generated code. */
export interface WalkOptions {
  /** Returns true for assignments that the code generator emitted. */
  readonly isOwnAssignment?: (node: AnyNode) => boolean
  /** Names that may not be declared. */
  readonly reserved?: ReadonlySet<string>
}

interface Walk {
  readonly free: Map<string, Node>
  readonly findings: Finding[]
  readonly options: WalkOptions
}

type BoundNames = ReadonlySet<string>

/** Finds the free names and the forbidden constructs in a syntax tree. */
export function analyse(root: AnyNode, options: WalkOptions = {}): Analysis {
  const walk: Walk = { free: new Map(), findings: [], options }
  try {
    visit(root, new Set(), walk)
  } catch (error) {
    // The recursive walk can overflow the stack on input that the parser still accepts.
    if (!(error instanceof RangeError)) throw error
    report(walk, root, 'this is nested too deeply')
  }
  return walk
}

function visit(node: AnyNode, outer: BoundNames, walk: Walk): void {
  reportForbidden(node, walk)
  const names = bindingsOf(node)
  for (const name of names)
    if (walk.options.reserved?.has(name)) report(walk, node, `${name} is reserved for templates`)
  const bound = names.length > 0 ? new Set([...outer, ...names]) : outer
  if (node.type === 'Identifier') {
    if (!bound.has(node.name) && !walk.free.has(node.name)) walk.free.set(node.name, node)
    return
  }
  checkAssignment(node, bound, walk)
  for (const child of references(node)) visit(child, bound, walk)
}

/** Returns the child nodes that are evaluated. Member names, keys and labels are not references. */
function references(node: AnyNode): AnyNode[] {
  switch (node.type) {
    case 'MemberExpression':
      return node.computed ? [node.object, node.property] : [node.object]
    case 'Property':
    case 'PropertyDefinition':
    case 'MethodDefinition':
      return [...(node.computed ? [node.key] : []), ...(node.value ? [node.value] : [])] as AnyNode[]
    case 'LabeledStatement':
      return [node.body]
    case 'BreakStatement':
    case 'ContinueStatement':
    case 'MetaProperty':
      return []
    default:
      return children(node)
  }
}

const forbiddenNodeMessages: Readonly<Record<string, string>> = {
  AwaitExpression: 'await cannot be used here',
  ForAwaitStatement: 'await cannot be used here',
  ImportExpression: 'import() cannot be used here',
  ThisExpression: 'this cannot be used here',
  MetaProperty: 'new.target and import.meta cannot be used here',
  Super: 'super cannot be used here',
  DebuggerStatement: 'debugger cannot be used here',
  ImportDeclaration: 'import cannot be used here',
  ExportNamedDeclaration: 'export cannot be used here',
  ExportDefaultDeclaration: 'export cannot be used here',
  ExportAllDeclaration: 'export cannot be used here',
}

function reportForbidden(node: AnyNode, walk: Walk): void {
  const message = forbiddenNodeMessages[node.type]
  if (message) report(walk, node, message)
  if ('async' in node && node.async) report(walk, node, 'async functions cannot be used here')
}

/** Variables are read-only, so the target of an assignment must be declared in the same source text. */
function checkAssignment(node: AnyNode, bound: BoundNames, walk: Walk): void {
  const target = unwrap(assignmentTarget(node))
  if (!target || walk.options.isOwnAssignment?.(node)) return
  const names = target.type === 'MemberExpression' ? rootName(target) : boundNames(target as never)
  for (const name of names)
    if (!bound.has(name)) {
      const comparison = node.type === 'AssignmentExpression' && node.operator === '='
      report(walk, node, `${name} cannot be assigned`, comparison ? 'to compare, write ===' : undefined)
    }
}

function assignmentTarget(node: AnyNode): AnyNode | undefined {
  if (node.type === 'AssignmentExpression') return node.left
  if (node.type === 'UpdateExpression') return node.argument
  if (node.type === 'UnaryExpression' && node.operator === 'delete') return node.argument
  const loop = node.type === 'ForInStatement' || node.type === 'ForOfStatement'
  return loop && node.left.type !== 'VariableDeclaration' ? node.left : undefined
}

function unwrap(node: AnyNode | undefined): AnyNode | undefined {
  return node?.type === 'ParenthesizedExpression' ? unwrap(node.expression) : node
}

function rootName(outer: AnyNode): string[] {
  const node = unwrap(outer)!
  if (node.type === 'Identifier') return [node.name]
  return node.type === 'MemberExpression' ? rootName(node.object as AnyNode) : []
}

function report(walk: Walk, node: Node, message: string, hint?: string): void {
  walk.findings.push({ message, hint, start: node.start, end: node.end })
}
