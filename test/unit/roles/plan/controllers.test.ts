import { describe, expect, it } from 'vitest'
import {
  kubeAwaitingServers,
  kubeProofFailure,
  kubeStandbyWarnings,
  kubeUnprovenServers,
} from '../../../../roles/kube_rolling/functions/controllers.js'
import { affectedControllers as ofK3s } from '../../../../roles/lib/k3s/service/controllers.js'
import { affectedControllers as ofKubeadm } from '../../../../roles/lib/kubeadm/controllers.js'
import { wantedState } from '../../../../roles/lib/kubeadm/state.js'
import type { NodeSettings } from '../../../../roles/lib/kubeadm/types.js'
import { isControllerCrash } from '../../../../roles/lib/node/controllers.js'
import { type Lease, type Look, type Proof, proofAfter } from '../../../../roles/lib/node/proof.js'
import { settings } from '../kubeadm/given.js'

const [manager, scheduler] = ['kube-controller-manager', 'kube-scheduler'] as const
const crash =
  'E0109 16:29:57.057319    6198 controllermanager.go:250] "Error starting controllers" err="error parsing root-ca-file at /missing: open /missing: no such file or directory"'

describe('a change of k3s', () => {
  const args = { 'kube-controller-manager-arg': ['root-ca-file=/etc/rancher/k3s/files/ca.crt'] }

  it.each<[string, string[], object, string[], boolean?]>([
    ['a new argument', [manager], args, ['kube-controller-manager-arg']],
    ['a removed argument', [scheduler], {}, ['kube-scheduler-arg']],
    ['the former name of a setting', ['cloud-controller-manager'], {}, ['kube-cloud-controller-arg']],
    ['a file that an argument names', [manager], args, ['/etc/rancher/k3s/files/ca.crt']],
    ['a file in a named directory', [scheduler], { 'kube-scheduler-arg': 'cert-dir=/a/' }, ['/a/b']],
    ['another file', [], args, ['/etc/rancher/k3s/files/ca.crt.old']],
    ['another setting', [], args, ['kubelet-arg']],
    ['a new server with arguments', [manager], args, [], true],
    ['a new server with the defaults', [], {}, [], true],
    ['a server without the component', [], { ...args, 'disable-controller-manager': true }, [], true],
  ])('with %s affects %j', (_, names, given, changed, isOpen = false) => {
    expect(ofK3s({ ...given }, changed, isOpen, true).map(({ name }) => name)).toEqual(names)
  })

  it.each([
    [['v=2'], true, manager],
    [['v=2'], false, null],
    [['leader-elect=true', '--leader-elect=false'], true, null],
    [['leader-elect-resource-name=own'], true, 'own'],
  ])('with %j and several servers (%s) waits for the lease %s', (given, elects, lease) => {
    expect(ofK3s({ 'kube-controller-manager-arg': given }, [], true, elects)).toEqual([
      { name: manager, lease },
    ])
  })
})

describe('a change of kubeadm', () => {
  const plain = settings('s1')
  const extraArgs = [{ name: 'config', value: '/etc/kubernetes/pki/tsplay/scheduler.yaml' }]
  const custom = {
    ...plain,
    cluster: { ...plain.cluster, scheduler: { extraArgs } },
    files: { 'scheduler.yaml': 'a', 'audit.yaml': 'a' },
  }
  const patches = [{ target: manager, patch: { spec: {} } }]

  it.each<[string, string[], NodeSettings | null, NodeSettings]>([
    ['a new argument', [scheduler], plain, custom],
    ['a removed argument', [scheduler], custom, plain],
    ['a patch', [manager], plain, { ...plain, patches }],
    ['a named file', [scheduler], custom, { ...custom, files: { ...custom.files, 'scheduler.yaml': 'b' } }],
    ['another file', [], custom, { ...custom, files: { ...custom.files, 'audit.yaml': 'b' } }],
    ['the API server', [], custom, { ...custom, cluster: { ...custom.cluster, apiServer: { extraArgs } } }],
    ['a release with arguments', [scheduler], custom, { ...custom, release: 'v1.34.1' }],
    ['a release with the defaults', [], plain, { ...plain, release: 'v1.34.1' }],
    ['a new server with arguments', [scheduler], null, custom],
    ['a new server with the defaults', [], null, plain],
  ])('of %s affects %j', (_, names, before, after) => {
    const affected = ofKubeadm(after, before ? wantedState(before) : {}, wantedState(after))
    expect(affected.map(({ name }) => name)).toEqual(names)
  })
})

it.each([
  [crash, true],
  ['level=error msg="Shutdown request received: scheduler exited: open /a: no such file or directory"', true],
  ['kube-scheduler: Error: unknown flag: --a', true],
  ['level=error msg="Shutdown request received: scheduler exited: finished without leader elect"', false],
  ['level=fatal msg="controller-manager exited: context canceled"', false],
  ['kube-controller-manager: E0109 "command failed" err="dial tcp: connect: connection refused"', false],
  ['level=fatal msg="leaderelection lost for k3s-etcd"', false],
  ['level=error msg="Shutdown request received: containerd exited: exit status 1"', false],
])('%s is a crash of a controller: %s', (line, expected) => {
  expect(isControllerCrash(line)).toBe(expected)
})

