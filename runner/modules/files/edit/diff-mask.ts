import { z } from 'zod'
import { maskFile } from '../../../secrets/rule/in-text.js'
import type { Change } from '../../kit/module.js'
import { text } from '../../kit/schema.js'

/** Stands for all that tsplay recognizes as a secret. */
const usualSecrets = '[:secrets:]'

function isPattern(source: string): boolean {
  try {
    return Boolean(new RegExp(source))
  } catch {
    return false
  }
}

export const diffMask = z
  .array(text.refine(isPattern, 'must be a regular expression of JavaScript'))
  .default([])
  .describe(
    'Regular expressions of JavaScript for secrets in the old and the new text. `--diff` shows each match as `***`. ' +
      '`^` and `$` match at each line, and case is ignored. `[:secrets:]` stands for the usual secrets (docs/inventory.md#secrets-in-output).',
  )

/** Returns the change with all pattern matches masked in its diffs. */
export function withMask<T>(
  change: Change<T> | undefined,
  sources: readonly string[],
): Change<T> | undefined {
  if (!change || sources.length === 0) return change
  const masked = (text: string): string =>
    sources.reduce(
      (result, source) =>
        source === usualSecrets ? maskFile(result) : result.replace(new RegExp(source, 'gim'), '***'),
      text,
    )
  const differences = (change.differences ?? []).map((each) => ({
    ...each,
    before: masked(each.before),
    after: masked(each.after),
  }))
  return { ...change, differences }
}
