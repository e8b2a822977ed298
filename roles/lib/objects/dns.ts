import { uncheckedLabel } from '../cluster/marks.js'
import { hasEnded, readinessOf } from '../kubernetes/api/fields.js'
import type { Kinds, Node, Pod, Taint } from '../kubernetes/api/kinds.js'

export const dnsStages = ['found', 'scaled', 'settled', 'ready'] as const

export interface Dns {
  readonly deployment: Kinds['deployments'] | undefined
  readonly pods: readonly Pod[]
  readonly nodes: readonly Node[]
}

export interface DnsPlan {
  /** The number of replicas that the Deployment should have. */
  readonly replicas: number
  /** The pods to delete, so that they move to a node without one. */
  readonly surplus: readonly string[]
  /** How far CoreDNS is. Each stage includes those before it. */
  readonly stages: readonly (typeof dnsStages)[number][]
  /** Whether a run has begun to wait for the replicas, and has not seen them ready. */
  readonly isUnchecked: boolean
}

/** CoreDNS tolerates the first two taints. Kubernetes sets the others while a node is cordoned or unwell. */
const isTolerated = ({ key, effect }: Taint): boolean =>
  effect === 'PreferNoSchedule' ||
  key === 'CriticalAddonsOnly' ||
  (key === 'node-role.kubernetes.io/control-plane' && effect === 'NoSchedule')
const isTemporary = ({ key }: Taint): boolean => key.startsWith('node.kubernetes.io/')

/** Plans the replicas of CoreDNS. */
export function planDns({ deployment, ...found }: Dns, nodesPerReplica: number): DnsPlan {
  const nodes = found.nodes.map((node) => {
    const taints = (node.spec?.taints ?? []).filter((taint) => !isTolerated(taint))
    const usable = readinessOf(node) === 'True' && taints.length === 0
    return { name: node.metadata.name, eligible: taints.every(isTemporary), usable }
  })
  const pods = found.pods
    .filter((pod) => !hasEnded(pod) && !pod.metadata.deletionTimestamp)
    .map((pod) => ({ name: pod.metadata.name, node: pod.spec?.nodeName, ready: readinessOf(pod) === 'True' }))
    .sort((a, b) => Number(b.ready) - Number(a.ready))
  const eligible = nodes.filter((node) => node.eligible).length
  const replicas = Math.max(1, Math.min(eligible, Math.max(2, Math.ceil(nodes.length / nodesPerReplica))))

  const usable = nodes.filter((node) => node.usable)
  const free = usable.filter(({ name }) => !pods.some(({ node }) => node === name))
  const doubled = pods.filter(({ node }, at) => node && pods.findIndex((pod) => pod.node === node) < at)
  const reached = {
    found: deployment !== undefined && nodes.length > 0,
    scaled: deployment?.spec?.replicas === replicas,
    // Without a usable node, a rollout cannot finish.
    settled:
      usable.length === 0 || (deployment?.status?.updatedReplicas === replicas && pods.length === replicas),
    ready: pods.filter(({ ready }) => ready).length >= Math.min(replicas, usable.length),
  }
  const stages = dnsStages.filter((_, at) => dnsStages.slice(0, at + 1).every((name) => reached[name]))
  const surplus = stages.includes('settled') ? doubled.slice(0, free.length).map(({ name }) => name) : []
  return {
    replicas,
    surplus,
    stages,
    isUnchecked: Boolean(deployment?.metadata.annotations?.[uncheckedLabel]),
  }
}
