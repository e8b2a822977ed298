import type { Request } from 'tsplay/roles/kube_state/lib/request.js'
import type { Batch } from '../turns.js'

/** Refuses a removal or a downtime that is not among the steps that the user has approved. */
export function approvalProblems({ approved }: Request, batches: readonly Batch[]): string[] {
  if (approved === undefined) return []
  const steps = new Set(
    approved.flatMap(({ action, nodes }) => nodes.flatMap((name) => [name, `${action} ${name}`])),
  )
  const others = batches
    .flatMap(({ turns }) => turns)
    .filter(({ action, host, node, stops }) => {
      if (action === 'leave' || action === 'wipe')
        return !steps.has(`${action} ${action === 'leave' ? node : host}`)
      return action !== 'none' && stops !== null && !steps.has(host)
    })
    .map(({ action, host }) => `${action} ${host}`)
  return others.length > 0
    ? [`the cluster now needs steps that the approved plan lacks (${others.join(', ')}): repeat the command`]
    : []
}
