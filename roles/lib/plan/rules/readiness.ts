import { commandText } from 'tsplay/kit'
import { changesOf, type Request } from '../../state/request.js'
import type { Cluster } from '../cluster.js'
import { nodeList } from '../text.js'
import { startsNode } from '../turns.js'

/** Warns of running nodes that are NotReady, unless the plan starts or removes them. */
export function readinessWarnings({ spec, state, nodeOf }: Cluster, request: Request): string[] {
  if (!request.converges) return []
  const planned = new Set(
    changesOf(request)
      .filter((change) => change.action === 'leave' || (startsNode(change) && !change.keepsKubelet))
      .map(({ host }) => host),
  )
  const names = spec.nodes
    .filter(({ host, kubelet }) => kubelet && state.hosts[host]?.running && !planned.has(host))
    .flatMap(({ host }) => nodeOf(host) ?? [])
    .filter(({ ready }) => !ready)
    .map(({ name }) => name)
  if (names.length === 0) return []
  return [
    `${nodeList(names)} ${names.length > 1 ? 'are' : 'is'} NotReady. To find the cause, run ${commandText('status')}`,
  ]
}
