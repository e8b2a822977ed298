import { compare, satisfies, valid, validRange } from '@renovatebot/pep440'

/** Whether a version satisfies a specifier such as `>=1.2,<2`. Returns undefined if either is invalid. */
export function satisfiesSpecifiers(version: string, rules: string): boolean | undefined {
  if (rules.trim() === '') return true
  return valid(version) && validRange(rules) ? satisfies(version, rules, { prereleases: true }) : undefined
}

/** Compares two versions: negative if `a` is older, undefined if either is invalid. */
export const pep440Order = (a: string, b: string): number | undefined =>
  valid(a.trim()) && valid(b.trim()) ? compare(a.trim(), b.trim()) : undefined
