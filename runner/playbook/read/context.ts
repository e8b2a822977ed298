import { type Diagnostic, downgradeToWarnings, type Report } from '../../errors.js'
import type { Compiled } from '../../expression/compiled.js'
import { compileExpression, compileJinjaExpression, compileNode } from '../../expression/index.js'
import type { Inventory } from '../../inventory/inventory.js'
import type { Library } from '../../modules/library.js'
import type { Python } from '../../python/index.js'
import type { Span } from '../../source.js'
import type { Files } from '../../syntax/files.js'
import type { MappingEntry, MappingNode, Node } from '../../syntax/node.js'
import { isNull } from '../../syntax/read.js'
import type { Layer } from '../../vars/layers.js'
import { dialectOf } from '../dialect.js'
import type { PlaybookHeader } from '../header.js'
import type { Handler, Included, Keywords, PlanNode, PlayDefaults, RoleInfo } from '../plays.js'
import type { TextTag } from './language/text-tags.js'
import type { RoleUse } from './role/layers.js'
import type { SharedParts } from './role/types.js'

/** Settings for deferring shipped includes until a host reaches them. */
export interface Deferral {
  /** The package directory, with a trailing slash. */
  readonly root: string
  /** The names that the user's variables reference. */
  readonly neededNames: readonly string[]
}

/** The state and services shared while a plan is loaded. */
export interface Reader {
  readonly files: Files
  readonly report: Report
  /** The base directory for relative paths. */
  readonly cwd: string
  /** The variables from `-e`. */
  readonly extraVars: Layer
  readonly inventory?: Inventory
  readonly library: Library
  readonly python: Python
  /** The search path for roles, after the `roles` directory next to the playbook. */
  readonly rolePaths: readonly string[]
  /** The directories of the shipped roles and playbooks, which use JavaScript expressions. */
  readonly shipped: readonly string[]
  /** The search path for collections, after the `collections` directory next to the playbook. */
  readonly collectionPaths: readonly string[]
  /** The cache of roles that loaded without errors, keyed by directory and variable files. */
  readonly roles: Map<string, SharedParts>
  /** Collects the directories of the roles that are used. */
  readonly usedRoles: Set<string>
  /** Collects the headers of the playbooks. */
  readonly headers: PlaybookHeader[]
  /** Collects the functions that playbooks and roles list in `checks`. */
  readonly checks: Map<string, Span>
  /** Collects the texts with `<%` in files that are guessed to be Jinja, until they are checked. */
  readonly textTags: TextTag[]
  /** The variables that the run defines anywhere. It is filled once the plan is read. */
  readonly definedNames: Set<string>
  /** Checks the tasks of an include that is read during the run. It is injected because the checks import the readers. */
  readonly checkLate?: (included: Included, reader: Reader) => void
  /** The values that variables can have in this run, as the headers of the enclosing playbooks declare them. */
  readonly possibleValues?: ReadonlyMap<string, readonly unknown[]> | undefined
  readonly playDefaults?: PlayDefaults | undefined
  /** Undefined if everything is loaded eagerly. */
  readonly deferral?: Deferral | undefined
  /** Whether roles are loaded without their tasks. */
  readonly skipsTasks?: boolean
  /** Parses `import_…`, `include_…` and a computed `action`. It is injected because tasks and includes parse each other. */
  readonly readDirective: (
    name: string,
    entry: MappingEntry,
    mapping: MappingNode,
    context: ParseContext,
    reader: Reader,
  ) => PlanNode[]
  /** Returns a unique, increasing number, used for task IDs and positions in a play. */
  nextId(): number
}

