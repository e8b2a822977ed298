import { type Diagnostic, InputError, type Report } from '../../errors.js'
import { EvaluationError, type Scope } from '../../expression/compiled.js'
import { mayBeAnsible } from '../../expression/language.js'
import { resolvePattern } from '../../inventory/index.js'
import type { Inventory } from '../../inventory/inventory.js'
import type { Play } from '../plays.js'

/** The hosts of a play, as resolved before the run. */
export interface KnownHosts {
  /** Undefined if the pattern can only be evaluated at run time. */
  readonly names: readonly string[] | undefined
  /** One diagnostic for each optional group in the pattern that is missing from the inventory. */
  readonly absent: readonly Diagnostic[]
}

/** Whether unknown groups in `hosts` are allowed. They are in Ansible playbooks, but are errors in tsplay playbooks. */
export const hasOptionalGroups = (play: Play): boolean => mayBeAnsible(play.span.file)

export function hostsOf(play: Play, inventory: Inventory, scope: Scope, report: Report): KnownHosts {
  const absent: Diagnostic[] = []
  const { span } = play.hosts
  const onUnknown: Report = (problem) => absent.push({ ...problem, span })
  try {
    const value = play.hosts.constant ? play.hosts.constant.value : play.hosts.evaluate(scope)
    const pattern = Array.isArray(value) ? value.map(String) : String(value)
    return { names: resolvePattern(inventory, pattern, hasOptionalGroups(play) ? { onUnknown } : {}), absent }
  } catch (error) {
    if (error instanceof InputError) for (const problem of error.diagnostics) report({ ...problem, span })
    else if (!(error instanceof EvaluationError)) throw error
    return { names: undefined, absent }
  }
}

/** Reports missing groups as warnings, or as errors if no play has any hosts. */
export function checkAbsentGroups(plays: readonly KnownHosts[], report: Report): void {
  const isEmpty = plays.every(({ names }) => names?.length === 0)
  for (const problem of plays.flatMap(({ absent }) => absent))
    report(isEmpty ? problem : { ...problem, severity: 'warning' })
}
