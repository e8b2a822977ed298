import { describe, expect, it } from 'vitest'
import { kubeAccessCommands, kubePlanSummary } from '../../../../roles/kube_plan/functions/plan.js'
import { maskText } from '../../../../roles/kube_plan/lib/masks.js'
import type { Recorded } from '../../../../roles/kube_plan/lib/plan.js'
import { settingChanges } from '../../../../roles/kubeadm_node/lib/setting-changes.js'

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
    '  release: v1 → v2',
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
  const given = { ansible_inventory_sources: [`${process.cwd()}/my hosts.yaml`], cluster_context: 'shop' }
  expect(kubeAccessCommands(given)).toEqual([
    "  tsplay -i 'my hosts.yaml' kubeconfig.yaml",
    '  kubectl --context shop get nodes',
  ])
  expect(kubeAccessCommands({ ...given, kubeconfig: '/k' })).toEqual([
    '  kubectl --kubeconfig /k --context shop get nodes',
  ])
})

describe('diff masks', () => {
  it.each([
    'token: HIDE',
    '"agent-token": "HIDE HIDE"',
    '# token: HIDE',
    '{ token: HIDE }',
    'etcd-s3-secret-key: >-\n  HIDE\n  HIDE',
    'etcd-s3-access-key:\n  HIDE',
    'vpn-auth: name=tailscale,joinKey=HIDE',
    'datastore-endpoint: postgres://k3s:HIDE@HIDE@db:5432/k3s',
    'datastore-endpoint: mysql://k3s:HIDE@tcp(db:3306)/k3s',
    'datastore-endpoint: k3s:HIDE@tcp(db:3306)/k3s',
    'kube-apiserver-arg:\n  - oidc-client-secret=HIDE HIDE',
    '- name: oidc-client-secret\n  value: HIDE',
    'ExecStart=/bin/k3s server --token HIDE --agent-token=HIDE -t HIDE',
    "ExecStart=/bin/k3s \\\n\t'--token' \\\n\t'HIDE HIDE' \\\n\t'--agent-token=HIDE HIDE' \\",
    'Environment="K3S_TOKEN=HIDE HIDE" AWS_SECRET_ACCESS_KEY=HIDE',
    'Environment=HTTPS_PROXY=http://me:HIDE@proxy:3128',
    "command_args=\"server --token 'HIDE'",
  ])('hide the secret in %j, and keep the next line', (text) => {
    const shown = maskText(`${text}\ndisable: traefik\n`)
    expect(shown).not.toContain('HIDE')
    expect(shown).toMatch(/\*\*\*[^\n]*\n(.*\n)*disable: traefik\n$/)
  })

  it('keep the other words of a line', () => {
    expect(maskText("k3s server --token abc --disable traefik '--agent-token=x' --debug")).toBe(
      "k3s server --token *** --disable traefik '--agent-token=***' --debug",
    )
  })

  it.each([
    'secrets-encryption: true',
    'token-file: /etc/token',
    'server: https://192.0.2.1:6443',
    'pause-image: registry:5000/pause:3@sha256:abc',
    '  - anonymous-auth=false',
    'ExecStart=/bin/k3s server --secrets-encryption --disable traefik --datastore-keyfile=/k',
    'Environment=K3S_TOKEN_FILE=/etc/token',
  ])('leave %j unchanged', (text) => {
    expect(maskText(text)).toBe(text)
  })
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
