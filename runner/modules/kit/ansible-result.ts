import type { Difference } from '../../events.js'
import type { AnyModule, ResultFields } from './module.js'

/** Converts a result to the form that Ansible tasks expect, adding `diff` in diff mode. */
export function toAnsibleResult(
  module: Pick<AnyModule, 'ansibleDiff' | 'ansibleFields'>,
  moduleFields: ResultFields,
  differences: readonly Difference[],
  isDiffMode: boolean,
): ResultFields {
  const { mode } = moduleFields
  const fields = {
    ...moduleFields,
    // Ansible always writes a leading zero, as in 02755.
    ...(typeof mode === 'string' && /^[1-7][0-7]{3}$/.test(mode) && { mode: `0${mode}` }),
    ...module.ansibleFields?.(moduleFields, differences),
  }
  if (!isDiffMode) return fields
  if (module.ansibleDiff) return { ...fields, diff: module.ansibleDiff(differences, fields) }
  const diff = differences.map(withHeaders)
  return diff.length === 0 ? fields : { diff, ...fields }
}

/** Implements `Module.ansibleDiff` for modules whose `diff` is a single before/after pair instead of a list. */
export const singleDiff = ([first]: readonly Difference[], { path }: ResultFields): unknown =>
  withHeaders(first ?? { subject: String(path), before: '', after: '' })

const withHeaders = ({ subject, before, after }: Difference) => ({
  before,
  after,
  before_header: subject,
  after_header: subject,
})
