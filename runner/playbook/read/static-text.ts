import { EvaluationError, type Scope } from '../../expression/compiled.js'
import { omit } from '../../expression/omit.js'
import type { Node } from '../../syntax/node.js'
import { collectionOf } from '../../vars/magic.js'
import { createScope } from '../../vars/scope.js'
import { dialectOf } from '../dialect.js'
import { type KeywordName, keywordValue } from '../keyword-values.js'
import { type Reader, readValue, type StaticContext } from './context.js'
import { expectText, isTemplate } from './structure.js'

/** Evaluates a string that is needed to build the plan. */
export function staticText(
  node: Node,
  what: string,
  context: StaticContext,
  reader: Reader,
  hint?: string,
): string | undefined {
  if (!isTemplate(node)) return expectText(node, what, reader)
  const value = beforeRun(
    (scope) => readValue(node, reader).evaluate(scope),
    node,
    what,
    context,
    reader,
    hint,
  )
  if (typeof value === 'string' && value !== '') return value
  if (value !== undefined)
    reader.report({ code: 'structure', message: `${what} must be text`, span: node.span })
  return undefined
}

export const isComputedEarly = (node: Node): boolean =>
  isTemplate(node) && dialectOf(node.span).computesStaticKeywords

/** Evaluates a keyword that is needed to build the plan. */
export const staticKeyword = <K extends KeywordName>(
  name: K,
  node: Node,
  context: StaticContext,
  reader: Reader,
) =>
  beforeRun((scope) => keywordValue(name, readValue(node, reader), scope), node, `'${name}'`, context, reader)

/** Evaluates with `-e` and static variables only, as Ansible does. Returns undefined after reporting an error. */
function beforeRun<T>(
  evaluate: (scope: Scope) => T,
  node: Node,
  what: string,
  { layers, playbookDir, role }: StaticContext,
  reader: Reader,
  hint?: string,
): T | undefined {
  const magic = new Map<string, () => unknown>([
    ['playbook_dir', () => playbookDir],
    ['omit', () => omit],
  ])
  if (role)
    magic
      .set('role_name', () => role.name)
      .set('ansible_role_name', () => role.name)
      .set('role_path', () => role.path)
      .set('ansible_collection_name', () => collectionOf(role.path))
      .set('ansible_parent_role_names', () => role.parents.map(({ name }) => name))
  try {
    return evaluate(
      createScope([...layers, reader.extraVars], magic, { functions: reader.library.functions }),
    )
  } catch (error) {
    if (!(error instanceof EvaluationError)) throw error
    reader.report({
      code: 'structure',
      message: `${what} must be known before the run, and ${error.message}`,
      span: error.span ?? node.span,
      hint: ['it can use -e, vars and vars_files of the play, and its own vars', hint]
        .filter(Boolean)
        .join('; '),
    })
  }
  return undefined
}
