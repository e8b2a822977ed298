import { describe, expect, it } from 'vitest'
import { parse } from 'yaml'
import { adoptedState, type Candidate } from '../../../../roles/lib/kubeadm/adopt/adoption.js'
import { describeCluster } from '../../../../roles/lib/kubeadm/adopt/describe.js'
import { plannedChanges } from '../../../../roles/lib/kubeadm/adopt/planned.js'
import { refusalOf } from '../../../../roles/lib/kubeadm/adopt/refusal.js'
import { foundNode, manifestPath } from '../../../../roles/lib/kubeadm/found.js'
import type { Texts } from '../../../../roles/lib/kubeadm/node-files.js'
import {
  candidate,
  cluster,
  clusterNode,
  document,
  edited,
  filesOf,
  readForeignNode,
  request,
} from './foreign.js'
import { fresh, joined, plan } from './given.js'

const suggestedInventory = (refusal: string | null) =>
  parse(/^(vars|hosts):\n(^( |hosts:).*\n?)+/m.exec(refusal!)![0])
const withFlag = (name: string, text: string) => edited(name, /( +)- (etcd|kube-.*)\n/, `$&$1- ${text}\n`)
const withClusterConfig = (config: object) => ({ vars: { kubeadm_cluster_config: config } })
const withHostVars = (variables: object) => ({ hosts: { s1: variables } })
const proxied = edited(
  'kube-apiserver',
  /( +)image:/,
  '$1env: [{ name: HTTPS_PROXY, value: "http://u:hunter2@proxy" }]\n$&',
)

describe('the suggested inventory lines', () => {
  it.each<[string, Texts, object]>([
    [
      'an added flag',
      withFlag('kube-apiserver', '--event-ttl=2h'),
      withClusterConfig({ apiServer: { extraArgs: { 'event-ttl': '2h' } } }),
    ],
    [
      'a changed flag, but not the probe derived from it',
      edited('kube-scheduler', /127\.0\.0\.1/g, '0.0.0.0'),
      withClusterConfig({ scheduler: { extraArgs: { 'bind-address': '0.0.0.0' } } }),
    ],
    [
      'a different etcd version',
      edited('etcd', '3.5.21', '3.5.26'),
      withClusterConfig({ etcd: { local: { imageTag: '3.5.26-0' } } }),
    ],
    [
      'an etcd directory moved by a restore',
      edited('etcd', ' path: /var/lib/etcd', ' path: /srv/restored'),
      withClusterConfig({ etcd: { local: { dataDir: '/srv/restored' } } }),
    ],
    [
      'a flag that contains the address of the server',
      withFlag('etcd', '--listen-metrics-urls=http://192.0.2.11:2381'),
      withHostVars({
        kubeadm_patches: [
          {
            target: 'etcd',
            type: 'json',
            patch: [
              {
                op: 'add',
                path: '/spec/containers/0/command/-',
                value: '--listen-metrics-urls=http://192.0.2.11:2381',
              },
            ],
          },
        ],
      }),
    ],
    [
      'any other edit to a manifest',
      edited('kube-scheduler', /$/, '  priority: 7\n'),
      withHostVars({
        kubeadm_patches: [{ target: 'kube-scheduler', type: 'strategic', patch: { spec: { priority: 7 } } }],
      }),
    ],
    [
      'flags in /etc/default/kubelet',
      {
        '/etc/default/kubelet': "# --v=9\nKUBELET_EXTRA_ARGS='--v 2 \\\n  --node-labels=a=b --fail-swap-on'",
      },
      withHostVars({ kubeadm_kubelet_args: { v: '2', 'node-labels': 'a=b', 'fail-swap-on': 'true' } }),
    ],
    [
      'a file in --config-dir',
      { '/etc/default/kubelet': 'KUBELET_EXTRA_ARGS=--config-dir=/etc/k/', '/etc/k/1.conf': 'maxPods: 9' },
      withHostVars({ kubeadm_kubelet_config: { maxPods: 9 } }),
    ],
    [
      'the node name and the runtime',
      {
        '/etc/default/kubelet':
          'KUBELET_EXTRA_ARGS=--hostname-override=Main --container-runtime-endpoint=/run/crio/crio.sock',
      },
      withHostVars({ kubeadm_hostname: 'main', container_runtime: 'crio' }),
    ],
    [
      'binaries installed without packages',
      { package: undefined },
      withHostVars({ kubeadm_install: 'binaries', kubeadm_bin_dir: '/usr/bin' }),
    ],
  ])('cover %s', (_, edits, lines) => {
    expect(suggestedInventory(refusalOf(request([candidate('s1', edits)])))).toEqual(lines)
  })

  it('omit settings that stay in the kubelet ConfigMap, unless the inventory changes them', () => {
    expect(refusalOf(request([candidate('s1'), candidate('a1')]))).toBeNull()
    const changed = candidate('s1', {}, { kubelet: { maxPods: 20, podPidsLimit: 9 } })
    expect(suggestedInventory(refusalOf(request([changed])))).toEqual(
      withHostVars({ kubeadm_kubelet_config: { maxPods: 150, podPidsLimit: 9 } }),
    )
  })

  it('mask secrets, but still require the correct value', () => {
    const withValue = (value: string) => {
      const patch = {
        spec: { containers: [{ name: 'kube-apiserver', env: [{ name: 'HTTPS_PROXY', value }] }] },
      }
      return refusalOf(
        request([candidate('s1', proxied, { patches: [{ target: 'kube-apiserver', patch }] })]),
      )
    }
    expect(withValue('http://u:hunter2@proxy')).toBeNull()
    expect(withValue('http://u:hunter3@proxy')).toMatch(/value: SECRET-/)
    expect(withValue('http://u:hunter3@proxy')).not.toMatch(/hunter/)
  })
})

