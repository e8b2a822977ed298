import { execFileSync } from 'node:child_process'
import { expect, it } from 'vitest'
import { kubeadmHostCheck } from '../../../../roles/kubeadm_cluster/functions/check.js'
import { kubeadmIsStarting } from '../../../../roles/kubeadm_cluster/functions/plan.js'
import { kubeadmStatusMembers } from '../../../../roles/kubeadm_cluster/functions/status.js'
import { kubeletAdvice } from '../../../../roles/lib/kubeadm/kubelet-advice.js'
import { manifestConflicts, otherManifestsScript } from '../../../../roles/lib/kubeadm/static-pods.js'
import { temporaryFolder } from '../../../support/playbook.js'
import { fresh, joined, plan, settings } from './given.js'

const pod = (name: string, namespace = 'kube-system') =>
  JSON.stringify({ kind: 'Pod', metadata: { name, namespace } })

it.each([
  [{ 'etcd.yaml.bak': pod('etcd') }, ['etcd.yaml and etcd.yaml.bak']],
  [{ 'my copy': pod('kube-scheduler') }, ['kube-scheduler.yaml and my copy']],
  [{ 'vip.yaml': pod('vip'), 'vip.yaml~': pod('vip') }, ['vip.yaml and vip.yaml~']],
  [
    {
      '.etcd.yaml': pod('etcd'),
      'old/etcd.yaml': pod('etcd'),
      own: pod('etcd', 'shop'),
      empty: '',
      notes: '{',
    },
    [],
  ],
])('finds the files for one static pod in %j', (files, expected) => {
  const dir = temporaryFolder({ 'etcd.yaml': pod('etcd'), ...files })
  const output = execFileSync('sh', ['-c', otherManifestsScript.replace('/etc/kubernetes/manifests', dir)])
  expect(manifestConflicts(String(output).split('\n')).map((text) => text.split(' define')[0])).toEqual(
    expected,
  )
})

const statusOf = (kubeadm: object, requests: object[] = [], policies: string[] = [], images: string[] = []) =>
  kubeadmStatusMembers({
    ...{ kube_answers: [], kubeadm_has_etcd: true, kubeadm_servers: [], ansible_play_hosts: ['a1'] },
    kubeadm_status_info: { requests: requests as never, policies: { policies, images, hasOurs: false } },
    hostvars: { a1: { facts: { kubeadm } } } as never,
  })

it.each([
  [['shop/deny'], 'ghcr.io/flannel-io/flannel:v0.28.4', 1],
  [['shop/deny'], 'registry.k8s.io/networking/kube-network-policies:v1', 0],
  [[], 'ghcr.io/flannel-io/flannel:v0.28.4', 0],
])('reports the NetworkPolicies %j beside %s if nothing enforces them', (policies, image, count) => {
  expect(statusOf({}, [], policies, [image]).policies).toEqual(
    Array(count).fill(expect.stringContaining('shop/deny')),
  )
})

it('refuses a change and an upgrade with such files, and names them in the status', () => {
  const hosts = [joined('s1', {}, { conflicts: ['two files'] })]
  const problems = (['cluster', 'upgrade', 'scale'] as const).map((mode) => plan(hosts, { mode }).problems)
  expect(problems).toEqual(['s1: two files', 's1: two files', ''])
  expect(statusOf({ conflicts: ['two files'] }).problems).toEqual(['a1: two files'])
})

it('names the latest certificate request of a kubelet if it is pending', () => {
  const request = (creationTimestamp: string, name: string, username: string, ...types: string[]) => ({
    metadata: { name, creationTimestamp },
    spec: { username },
    status: { conditions: types.map((type) => ({ type })) },
  })
  const requests = [
    request('2', 'new', 'system:node:a1'),
    request('1', 'old', 'system:node:a1'),
    request('1', 'x', 'system:node:a2'),
    request('2', 'y', 'system:node:a2', 'Approved'),
    request('1', 'z', 'eve'),
  ]
  expect(statusOf({}, requests).warnings).toEqual([expect.stringMatching(/on a1, so .* approve new$/)])
})

const policies = { cpu: 'none', memory: 'None' }

it.each([
  [{ kubelet: { cpuManagerPolicy: 'static' } }, { policies }, /drain.*cpu_manager_state/],
  [{ kubeletArgs: { 'memory-manager-policy': 'Static' } }, { policies }, /memory_manager_state/],
  [
    { patches: [{ target: 'kubeletconfiguration', patch: { cpuManagerPolicy: 'static' } }] },
    { policies },
    /cpu_/,
  ],
  [{}, { policies: { cpu: 'static' } }, /cpu_manager_state/],
  [{ kubelet: { cpuManagerPolicy: 'static' } }, {}, /^$/],
  [{}, { policies }, /^$/],
  [{ kubelet: { serverTLSBootstrap: true } }, {}, /until you approve/],
  [{ kubelet: { serverTLSBootstrap: true } }, { has_serving_certificate: true }, /^$/],
])('advises on %j for a kubelet with %j', (changes, facts, advice) => {
  expect(kubeletAdvice(settings('a1', changes), fresh('a1', facts).facts) ?? '').toMatch(advice)
})

it.each([
  [false, {}, false],
  [true, {}, true],
  [true, { begun: 'restore' }, false],
])(
  'if a kubelet was started is %s, and the state %j, a restore expects the API: %s',
  (changed, state, expected) => {
    const hostvars = { s1: { kubeadm_woken: { changed }, facts: { kubeadm: { state } } }, s2: {} }
    expect(kubeadmIsStarting(['s1', 's2'], hostvars as never)).toBe(expected)
  },
)

it.each([
  [fresh('s1'), [], [expect.stringContaining('needs 2 CPUs')]],
  [fresh('s1'), ['numcpu'], []],
  [fresh('a1'), [], []],
  [joined('s1'), [], []],
])('refuses one CPU only where kubeadm would (%#)', ({ host, facts }, ignored, expected) => {
  const { problems } = kubeadmHostCheck({
    facts: { cpu: { count: 1 }, init: 'systemd', memory: { swap_mb: 0 }, kubeadm: facts },
    ...{ inventory_hostname: host, kubeadm_servers: ['s1'], kubeadm_ignore_preflight_errors: ignored },
    ...{
      kube_ports: {},
      kubeadm_release: null,
      kubeadm_kubelet_config: {},
      kubeadm_download_environment: {},
      kubeadm_registries: {},
    },
  } as never)
  expect(problems).toEqual(expected)
})
