import { expect, it, onTestFinished } from 'vitest'
import { kubeAccessCommands } from '../../../../roles/kube_plan/functions/access.js'
import { kubePlanSummary } from '../../../../roles/kube_plan/functions/plan.js'
import { settingChanges } from '../../../../roles/lib/kubeadm/setting-changes.js'
import type { Recorded } from '../../../../roles/lib/plan/summary.js'
import { playbookSpelling, useSpelling } from '../../../../runner/advice.js'
import { spellingOf } from '../../../../runner/app/spelling.js'

it('sorts the steps, and merges those with the same batch and settings', () => {
  const release = [{ name: 'release', before: 'v1', after: 'v2' }]
  const steps = (
    host: string,
    batch: string,
    ...all: [Recorded['action'], number, Recorded['settings']?][]
  ) => ({
    kube_plan_steps: all.map(([action, time, settings = []]) => ({
      action,
      time,
      batch,
      settings,
      nodes: [host],
      note: null,
    })),
  })
  const hostvars = {
    a1: steps('a1', 'agents', ['drain', 3], ['restart', 5, release]),
    a2: steps(
      'a2',
      'agents',
      ['drain', 4],
      ['restart', 6, release],
      ['none', 7, [{ name: 'label x', before: null, after: 'y' }]],
    ),
    s1: steps('s1', 's1', ['restart', 2, [...release, { name: 'psa.yaml' }]]),
    s2: steps('s2', 's2', ['restart', 1, release]),
    a3: {},
  }
  const all = Object.keys(hostvars)
  expect(
    kubePlanSummary({ hostvars, ansible_play_hosts_all: all, ansible_play_hosts: all.slice(0, 4) }).lines,
  ).toEqual([
    'Incomplete: the check failed on a3.',
    'Settings of s2, s1, a1, a2',
    '  version: v1 → v2',
    'Settings of s1',
    '  psa.yaml changes',
    'Settings of a2',
    '  label x: (not set) → y',
    'Steps',
    '  1. restart s2',
    '  2. restart s1',
    '  3. drain a1, a2',
    '  4. restart a1, a2',
  ])
})

it('prints the commands for using kubectl', () => {
  useSpelling(spellingOf([], ['my hosts.yaml'], undefined))
  onTestFinished(() => useSpelling(playbookSpelling))
  const given = { cluster_context: 'shop' }
  expect(kubeAccessCommands(given)).toEqual([
    "  tsplay -i 'my hosts.yaml' kubeconfig.yaml",
    '  kubectl --context shop get nodes',
  ])
  expect(kubeAccessCommands({ ...given, kubeconfig: '/k' })).toEqual([
    '  kubectl --kubeconfig /k --context shop get nodes',
  ])
})

it('lists the changed settings of kubeadm, without secrets', () => {
  const files = (args: string, pods: number) =>
    new Map([
      [
        '/k/init.yaml',
        `kind: InitConfiguration\ntimeouts: ${pods}\n---\nkind: ClusterConfiguration\nkubernetesVersion: v${pods}\napiServer: { extraArgs: [${args}] }\n`,
      ],
      ['/k/kubelet/50-tsplay.conf', `kind: KubeletConfiguration\nmaxPods: ${pods}\n`],
      ['/s/kubelet.service.d/20-tsplay.conf', `ExecStart=kubelet \\\n  --node-ip=a \\\n  --v=${pods}\n`],
    ])
  const secret = (value: string) => `{ name: oidc-client-secret, value: ${value} }`
  expect(
    settingChanges(files(secret('old'), 1), files(`${secret('new one')}, { name: v, value: "2" }`, 2)),
  ).toEqual([
    { name: 'apiServer.extraArgs.oidc-client-secret', before: '***', after: '***' },
    { name: 'kubelet.maxPods', before: '1', after: '2' },
    { name: 'kubelet --v', before: '1', after: '2' },
    { name: 'apiServer.extraArgs.v', before: null, after: '2' },
  ])
})