/** The context in which tasks are parsed: inherited keywords, variables, the role and the search directories. */
export interface ParseContext {
  readonly keywords: Keywords
  readonly layers: readonly Layer[]
  readonly role?: RoleInfo | undefined
  /** The directory of the current file. `import_tasks` paths are relative to it. */
  readonly dir: string
  readonly playbookDir: string
  /** The collections in which short role names are resolved. */
  readonly collections?: readonly string[]
  /** The files being parsed, outermost first. Importing one of them again is a cycle. */
  readonly chain: readonly string[]
  readonly handler: boolean
  /** True inside a section that may never run, such as a conditional include or a `rescue`. */
  readonly isConditional?: boolean
  /** The enclosing roles, outermost first. */
  readonly roles?: readonly RoleUse[]
  /** Collects the exports of Jinja roles for the nearest include or, if there is none, for the play. */
  readonly exports: RoleExports
  /** Collects the variables, secrets and handlers that imported and included roles add to the play. */
  readonly play: PlayParts
}

/** The public variables and the handlers of roles. */
export interface RoleExports {
  readonly layers: Layer[]
  readonly handlers: Handler[]
}

/** The variables that are available before the run and without a host: those of the play, the role and the task. */
export interface StaticContext {
  readonly layers: readonly Layer[]
  readonly playbookDir: string
  readonly role?: RoleInfo | undefined
}

/** Play-level data, filled in while the play's tasks are parsed and when includes are loaded at run time. */
export interface PlayParts {
  /** Returns the play-level context, in which role handlers are parsed. */
  readonly context: () => ParseContext
  /** The play's own variables, which the names of imports can use. */
  readonly known: readonly Layer[]
  /** The variables that `import_role` makes visible in the whole play. */
  readonly layers: Layer[]
  readonly secrets: Set<string>
  /** The handlers of roles, followed by the play's. The later source wins if names collide. */
  readonly handlers: Handler[]
  /** The number of leading entries in `handlers` that come from roles. */
  roleHandlers: number
  /** The handler files that were already loaded. */
  readonly handlerFiles: Set<string>
}

/** Wraps a reader so that the errors it reports are also collected in `errors`. */
export function recordErrors(outer: Reader): {
  readonly reader: Reader
  readonly errors: readonly Diagnostic[]
} {
  const errors: Diagnostic[] = []
  const report: Report = (diagnostic) => {
    if (diagnostic.severity !== 'warning') errors.push(diagnostic)
    outer.report(diagnostic)
  }
  return { reader: { ...outer, report }, errors }
}

/** Returns the variables that templates in import names can use. */
export function staticContext({ play, layers, playbookDir, role }: ParseContext): StaticContext {
  return { layers: [...play.known, ...layers], playbookDir, role }
}

/** Parses a condition or a list of conditions. YAML booleans are accepted too. */
export function readConditions(node: Node, reader: Reader): Compiled[] {
  if (dialectOf(node.span).allowsEmptyConditions && isNull(node)) return []
  const nodes = node.kind === 'sequence' ? node.items : [node]
  return nodes.flatMap((item) => {
    if (item.kind === 'scalar' && typeof item.value === 'boolean') return [compileNode(item, reader.report)]
    const compiled = readExpression(item, reader, true)
    return compiled ? [compiled] : []
  })
}

/** Parses a bare expression, which has no template tags. */
export function readExpression(node: Node, reader: Reader, isCondition = false): Compiled | undefined {
  if (node.kind !== 'scalar' || node.value === null) {
    reader.report({ code: 'structure', message: 'expected an expression', span: node.span })
    return undefined
  }
  const text = typeof node.value === 'string' ? node.value : node.raw
  if (dialectOf(node.span).hasJinjaSyntax)
    return compileJinjaExpression(text, node.span, reader.report, { isCondition })
  const tag = /^\s*<%=([\s\S]*)%>\s*$/.exec(text)
  if (tag) {
    reader.report({
      code: 'expression',
      message: 'a condition is a bare expression, without <%= %>',
      span: node.span,
      hint: `write: ${tag[1]!.trim()}`,
    })
    return undefined
  }
  return compileExpression(text, node.span, reader.report)
}

/** Compiles a value that may contain templates. */
export function readValue(node: Node, reader: Reader): Compiled {
  return compileNode(node, reader.report)
}

/** Returns a reader that downgrades errors to warnings. */
export const withErrorsAsWarnings = (reader: Reader): Reader => ({
  ...reader,
  report: downgradeToWarnings(reader.report),
})
