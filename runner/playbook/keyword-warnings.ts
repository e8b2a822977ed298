import { booleanOf } from '../expression/booleans.js'
import type { Compiled, Scope } from '../expression/compiled.js'
import { beforeImpure } from '../expression/purity.js'
import { formatPosition } from '../source.js'

const isFalseText = (value: unknown): boolean => typeof value === 'string' && booleanOf(value) === false

/** Returns what Ansible does with a value that it misreads. tsplay does what the value says. */
function misreading(
  name: string,
  value: unknown,
  { constant, written }: Compiled,
  scope: Scope,
): string | false {
  if (name === 'run_once') return isFalseText(value) && 'Ansible takes any text for true'
  if (name === 'any_errors_fatal' || (name === 'delegate_facts' && scope.lookup('ansible_loop_var')))
    return (
      (constant ? isFalseText(value) : !booleanOf(value)) && 'Ansible takes any text or template for true'
    )
  if (name === 'remote_user' && typeof written === 'string') {
    const loopVar = scope.lookup('ansible_loop_var')?.value
    return (
      written.split(/\W/).some((word) => word === loopVar) && 'Ansible may keep the user of the first item'
    )
  }
  const isComputedList = typeof written === 'string' && Array.isArray(value) && value.length > 0
  return name === 'environment' && isComputedList && 'Ansible ignores a list from a template'
}

const warned = new WeakSet<Compiled>()

/** Warns once if Ansible would misread a keyword. */
export function warnOfMisreading(name: string, value: unknown, compiled: Compiled, scope: Scope): void {
  const difference = misreading(name, value, compiled, scope)
  if (!difference || warned.has(compiled)) return
  beforeImpure(scope, 'volatile')
  if (!scope.effects?.warn) return
  warned.add(compiled)
  scope.effects.warn(
    `${formatPosition(compiled.span!)}: tsplay follows the value of '${name}', but ${difference}`,
  )
}
