import { type Arguments, allStatements, type Expression, type Statement } from './parse/nodes.js'
import { globalNames } from './run/globals.js'

/** Names that Jinja itself defines, including those inside loops and macros. */
const builtInNames = [...globalNames, 'loop', 'caller', 'varargs', 'kwargs', 'self', 'super']
/** Filters and tests that accept an undefined operand. */
const undefinedTolerant = /(?:^|\.)(?:default|d|mandatory|type_debug|defined|undefined)$/

/** The names and functions that every rendering of a template uses, each with the offset of a use. */
export interface UnconditionalUses {
  readonly names: ReadonlyMap<string, number>
  /** Filters and tests, as `filter NAME` and `test NAME`. */
  readonly functions: ReadonlyMap<string, number>
}

/**
 * Returns the names, filters and tests that a template always needs. Conditional uses are excluded, because Ansible does
 * not require them either: branches, the right side of `and` and `or`, the operand of `default`, and loop bodies.
 */
export function unconditionalUses(tree: readonly Statement[] | Expression): UnconditionalUses {
  const names = new Map<string, number>()
  const functions = new Map<string, number>()
  const bound = new Set(builtInNames)
  const visit = (node: Expression): void => {
    if (node.kind === 'name' && !bound.has(node.name) && !names.has(node.name)) names.set(node.name, node.at)
    if (node.kind === 'filter' || node.kind === 'test') functions.set(`${node.kind} ${node.name}`, node.at)
    for (const part of partsOf(node)) visit(part)
  }
  const walk = (statements: readonly Statement[]): void => {
    for (const statement of statements) {
      const { reads = [], body = [], binds = [] } = partsOfStatement(statement)
      for (const node of reads) visit(node)
      walk(body)
      for (const name of binds) bound.add(name)
    }
  }
  if (!Array.isArray(tree)) visit(tree as Expression)
  // The parent decides which parts of a child template run, and may set their variables.
  else if (!allStatements(tree).some(({ kind }) => kind === 'extends')) walk(tree)
  return { names, functions }
}

interface Parts {
  readonly reads?: readonly Expression[]
  readonly body?: readonly Statement[]
  readonly binds?: readonly string[]
}

/** Returns the parts of a statement that always run, and the names that it binds. */
function partsOfStatement(node: Statement): Parts {
  switch (node.kind) {
    case 'print':
    case 'do':
      return { reads: [node.value] }
    case 'if': {
      // The remaining conditions are evaluated only if the first is false.
      const test = node.branches[0]?.test
      return test ? { reads: [test] } : {}
    }
    case 'for':
      return { reads: [node.items] }
    case 'set':
      return { reads: [node.value], binds: node.targets }
    case 'set-block':
      return { body: node.body, binds: [node.target] }
    case 'macro':
      return { binds: [node.name] }
    case 'import':
      return { binds: [...(node.as === undefined ? [] : [node.as]), ...node.names.map(([, name]) => name)] }
    case 'filter-block':
    case 'block':
      return { body: node.body }
    case 'with':
      return { reads: node.variables.map(([, value]) => value) }
    default:
      return {}
  }
}

/** Returns the subexpressions that are always evaluated. */
function partsOf(node: Expression): readonly Expression[] {
  switch (node.kind) {
    case 'attribute':
    case 'slice':
      return [node.object]
    case 'item':
      return [node.object, node.key]
    case 'list':
      return node.items
    case 'mapping':
      return node.entries.map(([, value]) => value)
    case 'conditional':
      return [node.test]
    case 'unary':
      return [node.operand]
    case 'comparison':
      return [node.first, node.rest[0]!.right]
    case 'binary':
      return node.operator === 'and' || node.operator === 'or' ? [node.left] : [node.left, node.right]
    case 'filter':
    case 'test':
      return undefinedTolerant.test(node.name)
        ? indicesOf(node.operand)
        : [node.operand, ...argumentsOf(node.args)]
    case 'call':
      return [node.callee, ...argumentsOf(node.args)]
    default:
      return []
  }
}

const argumentsOf = ({ positional, named }: Arguments): Expression[] => [
  ...positional,
  ...named.map(([, value]) => value),
]

/** Returns the index expressions of a path. They must be defined even if the path itself may be undefined. */
function indicesOf(node: Expression): readonly Expression[] {
  if (node.kind === 'name') return []
  if (node.kind === 'attribute') return indicesOf(node.object)
  return node.kind === 'item' ? [...indicesOf(node.object), node.key] : [node]
}
