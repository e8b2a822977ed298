import { type Compiled, EvaluationError, type Scope, UndefinedValueError } from '../../expression/compiled.js'
import type { Node } from '../../syntax/node.js'
import { dialectOf } from '../dialect.js'
import { keywordValue } from '../keyword-values.js'
import { type Reader, readValue, recordErrors, type StaticContext } from '../read/context.js'
import { isComputedEarly, staticKeyword } from '../read/static-text.js'
import { expectText } from '../read/structure.js'

const split = (texts: readonly string[]): string[] =>
  texts.flatMap((text) => text.split(',').map((tag) => tag.trim())).filter(Boolean)

/** Parses tags from a list or a comma-separated string. Each tag that is not known before the run gives a guard. */
export function readTags(node: Node, reader: Reader, staticVars: StaticContext) {
  const guards: Compiled[] = []
  const texts = (node.kind === 'sequence' ? node.items : [node]).flatMap((item) => {
    if (!isComputedEarly(item)) return expectText(item, 'a tag', reader) ?? []
    const { reader: quiet, errors } = recordErrors({ ...reader, report: () => undefined })
    const known = staticKeyword('tags', item, staticVars, quiet)
    if (!errors[0]) return known ?? []
    reader.report({ ...errors[0], severity: 'warning', hint: '--tags cannot select this tag' })
    guards.push(guardOf(readValue(item, quiet)))
    return []
  })
  const isPlainText = node.kind === 'scalar' && !isComputedEarly(node)
  if (!isPlainText && dialectOf(node.span).warnsOfAnsibleFaults && texts.some((text) => text.includes(','))) {
    const message = "tsplay splits 'tags' at each comma, but Ansible does not in a list or a template"
    reader.report({ code: 'structure', severity: 'warning', message, span: node.span })
  }
  return { tags: split(texts), guards }
}

function definedTags(tags: Compiled, scope: Scope): readonly string[] {
  try {
    return keywordValue('tags', tags, scope) ?? []
  } catch (error) {
    if (error instanceof UndefinedValueError) return []
    throw error
  }
}

/** Returns a condition that fails if the tags turn out to exclude their task. */
function guardOf(tags: Compiled): Compiled {
  const evaluate: Compiled['evaluate'] = (scope) => {
    const excluded = ['never', scope.lookup('ansible_skip_tags')?.value].flat()
    const found = split(definedTags(tags, scope)).find((tag) => excluded.includes(tag))
    if (found === undefined) return true
    const hint = 'write it in the task, or in a variable of the play'
    throw new EvaluationError(`the tag '${found}' must be known before the run`, tags.span, hint)
  }
  return { names: tags.names, span: tags.span, evaluate }
}
