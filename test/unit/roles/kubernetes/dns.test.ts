import { expect, it } from 'vitest'
import { planDns } from '../../../../roles/lib/objects/dns.js'
import { cluster, findings } from '../inventory/findings.js'

const node = (name: string, key?: string) =>
  `node|${name}|True|${key ? JSON.stringify([{ key, effect: 'NoSchedule' }]) : ''}`
const nodes = (count: number) => Array.from({ length: count }, (_, at) => node(`n${at}`))
const pod = (name: string, on: string, ready = 'True') => `pod|${name}|${ready}|${on}|`

it.each([
  [nodes(1), 1],
  [nodes(2), 2],
  [nodes(32), 2],
  [nodes(33), 3],
  [[node('a', 'node-role.kubernetes.io/control-plane'), node('b', 'node.kubernetes.io/unschedulable')], 2],
  [[node('a'), node('b', 'gpu')], 1],
])('counts the replicas: %#', (lines, replicas) => {
  expect(planDns(['deployment|1|1', ...lines], 16).replicas).toBe(replicas)
})

it('moves the replica that is not Ready, and only to a usable node after the rollout', () => {
  const pods = [pod('new', 'a', 'False'), pod('old', 'a'), node('a')]
  expect(planDns(['deployment|2|2', ...pods, node('b')], 16).surplus).toEqual(['new'])
  expect(planDns(['deployment|2|1', ...pods, node('b')], 16).surplus).toEqual([])
  const cordoned = node('b', 'node.kubernetes.io/unschedulable')
  expect(planDns(['deployment|2|2', ...pods, cordoned], 16)).toMatchObject({ surplus: [], replicas: 2 })
})

it('is ready only when each replica that has a node is', () => {
  const lines = ['deployment|2|2', ...nodes(2), pod('a', 'n0')]
  expect(planDns([...lines, pod('b', 'n1', 'False')], 16).stages).toEqual(['found', 'scaled', 'settled'])
  expect(planDns([...lines, pod('b', 'n1')], 16).stages).toContain('ready')
  expect(planDns([], 16).stages).toEqual([])
})

it.each([
  [['cluster_dns_nodes_per_replica: 0'], 'must be 1 or more'],
  [['cluster_dns_nodes_per_replica: 8', 'k3s_disable: [coredns]'], 'which is disabled'],
])('refuses %j before connecting', (lines, message) => {
  expect(findings(cluster(...lines))).toEqual([expect.stringMatching(`error: .*${message}`)])
})
