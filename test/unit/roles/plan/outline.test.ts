import { expect, it } from 'vitest'
import { kubePlanSummary } from '../../../../roles/kube_plan/functions/plan.js'
import { changedKeys, writtenKeys } from '../../../../roles/lib/objects/plan/keys.js'
import { writeOf } from '../../../../roles/lib/objects/state/dry-run.js'
import type { Plan } from '../../../../roles/lib/plan/plan.js'
import { completePlan } from '../../../../runner/app/plan/complete-plan.js'
import { findingsOf } from '../../../../runner/app/plan/findings.js'
import { planRows } from '../../../../runner/app/plan/text.js'
import { creation, deletion, destruction, execution, type Phrase } from '../../../../runner/changes.js'
import { outline as outlineSchema } from '../../../../runner/modules/control/outline.js'
import { rowLines } from '../../../../runner/report/rows.js'
import { cluster, plan, restart, volumeOn } from './clusters.js'

const changed = (host: string, module: string, phrase: Phrase, isShipped = true, topic?: string) =>
  findingsOf({
    type: 'host_finished',
    task: { id: 1, name: 'Task', module, at: '', handler: false, ...(isShipped && { shipped: true }) },
    result: { host, status: 'changed', ignored: false, items: [], durationMs: 0 },
    prediction: { topic, changes: [{ isUnknown: false, phrases: [phrase], writes: [] }] },
  })

function linesOf(planned: Plan, findings: ReturnType<typeof findingsOf> = [], vars = {}): string[] {
  const hostvars = { s1: { kube_plan: { ...planned, time: 1 }, ...vars } }
  const { outline } = kubePlanSummary({
    hostvars,
    ansible_play_hosts_all: ['s1'],
    ansible_play_hosts: ['s1'],
  })
  return rowLines(planRows(completePlan(outlineSchema.parse(outline), findings), false))
}

it('the plan of one setting on 200 hosts fits a screen', () => {
  const hosts = [
    'server-1',
    'server-2',
    'server-3',
    ...Array.from({ length: 197 }, (_, at) => `agent-${at + 1}`),
  ]
  const settings = [{ name: 'kubelet-arg', before: null, after: 'max-pods=99' }]
  const findings = hosts.flatMap((host) => [
    ...changed(host, 'template', 'change /etc/rancher/k3s/config.yaml'),
    ...changed(host, 'k3s_start', 'restart k3s.service'),
  ])
  expect(linesOf(plan(cluster(hosts), { ...restart, settings }), findings).join('\n')).toMatchInlineSnapshot(`
    "200 nodes: agent-[1:197], server-[1:3]
      + kubelet-arg: (not set) → max-pods=99
      ~ change /etc/rancher/k3s/config.yaml
    Steps
      1. restart server-1
      2. restart server-2
      3. restart server-3
      4. restart 49 nodes: agent-[1:49]
      5. restart 49 nodes: agent-[50:98]
      6. restart 49 nodes: agent-[99:147]
      7. restart 49 nodes: agent-[148:196]
      8. restart agent-197
    200 nodes to restart."
  `)
})

it('a flag stays in the plan if a taint of the node changes too', () => {
  const planned = plan(cluster(['s1']), {
    action: 'none',
    settings: [{ name: 'taints', before: null, after: 'a:NoSchedule' }],
  })
  const settings = [{ name: 'profiling', before: null, after: 'false' }]
  const kube_plan_steps = [{ action: 'none', nodes: ['s1'], note: null, time: 0, batch: '', settings }]
  expect(linesOf(planned, [], { kube_plan_steps }).join()).toMatch(/\+ profiling: .*\+ taints: /)
})

it("a join stands for its own files, but not for those of a user's role", () => {
  const planned = plan(cluster(['s1', { name: 'a1', is: 'new' }]), { action: 'join' }, { hosts: ['a1'] })
  const findings = [
    ...changed('a1', 'copy', creation('/usr/local/bin/k3s')),
    ...changed('a1', 'copy', creation('/etc/motd'), false),
  ]
  expect(linesOf(planned, findings)).toEqual([
    '  + node a1',
    'a1',
    '  + create /etc/motd (Task)',
    '  (-v lists 1 more change for the steps)',
    'Steps',
    '  1. join a1',
    '1 node to add; 1 other item to create.',
  ])
})

