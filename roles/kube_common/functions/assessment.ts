import { pure } from 'tsplay'
import { assess, type Condition, isEmpty } from 'tsplay/roles/lib/state/assessment.js'
import type { Spec } from 'tsplay/roles/lib/state/spec.js'
import type { State } from 'tsplay/roles/lib/state/state.js'

export const kubeAssessment = pure(assess)

export const kubeCondition = pure(
  (spec: Spec, state: State, host: string): Condition =>
    assess(spec, state).machines.find((machine) => machine.host === host)!.condition,
)

/** Whether no server that was read has a cluster. */
export const kubeServersAreEmpty = pure((spec: Spec, state: State): boolean =>
  assess(spec, state).machines.every(
    (machine) => !machine.server || machine.condition === 'unread' || isEmpty(machine),
  ),
)
