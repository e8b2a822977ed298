import { describe, expect, it } from 'vitest'
import { kubeMarkChanges, kubeNodeTable } from '../../../../roles/kube_node/functions/nodes.js'
import { taintTexts } from '../../../../roles/lib/cluster/marks.js'

interface WantedNode {
  labels: Record<string, unknown>
  taints?: string[]
}

const node = (labels: Record<string, string>, taints: [string, string, string][] = []) => ({
  labels,
  taints: taintTexts(taints.map(([key, value, effect]) => ({ key, value, effect }))),
})

function nodeChanges(present: ReturnType<typeof node>, wanted: WantedNode) {
  const { labels, schedulable, settings } = kubeMarkChanges(present, {
    taints: null,
    ownTaints: {},
    ...wanted,
  })
  return { labels, schedulable, differs: settings.length > 0 }
}

describe('kubeMarkChanges', () => {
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
    [{ labels: {}, taints: ['gpu=false:NoSchedule'] }, {}, true],
    [{ labels: {}, taints: ['gpu=true:NoSchedule'] }, {}, false],
    [{ labels: {}, taints: [] }, {}, false],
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
  const labels = { 'node-role.kubernetes.io/control-plane': 'true', 'node-role.kubernetes.io/etcd': 'true' }
  expect(
    kubeNodeTable(
      [
        { name: 'a1', ready: true, version: 'v2' },
        { name: 's1', ready: false, version: 'v1', labels },
        { name: 's2', ready: true, version: 'v2' },
      ],
      ['s1', 's2'],
    ),
  ).toEqual([
    'NODE  STATUS    ROLES               VERSION',
    'a1    Ready     agent               v2',
    's1    NotReady  control-plane,etcd  v1',
    's2    Ready     server              v2',
  ])
})
