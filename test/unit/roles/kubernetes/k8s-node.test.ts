import { expect, test } from 'vitest'
import { k8sNode } from '../../../../roles/kube_common/library/k8s_node.js'
import { heldPods, heldText } from '../../../../roles/lib/kubernetes/budgets.js'
import type { NodeInfo } from '../../../../roles/lib/kubernetes/node.js'
import { nodeInfoOf } from '../../../../roles/lib/kubernetes/node.js'
import { planNode } from '../../../../roles/lib/kubernetes/node-plan.js'
import { selects } from '../../../../roles/lib/kubernetes/selectors.js'

const node: NodeInfo = nodeInfoOf({
  kind: 'Node',
  metadata: {
    name: 'agent-1',
    labels: { pool: 'a' },
    annotations: { 'example.com/owner': 'ops', old: 'x', empty: '' },
  },
})
const plan = (args: object) =>
  planNode(k8sNode.args.parse({ name: 'agent-1', ...args }), { node, pods: ['default/web-1'] })

test('sets and removes annotations, and keeps the others', () => {
  const annotations = { 'example.com/owner': "it's\ntwo lines", old: null, gone: null, size: 3, empty: '' }
  const change = plan({ annotations })
  expect(change?.summary).toEqual(['annotate node agent-1: example.com/owner old size'])
  expect(change?.data[0]?.words).toEqual([
    ...['patch', 'nodes', 'agent-1', '--type=merge'],
    `--patch=${JSON.stringify({ metadata: { annotations: { 'example.com/owner': "it's\ntwo lines", old: null, size: '3' } } })}`,
  ])
  expect(change?.differences).toEqual([
    {
      subject: 'node agent-1',
      before: 'schedulable\nannotation example.com/owner=ops\nannotation old=x\nannotation empty=\n',
      after:
        "schedulable\nannotation example.com/owner=it's\ntwo lines\nannotation size=3\nannotation empty=\n",
    },
  ])
  expect(plan({ annotations: { 'example.com/owner': 'ops', gone: null } })).toBeUndefined()
})

test('sets a cordon and a label with one patch, after the taints', () => {
  const change = plan({ schedulable: false, labels: { pool: 'b' }, taints: ['gpu:NoSchedule'] })
  expect(change?.data.map(({ words }) => words.at(-1))).toEqual([
    'gpu:NoSchedule',
    '--patch={"metadata":{"labels":{"pool":"b"}},"spec":{"unschedulable":true}}',
  ])
})

test('does not mistake Object.prototype keys for labels or annotations', () => {
  expect(plan({ annotations: { constructor: null }, labels: { toString: null } })).toBeUndefined()
  expect(plan({ labels: { valueOf: 'a' } })?.summary).toEqual(['label node agent-1: valueOf=a'])
})

test('rejects annotations with state absent, invalid keys, and a drain without a timeout', () => {
  const validationMessage = (args: object) =>
    k8sNode.args.safeParse({ name: 'a', ...args }).error?.issues[0]?.message
  expect(validationMessage({ state: 'absent', annotations: { a: 'b' } })).toContain('annotations')
  expect(validationMessage({ state: 'absent', drain: {} })).toBeUndefined()
  expect(validationMessage({ drain: { timeout: 0 } })).toContain('forever')
  expect(validationMessage({ annotations: { '-x': 'b' } })).toBeDefined()
})

const pod = (name: string, namespace: string, labels: object) => ({ metadata: { name, namespace, labels } })
const budget = (name: string, namespace: string, selector: object) => ({
  metadata: { name, namespace },
  spec: { selector },
})
const list = (...items: object[]) => items as never

const drainOutput = `evicting pod default/web-1
error when evicting pods/"web-1" -n "default" (will retry after 5s): Cannot evict pod as it would violate the pod's disruption budget.
error when evicting pods/"slow" -n "default" (will retry after 5s): the server is busy
error when evicting pods/"went" -n "default" (will retry after 5s): Cannot evict pod as it would violate the pod's disruption budget.
error: unable to drain node "agent-1" due to error: error when evicting pods/"web-1" -n "default": global timeout reached: 10s`

test('reports pods blocked from eviction with their disruption budgets', () => {
  const pods = list(pod('web-1', 'default', { app: 'web' }), pod('slow', 'default', { app: 'web' }))
  const budgets = list(
    budget('web', 'default', { matchLabels: { app: 'web' } }),
    budget('db', 'default', { matchLabels: { app: 'db' } }),
    budget('web', 'other', { matchLabels: { app: 'web' } }),
  )
  const blockedPods = heldPods(drainOutput, pods, budgets)
  expect(blockedPods).toEqual([{ pod: 'default/web-1', budgets: ['web'] }])
  expect(heldText(blockedPods)).toBe(
    'the PodDisruptionBudget web of pod default/web-1 does not allow its eviction',
  )
  expect(heldText(heldPods(drainOutput, pods, []))).toBe(
    'the PodDisruptionBudget of pod default/web-1 does not allow its eviction',
  )
  expect(heldPods('error: no route', pods, budgets)).toEqual([])
})

test.each([
  [undefined, false],
  [{}, true],
  [{ matchLabels: { app: 'web', tier: 'b' } }, false],
  [{ matchExpressions: [{ key: 'app', operator: 'In', values: ['web'] }] }, true],
  [{ matchExpressions: [{ key: 'app', operator: 'NotIn', values: ['web'] }] }, false],
  [{ matchExpressions: [{ key: 'x', operator: 'NotIn', values: ['web'] }] }, true],
  [{ matchExpressions: [{ key: 'app', operator: 'Exists' }] }, true],
  [{ matchExpressions: [{ key: 'app', operator: 'DoesNotExist' }] }, false],
])('selector %j matches a pod with app=web: %s', (selector, expected) => {
  expect(selects(selector, { app: 'web' })).toBe(expected)
})
