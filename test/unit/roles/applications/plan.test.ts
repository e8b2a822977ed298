import { expect, it } from 'vitest'
import type { Placement } from '../../../../roles/lib/applications/placement.js'
import { entriesOf, summaryOf } from '../../../../roles/lib/plan/summary.js'
import { cluster, plan } from '../plan/clusters.js'

const workload = (name: string, nodes: string[], more: Partial<Placement> = {}): Placement => ({
  ...{ name: `Deployment shop/${name}`, isOrdered: false, isSingle: nodes.length === 1, isPackaged: false },
  ...{ pods: nodes.map((node) => ({ node, volumes: [] })), selector: {}, affinity: null, tolerations: [] },
  ...more,
})

function reboot(workloads: Placement[], drain: boolean, hosts = ['a1'], batch = 1) {
  const agents = ['a1', 'a2', 'a3'].map((name) => ({ name, node: { labels: { host: name } } }))
  const { spec, state } = cluster(['s1', ...agents])
  return plan(
    { spec, state: { ...state, workloads } },
    { action: 'reboot', stops: 'pods', drain },
    { hosts, batch },
  )
}

it('names each outage that it can know, and the remedy once', () => {
  const volumes = [[{ matchExpressions: [{ key: 'host', operator: 'In', values: ['a1'] }] }]]
  const workloads = [
    ...['a', 'b', 'c', 'd', 'e'].map((name) => workload(name, ['a1'])),
    workload('db', ['a1'], { pods: [{ node: 'a1', volumes }] }),
    workload('gpu', ['a1', 'a1'], { selector: { host: 'a1' } }),
    workload('web', ['a1', 'a1']),
    workload('dns', ['a1'], { isPackaged: true }),
    workload('other', ['a2']),
  ]
  expect(reboot(workloads, true).estimates).toEqual([
    'shop/a, shop/b, shop/c, shop/d and 1 more: down while their only pod moves',
    'shop/db: a volume binds their pod to a node that goes down',
    'shop/gpu: down, because no other node suits them',
    'to keep a workload up, give it two replicas that can run on different nodes',
  ])
  expect(reboot(workloads.slice(-3), false).estimates).toEqual([
    'shop/web: down, because all their pods are on a node that reboots without a drain',
    expect.stringMatching(/different nodes, and add .*drain/),
  ])
  expect(reboot(workloads.slice(-3), true).estimates).toEqual([])
})

it('keeps two nodes of a StatefulSet out of one batch, and shows the same steps wherever its pods are', () => {
  const [split, whole] = [
    ['a1', 'a2'],
    ['a1', 's1'],
  ].map((nodes) => reboot([workload('db', nodes, { isOrdered: true })], true, ['a1', 'a2', 'a3'], 3))
  expect(split!.batches.map(({ turns }) => turns.map(({ host }) => host))).toEqual([['a1', 'a3'], ['a2']])
  expect(whole!.batches).toHaveLength(1)
  expect(summaryOf(entriesOf(split!.batches, 0))).toEqual(summaryOf(entriesOf(whole!.batches, 0)))
  expect(split!.risks).toEqual(whole!.risks)
})
