import { EvaluationError, type Scope } from '../../expression/compiled.js'
import { ForbiddenEffects } from '../../expression/effects.js'
import type { Redactor } from '../../secrets/redact.js'
import type { Run } from '../context.js'
import type { ItemOutcome } from './task-run.js'

/** Fields of results that hold what was read or printed, not how it went. */
const outputFields = ['content', 'text', 'stdout', 'stderr']

/** What a task with `no_log` read or set must not come up elsewhere: in a diff, or in another task's message. */
export function hideOutcome(redactor: Redactor, { result, facts }: ItemOutcome): void {
  for (const field of outputFields) redactor.addOutput(result[field])
  redactor.addOutput(facts)
}

/** Variables that hold a password whatever a role says of them. */
export const connectionPasswords = [
  'ansible_password',
  'ansible_ssh_pass',
  'ansible_ssh_password',
  'ansible_become_password',
  'ansible_become_pass',
  'ansible_sudo_pass',
  'ansible_su_pass',
  'ansible_doas_pass',
]

/**
 * Masks the values of variables. One whose evaluation has effects is masked when a task computes it. One that cannot be evaluated
 * yet is reported by the task that needs it.
 */
export function hideVariables(run: Run, scopeIn: (run: Run) => Scope, names: readonly string[]): void {
  if (names.length === 0) return
  const scope = scopeIn({ ...run, effects: new ForbiddenEffects('volatile') })
  for (const name of names) {
    run.secretNames.add(name)
    try {
      run.redactor.add(scope.lookup(name)?.value)
    } catch (error) {
      if (!(error instanceof EvaluationError)) throw error
    }
  }
}