describe('discard_settings', () => {
  it('permits dropping settings, including those without an inventory variable', () => {
    const nodes = [candidate('s1', edited('kube-apiserver', '--allow-privileged=true', '--event-ttl=2h'))]
    expect(refusalOf(request(nodes))).toMatch(
      /lacks the flag --allow-privileged.*event-ttl.*discard_settings/s,
    )
    expect(refusalOf(request(nodes, { discard: true }))).toBeNull()
  })

  it('never replaces the pod network or the API address', () => {
    const node = candidate(
      's1',
      {},
      { network: 'flannel', cluster: { ...document, controlPlaneEndpoint: 'api:6443' } },
    )
    const refusal = refusalOf(request([node], { discard: true }))
    expect(suggestedInventory(refusal)).toEqual({
      vars: { api_endpoint: '192.0.2.11', kubeadm_pod_network: 'none' },
    })
    expect(refusal).not.toMatch(/discard_settings/)
  })

  it.each<[Texts, RegExp]>([
    [{ '/etc/default/kubelet': 'KUBELET_EXTRA_ARGS=--root-dir=/data' }, /--root-dir=\/data/],
    [
      { '/etc/systemd/system/kubelet.service.d/override.conf': 'ExecStart=' },
      /rename it to 15-override.conf/,
    ],
    [{ missing: '/etc/kubernetes/pki/ca.key' }, /ca.key is missing/],
    [{ kubeadm: 'v1.34.3' }, /finish that upgrade/],
    [{ [manifestPath('etcd')]: 'spec: [' }, /etcd.yaml is not valid YAML/],
  ])('does not override the error for %j', (edits, reason) => {
    expect(refusalOf(request([candidate('s1', edits)], { discard: true }))).toMatch(reason)
  })
})

it('cluster.yaml refuses to adopt a node with a different release, and upgrade.yaml refuses to add settings', () => {
  const newer = candidate('a1', {}, { release: 'v1.34.3' })
  expect(refusalOf(request([newer]))).toMatch(/runs v1.33.4, not v1.34.3/)
  expect(refusalOf(request([newer], { discard: true }))).toMatch(/runs v1.33.4, not v1.34.3/)
  expect(refusalOf(request([newer], { mode: 'upgrade' }))).toBeNull()
  const added = candidate('a1', {}, { release: 'v1.34.3', kubeletArgs: { v: 2 } })
  expect(refusalOf(request([added], { mode: 'upgrade' }))).toMatch(/kubeadm_kubelet_args would add/)
})

describe('the adoption plan', () => {
  const planned = (node: Candidate) => {
    const facts = { foreign: true, etcd_dir: '/var/lib/etcd', has_data: true, state: adoptedState(node) }
    return fresh(node.host, facts, node.wanted)
  }

  it('restarts only the kubelets', () => {
    expect(plan([candidate('s1'), candidate('a1')].map(planned))).toMatchObject({
      ...{
        problems: '',
        init: [],
        configure: [],
        upload: [],
        upgrade: [],
        join_agents: [],
        join_servers: [],
      },
      ...{ server_kubelets: ['s1'], agent_kubelets: ['a1'] },
    })
  })

  it('applies settings that the inventory adds, and leaves etcd running', () => {
    const scheduler = { extraArgs: [{ name: 'v', value: '2' }] }
    const node = candidate('s1', {}, { cluster: { ...document, ...{ scheduler } } })
    expect(plan([planned(node)])).toMatchObject({
      configure: ['s1'],
      upload: ['s1'],
      changes_etcd: false,
      restarts_proxy: false,
    })
  })

  it('lets scale.yaml join agents, but not servers, before the adoption', () => {
    const server = candidate('s1')
    const scaled = (name: string) =>
      plan([planned(server), fresh(name, {}, { cluster: document })], { mode: 'scale' })
    expect(scaled('a1')).toMatchObject({ problems: '', join_agents: ['a1'], server_kubelets: [] })
    expect(scaled('s2').problems).toMatch(/run cluster.yaml/)
  })
})

