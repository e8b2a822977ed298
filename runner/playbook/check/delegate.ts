import { didYouMean, type Report } from '../../errors.js'
import { type Inventory, localNames } from '../../inventory/inventory.js'
import { dialectOf } from '../dialect.js'
import type { Task } from '../plays.js'

/**
 * Reports a `delegate_to` that names a group or looks like a misspelled host. Other unknown names are allowed, since a
 * delegate need not be in the inventory. A name that differs from a host only in its digits is not treated as a typo.
 */
export function checkDelegate(task: Task, inventory: Inventory, report: Report): void {
  const { delegate_to } = task.keywords
  const name = delegate_to?.constant?.value
  if (typeof name !== 'string' || inventory.hosts.has(name) || localNames.has(name)) return
  const isGroup = inventory.groups.has(name)
  const digits = /\d+/g
  const guess = didYouMean(name, inventory.hosts.keys())
  const differsOnlyInDigits = guess?.replace(digits, '#') === name.replace(digits, '#')
  if (!isGroup && (guess === undefined || differsOnlyInDigits)) return
  const firstHost = dialectOf(task.span).hasJinjaSyntax
    ? `"{{ groups['${name}'][0] }}"`
    : `<%= groups.${name}[0] %>`
  report({
    code: 'structure',
    message: isGroup
      ? `'${name}' is a group, but a task can only be delegated to a host`
      : `no host is called '${name}'`,
    span: delegate_to?.span,
    hint: isGroup ? `for its first host: ${firstHost}` : `did you mean '${guess}'?`,
    // Only a warning, because Ansible accepts any name.
    ...(dialectOf(task.span).warnsOfUnknownNames && { severity: 'warning' }),
  })
}
