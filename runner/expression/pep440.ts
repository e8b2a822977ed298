import { compare, satisfies, valid, validRange } from '@renovatebot/pep440'

/** Whether an installed version meets all rules of a requirement, such as `>=1.2,<2`; undefined if either cannot be read. */
export function meetsAll(version: string, rules: string): boolean | undefined {
  if (rules.trim() === '') return true
  return valid(version) && validRange(rules) ? satisfies(version, rules, { prereleases: true }) : undefined
}

/** Below zero if `a` is older; undefined if either is not a version. */
export const pep440Order = (a: string, b: string): number | undefined =>
  valid(a.trim()) && valid(b.trim()) ? compare(a.trim(), b.trim()) : undefined