it('rejects changes to the etcd directory and the advertised address', () => {
  const moved = { ...joined('s1').wanted, etcd_dir: '/srv/etcd' }
  expect(plan([{ ...joined('s1'), wanted: moved }]).problems).toMatch(
    /dataDir \/var\/lib\/etcd, which cannot change/,
  )
  expect(plan([joined('s1', { advertise: '10.9.0.1' })]).problems).toMatch(
    /kubeadm_advertise_address 192.0.2.11/,
  )
})

it('reads the release, port and etcd host directory of a server', () => {
  expect(foundNode(filesOf('s1', edited('etcd', ' path: /var/lib/etcd', ' path: /srv/etcd')))).toMatchObject({
    ...{ name: 's1', server: true, bin: '/usr/bin', endpoint: '192.0.2.11:6443', port: 6443 },
    ...{ release: 'v1.33.4', api_release: 'v1.33.4', etcd_dir: '/srv/etcd', errors: [] },
  })
})

it.each([true, false])('describes resolvConf unless tsplay has set it: %s', (hasOwnResolver) => {
  const running = (resolvConf: string) => ({ kubelet: { flags: {}, config: { resolvConf } } })
  const [plain, resolved] = ['/etc/resolv.conf', '/run/systemd/resolve/resolv.conf']
  const path = '/var/lib/kubelet/config.yaml'
  const nodes = [
    clusterNode('s1', running(plain)),
    clusterNode('a1', running(plain)),
    clusterNode('a2', running(resolved)),
  ]
  const description = describeCluster({
    cluster: { ...cluster, nodes },
    server: readForeignNode('s1', { [path]: `${filesOf('s1')[path]}\nresolvConf: ${plain}\n` }),
    ...{ recorded: {}, nftables: false, hasOwnResolver },
  })
  const values = description.nodes.map(({ variables }) => Object(variables.kubeadm_kubelet_config).resolvConf)
  expect(values).toEqual(hasOwnResolver ? [undefined, undefined, resolved] : [plain, plain, resolved])
})

it('describes a cluster with the settings of each kubelet and without secrets', () => {
  const running = (config: object, flags = {}) => ({
    kubelet: { flags, config: { cgroupDriver: 'systemd', maxPods: 150, port: 10250, ...config } },
  })
  const nodes = [
    clusterNode('s1', running({})),
    clusterNode('a1', running({ maxPods: 9 }, { v: '2' })),
    clusterNode('a2'),
  ]
  const description = describeCluster({
    cluster: { ...cluster, nodes },
    ...{ server: readForeignNode('s1', proxied), recorded: null, nftables: false },
  })
  expect(description.variables).toEqual({
    ...{
      distribution: 'kubeadm',
      kubeadm_version: 'v1.33.4',
      api_endpoint: '192.0.2.11',
      kubeadm_install: 'packages',
    },
    ...{
      kubeadm_pod_network: 'none',
      kubeadm_pod_subnet: '10.244.0.0/16',
      kubeadm_service_subnet: '10.96.0.0/12',
    },
    kubeadm_kubelet_config: { maxPods: 150 },
  })
  expect(description.nodes[1]).toEqual({
    ...{ name: 'a1', address: '192.0.2.21', server: false },
    variables: {
      kubeadm_hostname: 'a1',
      cluster_node_ip: '192.0.2.21',
      kubeadm_kubelet_config: { maxPods: 9 },
      kubeadm_kubelet_args: { v: '2' },
    },
  })
  expect(description.notes.join()).toMatch(/kubelets of a2 did not report.*HTTPS_PROXY is secret/)
  expect(JSON.stringify(description)).not.toMatch(/hunter2|SECRET-/)
})

it('lists the settings that an adoption changes, with secrets masked', () => {
  const changes = (node: Candidate) => plannedChanges(node, request([node]))
  expect(changes(candidate('s1'))).toEqual([])
  expect(
    changes(candidate('s1', withFlag('kube-apiserver', '--event-ttl=2h'), { kubelet: { maxPods: 77 } })),
  ).toEqual([
    { name: 'kubeadm_cluster_config.apiServer.extraArgs.event-ttl', before: '2h', after: null },
    { name: 'kubeadm_kubelet_config.maxPods', before: '150', after: '77' },
  ])
  expect(JSON.stringify(changes(candidate('s1', proxied)))).toMatch(
    /^(?!.*(hunter2|SECRET)).*HTTPS_PROXY.*\*\*\*/,
  )
})
