import type { Difference } from '../../events.js'
import type { AnyModule, ResultFields } from './module.js'

/**
 * A result as Ansible's tasks expect it: a mode with special bits has a leading zero, and in diff mode there is `diff`.
 */
export function asAnsibleReturns(
  module: Pick<AnyModule, 'ansibleDiff' | 'ansibleFields'>,
  own: ResultFields,
  differences: readonly Difference[],
  isDiffMode: boolean,
): ResultFields {
  const fields = module.ansibleFields ? { ...own, ...module.ansibleFields(own, differences) } : own
  const { mode } = fields
  const result =
    typeof mode === 'string' && /^[1-7][0-7]{3}$/.test(mode) ? { ...fields, mode: `0${mode}` } : fields
  if (!isDiffMode) return result
  if (module.ansibleDiff) return { ...result, diff: module.ansibleDiff(differences, fields) }
  const diff = differences.map(withHeaders)
  return diff.length === 0 ? result : { diff, ...result }
}

/** `Module.ansibleDiff` of modules whose `diff` is one text before and after, not a list. */
export const singleDiff = ([first]: readonly Difference[], { path }: ResultFields): unknown =>
  withHeaders(first ?? { subject: String(path), before: '', after: '' })

const withHeaders = ({ subject, before, after }: Difference) => ({
  before,
  after,
  before_header: subject,
  after_header: subject,
})
