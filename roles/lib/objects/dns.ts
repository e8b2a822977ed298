import type { Taint } from '../cluster/types.js'

export interface DnsPlan {
  /** The number of replicas that the Deployment should have. */
  readonly replicas: number
  /** The pods to delete, so that they move to a node without one. */
  readonly surplus: readonly string[]
  /** How far CoreDNS is. Each stage includes those before it. */
  readonly stages: readonly ('found' | 'scaled' | 'settled' | 'ready')[]
}

/** CoreDNS tolerates the first two taints. Kubernetes sets the others while a node is cordoned or unwell. */
const isTolerated = ({ key, effect }: Taint): boolean =>
  effect === 'PreferNoSchedule' ||
  key === 'CriticalAddonsOnly' ||
  (key === 'node-role.kubernetes.io/control-plane' && effect === 'NoSchedule')
const isTemporary = ({ key }: Taint): boolean => key.startsWith('node.kubernetes.io/')

/** Plans CoreDNS from the output of read.sh. */
export function planDns(lines: readonly string[], nodesPerReplica: number): DnsPlan {
  const rows = (kind: string) =>
    lines.flatMap((line) => (line.startsWith(`${kind}|`) ? [line.split('|').slice(1)] : []))
  const nodes = rows('node').map(([name, ready, json]) => {
    const taints = (JSON.parse(json || '[]') as Taint[]).filter((taint) => !isTolerated(taint))
    return { name, eligible: taints.every(isTemporary), usable: ready === 'True' && taints.length === 0 }
  })
  const pods = rows('pod')
    .flatMap(([name = '', ready, node, deleted]) => (deleted ? [] : { name, node, ready: ready === 'True' }))
    .sort((a, b) => Number(b.ready) - Number(a.ready))
  const eligible = nodes.filter((node) => node.eligible).length
  const replicas = Math.max(1, Math.min(eligible, Math.max(2, Math.ceil(nodes.length / nodesPerReplica))))

  const [deployment] = rows('deployment')
  const usable = nodes.filter((node) => node.usable)
  const free = usable.filter(({ name }) => !pods.some(({ node }) => node === name))
  const doubled = pods.filter(({ node }, at) => node && pods.findIndex((pod) => pod.node === node) < at)
  const reached = {
    found: deployment !== undefined && nodes.length > 0,
    scaled: Number(deployment?.[0]) === replicas,
    // Without a usable node, a rollout cannot finish.
    settled: usable.length === 0 || (Number(deployment?.[1]) === replicas && pods.length === replicas),
    ready: pods.filter(({ ready }) => ready).length >= Math.min(replicas, usable.length),
  }
  const names = Object.keys(reached) as (keyof typeof reached)[]
  const stages = names.filter((_, at) => names.slice(0, at + 1).every((name) => reached[name]))
  const surplus = stages.includes('settled') ? doubled.slice(0, free.length).map(({ name }) => name) : []
  return { replicas, surplus, stages }
}

/** Whether a run has begun to wait for the replicas, and has not seen them ready. */
export const isUnchecked = (lines: readonly string[]): boolean =>
  lines.some((line) => line.startsWith('deployment|') && Boolean(line.split('|')[3]))
