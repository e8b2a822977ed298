import { describe, expect, it } from 'vitest'
import { kubeNodeChanges } from '../../../../roles/kube_cluster/functions/labels.js'
import type { NodeObject } from '../../../../roles/kube_cluster/lib/types.js'
import { kubeNodeLines } from '../../../../roles/kube_node/functions/nodes.js'

interface WantedNode {
  labels: Record<string, unknown>
  taints?: string[]
}

const nodeChanges = (node: NodeObject, { labels, taints }: WantedNode) =>
  kubeNodeChanges({
    kube_listed_nodes: [node],
    kube_node_name: 'a1',
    kube_wanted_labels: labels,
    k3s_node_taints: taints ?? null,
  })
const nodeLine = (node: NodeObject) => kubeNodeLines({ kube_listed_nodes: [node] })[0]

const node = (labels: Record<string, string>, taints: [string, string, string][] = []): NodeObject => ({
  metadata: { name: 'a1', labels },
  spec: { taints: taints.map(([key, value, effect]) => ({ key, value, effect })) },
  status: {
    conditions: [{ type: 'Ready', status: 'True' }],
    nodeInfo: { kubeletVersion: 'v1.35.5+k3s1' },
  },
})

describe('kubeNodeChanges', () => {
  const gpu = node({ pool: 'gpu', 'kubernetes.io/os': 'linux' }, [
    ['gpu', 'true', 'NoSchedule'],
    ['own', '', 'NoExecute'],
    ['node.kubernetes.io/not-ready', '', 'NoExecute'],
  ])
  it.each<[WantedNode, ReturnType<typeof nodeChanges>['labels'], boolean]>([
    [{ labels: { pool: 'gpu', rack: null } }, {}, false],
    [{ labels: { pool: 'cpu', rack: 'r7' } }, { pool: 'cpu', rack: 'r7' }, true],
    [{ labels: { rack: 7 } }, { rack: '7' }, true],
    [{ labels: { pool: null } }, { pool: null }, true],
    [{ labels: {}, taints: ['own:NoExecute', 'gpu=true:NoSchedule'] }, {}, false],
    [{ labels: {}, taints: ['gpu=true:NoSchedule'] }, {}, true],
    [{ labels: {}, taints: [] }, {}, true],
  ])('for %j, changes the labels %j', (wanted, labels, differs) => {
    expect(nodeChanges(gpu, wanted)).toEqual({ labels, schedulable: false, differs })
  })

  it('uncordons a node that an interrupted upgrade left cordoned', () => {
    expect(nodeChanges(node({ 'tsplay.dev/cordoned': 'upgrade' }), { labels: {} })).toEqual({
      labels: { 'tsplay.dev/cordoned': null },
      schedulable: true,
      differs: true,
    })
  })
})

it('formats a node with its readiness, roles and release', () => {
  expect(nodeLine(node({}))).toBe('a1  Ready  agent  v1.35.5+k3s1')
  const labels = { 'node-role.kubernetes.io/control-plane': 'true', 'node-role.kubernetes.io/etcd': 'true' }
  expect(nodeLine({ ...node(labels), status: { nodeInfo: { kubeletVersion: 'v1' } } })).toBe(
    'a1  NotReady  control-plane,etcd  v1',
  )
})
