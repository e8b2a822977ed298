import { EvaluationError } from '../../expression/compiled.js'
import { ForbiddenEffects } from '../../expression/effects.js'
import { partlySecret } from '../../playbook/plays.js'
import type { Redactor } from '../../secrets/redact.js'
import type { HostScope } from '../../vars/scope.js'
import type { Run } from '../context.js'
import { hideValue } from '../variables/secrets.js'
import type { ItemOutcome } from './task-run.js'

/** The result fields that contain file content or command output, as opposed to status. */
const outputFields = ['content', 'text', 'stdout', 'stderr']

/** Masks the output and facts of a `no_log` task, so that they cannot appear in a diff or in another task's message. */
export function hideOutcome(redactor: Redactor, { result, facts }: ItemOutcome, reason = ''): void {
  // An error that the reason quotes in full has no secret.
  const isReason = (field: string) => field === 'stderr' && reason.includes(String(result[field]))
  for (const field of outputFields) if (!isReason(field)) redactor.addOutput(result[field])
  redactor.addOutput(facts)
}

/** Variables that are always treated as passwords, even if no role marks them as secret. */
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
 * Masks the values of these variables. A variable whose evaluation has side effects is masked later, when a task computes it.
 * Evaluation errors are ignored here, and reported by the task that uses the variable.
 */
export function hideVariables(run: Run, scopeIn: (run: Run) => HostScope, names: readonly string[]): void {
  if (names.length === 0) return
  const scope = scopeIn({ ...run, effects: new ForbiddenEffects('volatile') })
  for (const entry of names) {
    const name = entry.endsWith(partlySecret) ? entry.slice(0, -partlySecret.length) : entry
    // No default has a secret, and some take long to compute.
    if (name !== entry && (scope.winner(name)?.origin.layer ?? 'role-defaults') === 'role-defaults') continue
    run.secretNames.add(entry)
    try {
      hideValue(run, name, scope.lookup(name)?.value)
    } catch (error) {
      if (!(error instanceof EvaluationError)) throw error
    }
  }
}
