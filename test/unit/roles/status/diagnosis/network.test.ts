import { describe, expect, it } from 'vitest'
import type { Case } from '../../../../../roles/lib/status/diagnosis/types.js'
import { strayPods } from '../../../../../roles/lib/status/network/stray-pods.js'
import { apiDown, causes, commands, confirmedRestore, crashing, diagnosed, kubeadm, moved } from './faults.js'

it.each<[string, Partial<Case>, string[]]>([
  ['a1', {}, ['timeout 3 service k3s restart || true', 'cluster.yaml']],
  ['s1', { members: [] }, ['service k3s restart', 'cluster.yaml']],
  ['s2', {}, ['remove-node.yaml -e node=node/s2', 'cluster.yaml']],
  ['s2', apiDown, []],
  ['s1', { members: ['s1'], ...apiDown }, ['restore.yaml -e from=s1 -e confirm=shop', 'cluster.yaml']],
  ['s1', { members: ['s1'] }, ['restore.yaml -e from=s1 -e confirm=shop', 'cluster.yaml']],
  ['s1', { answered: 's2' }, ['remove-node.yaml -e node=node/s1', 'cluster.yaml']],
  ['s2', kubeadm, ['remove-node.yaml -e node=node/s2', 'cluster.yaml']],
  ['s2', { ...kubeadm, endpoint: 's2' }, ['reset.yaml', 'cluster.yaml', confirmedRestore]],
  ['s2', { ...kubeadm, endpoint: '10.0.0.1' }, ['reset.yaml', 'cluster.yaml', confirmedRestore]],
  ['a1', kubeadm, ['remove-node.yaml -e node=node/a1', 'cluster.yaml']],
  ['s1', { ...kubeadm, members: ['s1'], ...apiDown }, ['reset.yaml', 'cluster.yaml', confirmedRestore]],
])('%s of %j gets its old address back, or else %j', (host, more, expected) => {
  const [found] = diagnosed({ [host]: moved }, more)
  expect(found!.summary).toBe(`the address of ${host} changed from 10.0.0.1 to 10.0.0.9`)
  expect([commands(found!.steps), commands(found!.otherwise)]).toEqual([[], expected])
})

it('restarts a moved k3s agent whose old address another node uses', () => {
  const holder = { probe: { addresses: ['10.0.0.1'] }, node: { internal: ['10.0.0.1'] } }
  expect(commands(diagnosed({ a1: moved, s1: holder })[0]!.steps)).toEqual([
    'timeout 3 service k3s restart || true',
    'cluster.yaml',
  ])
  expect(commands(diagnosed({ s2: moved, s1: holder })[0]!.steps)).toEqual([])
})

it('takes a moved node down before its removal, because its drain would not end', () => {
  const [found] = diagnosed({ a1: { ...moved, node: { ready: true } } }, kubeadm)
  expect(commands(found!.otherwise).join('; ')).toMatch(
    /^service kubelet stop; kubectl .* wait .*node\/a1.*; remove-node/,
  )
})

describe('the network', () => {
  const blocked = { blocked: [{ host: 's2', address: '10.0.0.2', port: '2380' }] }

  it('a blocked port comes before the crash that it causes', () => {
    const [found, ...others] = diagnosed({ s1: { ...blocked, ...crashing } })
    expect([found!.summary, others]).toEqual(['a firewall or a route blocks 2380/tcp between s1, s2', []])
  })

  it('the ports of a host with a changed address are not reported', () => {
    expect(causes({ s1: blocked, s2: moved })).toEqual(['address'])
  })

  it('a failed check of the pod network is repeated', () => {
    expect(commands(diagnosed({ a1: { checksNetwork: true, node: { unchecked: true } } })[0]!.steps)).toEqual(
      ['cluster.yaml'],
    )
  })

  it('a failed check does not count once the check is off', () => {
    expect(causes({ a1: { checksNetwork: false, node: { unchecked: true } } })).toEqual([])
  })
})

describe('addresses', () => {
  const pod = (name: string, podIP: string, spec = {}, phase = 'Running') => ({
    ...{ kind: 'Pod' as const, metadata: { name, namespace: 'shop' } },
    ...{ spec: { nodeName: 'a1', ...spec }, status: { phase, podIP } },
  })

  it('names only the running pods outside the subnets of their nodes', () => {
    const pods = strayPods([
      { kind: 'Node', metadata: { name: 'a1' }, spec: { podCIDRs: ['10.42.5.0/24', 'fd00:5::/64'] } },
      ...[pod('db', '10.42.1.16'), pod('web', '10.42.5.2'), pod('six', 'fd00:5::2')],
      ...[pod('host', '10.0.0.9', { hostNetwork: true }), pod('job', '10.42.1.3', {}, 'Succeeded')],
      pod('orphan', '10.42.1.4', { nodeName: 'gone' }),
    ])
    const [found] = diagnosed({}, { strayPods: pods })
    expect([found!.cause, found!.hosts]).toEqual(['pod-address', ['a1']])
    expect(commands(found!.steps)).toEqual(['k3s kubectl -n shop delete pod db'])
  })

  it("repairs tsplay's own table before it blames another firewall", () => {
    const blocked = [{ host: 's1', address: '10.0.0.1', port: '6443' }]
    const [found] = diagnosed({ a1: { blocked }, s1: { table: { subjects: ['api'], is_on_trial: false } } })
    expect(found!.evidence.at(-1)).toContain('tsplay-web')
    expect(found!.steps[0]!.command).toBe('tsplay cluster.yaml')
  })

  it('blames a dead address of a server only while the API answers elsewhere', () => {
    const faults = { a1: { deadServer: { address: '10.0.0.7', isEndpoint: false } } }
    expect(causes(faults)).toEqual(['server-address'])
    expect(causes(faults, apiDown)).not.toContain('server-address')
  })
})
