import { optionText } from 'tsplay/kit'
import { hasVolumes, type Placement, suits } from '../../applications/placement.js'
import type { ClusterNode } from '../../cluster/cluster-view.js'
import type { Cluster } from '../cluster.js'
import { type Batch, movesPods, type Turn } from '../turns.js'

/** The outages that a plan can know, with the text before the names of their workloads. */
const outages = {
  single: 'down while their only pod moves',
  bound: 'a volume binds their pod to a node that goes down',
  unfit: 'down, because no other node suits them',
  undrained: 'down, because all their pods are on a node that reboots without a drain',
}

type Outage = keyof typeof outages

/** @param others the nodes that can take pods during the turn */
function outageOf(
  workload: Placement,
  { node, drain }: Turn,
  batch: ReadonlySet<string>,
  others: readonly ClusterNode[],
): Outage | undefined {
  const hasNoOtherPod = workload.pods.every((pod) => batch.has(pod.node))
  const isBound = (pod: Placement['pods'][number]) =>
    pod.volumes.length > 0 && !others.some((other) => hasVolumes(pod, other))
  if (workload.pods.some((pod) => pod.node === node && isBound(pod))) return 'bound'
  if (!hasNoOtherPod) return undefined
  if (!drain && !workload.isPackaged) return 'undrained'
  if (!others.some((other) => suits(workload, other))) return 'unfit'
  return workload.isSingle && !workload.isPackaged ? 'single' : undefined
}

const maxNames = 4

/** Lists workloads without their kinds. Those of the user come first. */
function namesText(workloads: ReadonlySet<string>): string {
  const isSystem = (name: string): number => Number(name.startsWith('kube-system/'))
  const names = [...workloads]
    .map((name) => name.split(' ')[1]!)
    .sort((a, b) => isSystem(a) - isSystem(b) || a.localeCompare(b))
  const more = names.length > maxNames ? ` and ${names.length - maxNames} more` : ''
  return names.slice(0, maxNames).join(', ') + more
}

/**
 * Names the workloads that the steps take down, in one line for each cause, and the remedy. It is an estimate from where the pods are now.
 */
export function applicationOutages({ state, isSingleNode }: Cluster, batches: readonly Batch[]): string[] {
  if (isSingleNode) return []
  // A node that joins may suit any workload.
  const hasJoins = batches.some(({ turns }) => turns.some(({ action }) => action === 'join'))
  const byNode = new Map<string, Set<Placement>>()
  // The line of a move says that its pod stops.
  const moved = new Set(state.moves?.moves.flatMap(({ workloads }) => workloads))
  for (const workload of (state.workloads ?? []).filter(({ name }) => !moved.has(name)))
    for (const { node } of workload.pods) byNode.getOrInsertComputed(node, () => new Set()).add(workload)
  const found = new Map<Outage, Set<string>>()
  const gone = new Set<string>()
  for (const turns of batches.map((batch) => batch.turns.filter(movesPods))) {
    const batch = new Set(turns.map(({ node }) => node))
    const others = state.nodes.filter(
      ({ name, ready, cordoned, version }) =>
        ready && !cordoned && version !== null && !batch.has(name) && !gone.has(name),
    )
    for (const turn of turns) {
      for (const workload of byNode.get(turn.node) ?? []) {
        const outage = outageOf(workload, turn, batch, others)
        const known = outage === 'unfit' && hasJoins ? (workload.isSingle ? 'single' : undefined) : outage
        if (known) found.getOrInsertComputed(known, () => new Set()).add(workload.name)
      }
      if (turn.action === 'leave') gone.add(turn.node)
    }
  }
  const lines = Object.entries(outages).flatMap(([outage, text]) => {
    const workloads = found.get(outage as Outage)
    return workloads ? `${namesText(workloads)}: ${text}` : []
  })
  const drain = found.has('undrained') ? `, and add ${optionText('drain')}` : ''
  return lines.length === 0
    ? []
    : [...lines, `to keep a workload up, give it two replicas that can run on different nodes${drain}`]
}