const limits = { lead: 30, run: 10, timeout: 300 }
const lookAt = (host: string, more: Partial<Look> = {}): Look => ({
  ...{ host, hostname: host, time: 0, controllers: [{ name: manager, lease: manager }] },
  ...{ canRestore: true, isStandby: false, crash: null, processes: ['k3s 1'], ends: [] },
  ...more,
})
const held = (lease: Partial<Lease> = {}) => ({
  leases: { [manager]: { holder: 's2', heldSeconds: 30, isRenewed: true, ...lease } },
})
const judged = (...rounds: Look[][]): Proof =>
  rounds.reduce<Proof | null>((proof, looks) => proofAfter(proof, looks, limits), null)!

describe('the verdict', () => {
  const both = [manager, scheduler].map((name) => ({ name, lease: name }))

  it.each<[Proof['verdict'], string, Partial<Look>, Partial<Look>]>([
    ['proven', 'a changed server has led and lasted', held(), {}],
    ['waiting', 'it has just begun', held({ heldSeconds: 29 }), {}],
    ['waiting', 'the lease is that of a former process', held({ isRenewed: false }), {}],
    ['waiting', 'the API is silent', {}, {}],
    ['waiting', 'the scheduler has no leader yet', held(), { controllers: both }],
    ['standby', 'an unchanged server leads', held({ holder: 's3' }), {}],
    ['standby', 'the leader has no record', held(), { controllers: [] }],
    ['waiting', 'a server outside the run has just begun', held({ holder: 's3', heldSeconds: 2 }), {}],
    ['crashed', 'a server has crashed, and the API is silent', {}, { ends: [crash] }],
    ['crashed', 'another has taken over after a crash', held({ holder: 's3' }), { ends: [crash] }],
    ['crashed', 'a rollback was interrupted', held(), { crash }],
    ['proven', 'a server has only lost a lease', held(), { ends: ['level=fatal leaderelection lost'] }],
  ])('is %s if %s', (verdict, _, first, second) => {
    expect(judged([lookAt('s1', first), lookAt('s2', second)]).verdict).toBe(verdict)
  })

  it('needs to see one renewal, in any look', () => {
    const rounds = [held({ heldSeconds: 4 }), held({ isRenewed: false })].map((first) => [
      lookAt('s2', first),
    ])
    expect(judged(...rounds).verdict).toBe('proven')
  })

  it('is a crash if a process keeps ending with an unknown error', () => {
    const rounds = [1, 2, 3, 4].map((id) => [lookAt('s1', { processes: [`k3s ${id}`], ends: ['odd'] })])
    expect(judged(...rounds.slice(0, 3)).verdict).toBe('waiting')
    expect(judged(...rounds)).toMatchObject({ verdict: 'crashed', errors: ['s1: odd'] })
  })

  it('is no crash at the time limit, so nothing is rolled back', () => {
    const looks = [lookAt('s1', { time: 300 })]
    const proof = judged([lookAt('s1')], looks)
    expect(proof.verdict).toBe('timeout')
    expect(kubeProofFailure(proof, looks, 300, 'none')).toContain('nothing was rolled back')
  })

  it('without an election, needs one process that runs with a working API', () => {
    const at = (time: number, more: Partial<Look> = {}) => [
      lookAt('s1', { time, controllers: [{ name: manager, lease: null }], leases: {}, ...more }),
    ]
    const { leases: _, ...silent } = at(5)[0]!
    expect(judged(at(0), at(10)).verdict).toBe('proven')
    expect(judged(at(0), at(9)).verdict).toBe('waiting')
    expect(judged(at(0), at(10, { processes: ['k3s 2'] })).verdict).toBe('waiting')
    expect(judged(at(0), [silent], at(10)).verdict).toBe('waiting')
  })
})

it('a failure has the error of the component, and says which servers were rolled back', () => {
  const looks = [lookAt('s1', { ends: [crash] }), lookAt('s2', { canRestore: false })]
  const text = kubeProofFailure(judged(looks), looks, 300, 'done')
  for (const part of [`s1: ${crash}`, 'files of s1 were restored', 'Not rolled back: s2'])
    expect(text).toContain(part)
})

it('only a server that keeps files is named as standing by', () => {
  expect(kubeStandbyWarnings([lookAt('s1', { canRestore: false })])).toEqual([])
  expect(kubeStandbyWarnings([lookAt('s1')]).join()).toContain('s1')
})

it('the record of an earlier run counts until this run knows better', () => {
  const outside = { kube_own_facts: { k3s: { unproven: 'changed' } } }
  const recorded = { ...outside, kube_cluster_info: { answered: false } }
  const hostvars = {
    s1: recorded,
    s2: { ...recorded, kube_awaits_proof: false },
    s3: { kube_own_facts: null, kube_awaits_proof: true },
    s4: { kube_own_facts: null },
    s5: outside,
  }
  expect(kubeUnprovenServers(Object.keys(hostvars), hostvars as never)).toEqual(['s1', 's3'])
})

it('the crash of a server does not count while its correction is still to come', () => {
  const turn = (host: string, action: string) => ({ host, action, change: {} })
  const turns = [turn('s1', 'restart'), turn('s2', 'start'), turn('s3', 'restart')]
  const plan = { batches: [{ phase: 'k3s-servers', turns }] }
  const hostvars = { s1: { kube_awaits_proof: true }, s2: {}, s3: {} }
  expect(kubeAwaitingServers(plan as never, 'k3s-servers', turns[1] as never, hostvars as never)).toEqual([
    's3',
  ])
})
