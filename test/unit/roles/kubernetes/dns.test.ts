import { expect, it } from 'vitest'
import { planDns } from '../../../../roles/lib/objects/dns.js'
import { cluster, findings } from '../inventory/findings.js'

const ready = (status: string) => ({ conditions: [{ type: 'Ready', status }] })
const node = (name: string, key?: string) =>
  ({
    kind: 'Node',
    metadata: { name },
    spec: { taints: key ? [{ key, effect: 'NoSchedule' }] : [] },
    status: ready('True'),
  }) as const
const nodes = (count: number) => Array.from({ length: count }, (_, at) => node(`n${at}`))
const pod = (name: string, nodeName: string, status = 'True') =>
  ({ kind: 'Pod', metadata: { name }, spec: { nodeName }, status: ready(status) }) as const

const plan = (
  replicas: number,
  updatedReplicas: number,
  items: readonly ReturnType<typeof node | typeof pod>[],
) =>
  planDns(
    {
      deployment: {
        kind: 'Deployment',
        metadata: { name: 'coredns' },
        spec: { replicas },
        status: { updatedReplicas },
      },
      pods: items.filter((item) => item.kind === 'Pod'),
      nodes: items.filter((item) => item.kind === 'Node'),
    },
    16,
  )

it.each([
  [nodes(1), 1],
  [nodes(2), 2],
  [nodes(32), 2],
  [nodes(33), 3],
  [[node('a', 'node-role.kubernetes.io/control-plane'), node('b', 'node.kubernetes.io/unschedulable')], 2],
  [[node('a'), node('b', 'gpu')], 1],
])('counts the replicas: %#', (items, replicas) => {
  expect(plan(1, 1, [...items]).replicas).toBe(replicas)
})

it('moves the replica that is not Ready, and only to a usable node after the rollout', () => {
  const pods = [pod('new', 'a', 'False'), pod('old', 'a'), node('a')]
  expect(plan(2, 2, [...pods, node('b')]).surplus).toEqual(['new'])
  expect(plan(2, 1, [...pods, node('b')]).surplus).toEqual([])
  const cordoned = node('b', 'node.kubernetes.io/unschedulable')
  expect(plan(2, 2, [...pods, cordoned])).toMatchObject({ surplus: [], replicas: 2 })
})

it('is ready only when each replica that has a node is', () => {
  const items = [...nodes(2), pod('a', 'n0')]
  expect(plan(2, 2, [...items, pod('b', 'n1', 'False')]).stages).toEqual(['found', 'scaled', 'settled'])
  expect(plan(2, 2, [...items, pod('b', 'n1')]).stages).toContain('ready')
  expect(planDns({ deployment: undefined, pods: [], nodes: [] }, 16).stages).toEqual([])
})

it.each([
  [['cluster_dns_nodes_per_replica: 0'], 'must be 1 or more'],
  [['cluster_dns_nodes_per_replica: 8', 'k3s_disable: [coredns]'], 'which is disabled'],
])('refuses %j before connecting', (lines, message) => {
  expect(findings(cluster(...lines))).toEqual([expect.stringMatching(`error: .*${message}`)])
})
