import { problemText, type Reason, refusal, withCode } from 'tsplay/kit'
import type { Request } from '../../state/request.js'
import type { Extras } from '../summary.js'
import type { Batch } from '../turns.js'

const planAgain = { text: 'Repeat the command', repeat: true }

const refusalOf = (steps: readonly string[]): Reason[] =>
  steps.length > 0
    ? [
        withCode(
          'stale-plan',
          refusal(
            `the cluster now needs steps that the approved plan lacks (${steps.join(', ')})`,
            planAgain,
          ),
        ),
      ]
    : []

/** These steps name a node, but do not tell that it goes down. */
const withoutDowntime = ['check', 'configure', 'snapshot']

/** Refuses a removal or a downtime that is not among the steps that the user has approved. */
export function approvalProblems({ approved }: Request, batches: readonly Batch[]): Reason[] {
  if (approved === undefined) return []
  const steps = new Set(
    approved
      .filter(({ action }) => !withoutDowntime.includes(action))
      .flatMap(({ action, nodes }) => nodes.flatMap((name) => [name, `${action} ${name}`])),
  )
  const others = batches
    .flatMap(({ turns }) => turns)
    .filter(({ action, host, node, stops, replaces }) => {
      if (action === 'leave' || action === 'wipe')
        return !steps.has(`${action} ${action === 'leave' ? node : host}`)
      return action !== 'none' && (stops !== null || replaces !== undefined) && !steps.has(host)
    })
    .map(({ action, host }) => `${action} ${host}`)
  return refusalOf(others)
}

/** Refuses the deletion of an object that the user has not approved. The check misses objects while the API is down. */
export function deletionProblems(
  approved: readonly (Extras | undefined)[],
  names: readonly string[],
): Reason[] {
  const shown = approved.flatMap((plan) => plan?.objects ?? []).filter(({ action }) => action === 'delete')
  const others = names.filter((name) => !shown.some((object) => object.name === name))
  return refusalOf(others.map((name) => `delete ${name}`))
}

/** Refuses such deletions, and manifests that have changed since the approved plan read them. */
export function objectProblems(
  approved: readonly (Extras | undefined)[],
  deleted: readonly string[],
  inputs: string | null,
): string[] {
  const isEdited = approved.some((plan) => plan?.inputs !== undefined && plan.inputs !== inputs)
  return isEdited
    ? ['a manifest has changed since the plan: repeat the command']
    : deletionProblems(approved, deleted).map(problemText)
}
