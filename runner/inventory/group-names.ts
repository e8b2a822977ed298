import type { Report } from '../errors.js'
import type { Span } from '../source.js'
import { nameProblem } from './host-key.js'

/** Validates a group name. Returns the problem, or undefined if the name is valid. */
export function groupNameProblem(name: string): string | undefined {
  return nameProblem(name) ?? (name.includes(':') ? 'a group name cannot contain a colon' : undefined)
}

/** Warns about a name that is not a JavaScript identifier. As in Ansible, such a name is still allowed. */
export function warnOfGroupName(name: string, span: Span, report: Report): void {
  if (/^[A-Za-z_][A-Za-z0-9_]*$/.test(name)) return
  const message = `the group name ${name} cannot be used as a name in JavaScript`
  report({ code: 'inventory', message, span, hint: `write groups['${name}']`, severity: 'warning' })
}

/** Parses `ansible_group_priority`, which must be an integer or a string that contains one. */
export function readPriority(value: unknown, span: Span | undefined, report: Report): number | undefined {
  const number = typeof value === 'string' ? Number(value) : value
  if (typeof number === 'number' && Number.isInteger(number)) return number
  report({ code: 'inventory', message: 'ansible_group_priority must be a whole number', span })
  return undefined
}
