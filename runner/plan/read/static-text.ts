import { EvaluationError } from '../../expression/compiled.js'
import type { Node } from '../../syntax/node.js'
import { collectionOf } from '../../vars/magic.js'
import { createScope } from '../../vars/scope.js'
import { type Reader, readValue, type StaticContext } from './context.js'
import { expectText, isTemplate } from './structure.js'

/** Evaluates a string that is needed to build the plan. As in Ansible, it can use only `-e` and static variables. */
export function staticText(
  node: Node,
  what: string,
  { layers, playbookDir, role }: StaticContext,
  reader: Reader,
  hint?: string,
): string | undefined {
  if (!isTemplate(node)) return expectText(node, what, reader)
  const magic = new Map<string, () => unknown>([['playbook_dir', () => playbookDir]])
  if (role)
    magic
      .set('role_name', () => role.name)
      .set('ansible_role_name', () => role.name)
      .set('role_path', () => role.path)
      .set('ansible_collection_name', () => collectionOf(role.path))
      .set('ansible_parent_role_names', () => role.parents.map(({ name }) => name))
  try {
    const value = readValue(node, reader).evaluate(
      createScope([...layers, reader.extraVars], magic, { functions: reader.library.functions }),
    )
    if (typeof value === 'string' && value !== '') return value
    reader.report({ code: 'structure', message: `${what} must be text`, span: node.span })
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