it('a removal counts as a deletion, and relates its host to its node', () => {
  const lines = linesOf(plan(cluster(['s1', 'a1']), { action: 'leave', node: 'web' }, { hosts: ['a1'] }))
  expect(lines).toEqual([
    '  - node web (a1)',
    'Steps',
    '  1. remove web from the cluster',
    '1 node to remove.',
  ])
})

it.each(['k8s_node', 'k8s_wait', 'k3s_start', 'kube_plan'])(
  "no step hides a user's task with %s",
  (module) => {
    const planned = plan(cluster(['s1', 'a1']), restart, { hosts: ['a1'] })
    const textOf = (isShipped: boolean) =>
      linesOf(planned, changed('a1', module, deletion('node a2', 'delete'), isShipped, 'step')).join('\n')
    expect(textOf(false)).toMatch(/- delete node a2 \(Task\).*1 node to restart; 1 other item to delete/s)
    expect(textOf(true)).not.toContain('a2')
  },
)

it('a loss is shown, although its change is folded', () => {
  const planned = plan(cluster(['s1', { name: 'a1', is: 'new' }]), { action: 'join' }, { hosts: ['a1'] })
  expect(linesOf(planned, changed('a1', 'filesystem', destruction('ext4 on /dev/sdb1')))).toContain(
    '  ! a1: the data of ext4 on /dev/sdb1 is lost',
  )
})

it('a lost volume stands above the counts', () => {
  const given = cluster(['s1', 'a1'], { volumes: [volumeOn('a1')] })
  const lines = linesOf(plan(given, { action: 'leave' }, { hosts: ['a1'], discardVolumes: true }))
  expect(lines.slice(-3, -1)).toEqual([
    'Losses and outages',
    expect.stringMatching(/! these volumes are lost: .*shop\/a1/),
  ])
})

it.each([
  [['s1', 'a1'], restart, ['the API server may be unreachable while s1 is down']],
  [['s1', 's2', 's3'], restart, []],
  [
    ['s1', 's2', 's3'],
    { ...restart, exempt: 'new CAs' },
    ['the API server may be unreachable while s1, s2, s3 are down'],
  ],
  [
    ['s1', 's2', 's3'],
    { action: 'reboot', stops: 'pods' },
    ['the pods of s1, s2, s3 stop, and do not move to another node'],
  ],
] as const)('the outages of %j with %j', (hosts, change, outages) => {
  expect(plan(cluster(hosts), change).risks).toEqual(outages)
})

it('changed keys have no text that may be a secret', () => {
  const values = (n: number) => ({
    replicas: n,
    auth: { password: `hunter${n}` },
    page: `text-${n}`,
    same: 1,
  })
  expect(changedKeys(values(1), values(2))).toEqual([
    { name: 'replicas', before: '1', after: '2' },
    { name: 'auth.password' },
    { name: 'page' },
  ])
  const secret = (db: string) => ({
    apiVersion: 'v1',
    kind: 'Secret',
    metadata: { name: 'shop' },
    data: { db },
  })
  expect(writtenKeys({ ...writeOf(secret('Yg=='), secret('YQ==')), predicted: secret('Yg==') })).toEqual([
    { name: 'data.db' },
  ])
})

it.each([
  [{ phrases: [execution('trial.sh')] }, 'run trial.sh'],
  [{ phrases: [] }, 'run service'],
  [{ phrases: [], label: 'haproxy' }, 'run service (haproxy)'],
  [{ phrases: [], isUnknown: true }, 'further changes, which depend on an earlier one'],
  [
    { phrases: [], isUnknown: true, label: 'haproxy' },
    'further changes (haproxy), which depend on an earlier one',
  ],
])('the change %j of a shipped task does not show its name', (change, text) => {
  const findings = findingsOf({
    type: 'host_finished',
    task: { id: 1, name: 'Task', module: 'service', at: '', handler: false, shipped: true },
    result: { host: 's1', status: 'changed', ignored: false, items: [], durationMs: 0 },
    prediction: { changes: [{ isUnknown: false, writes: [], ...change }] },
  })
  expect(findings.map((finding) => finding.text)).toEqual([text])
})
