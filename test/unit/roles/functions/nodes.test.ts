import { expect, it } from 'vitest'
import { kubeLoadBalancers } from '../../../../roles/firewall/functions/load-balancers.js'
import { kubeMissingRules, kubeOutdatedRules } from '../../../../roles/firewall/functions/nftables.js'
import { kubeUnknownPeers } from '../../../../roles/firewall/functions/peers.js'
import { k3sMajorityStopped } from '../../../../roles/k3s_cluster/functions/cluster.js'
import { k3sLeavingAddresses, k3sNewServer } from '../../../../roles/k3s_cluster/functions/remove.js'
import { k3sServerSwitches } from '../../../../roles/k3s_cluster/functions/server.js'
import { k3sTokenReport, k3sTokenServer } from '../../../../roles/k3s_credentials/functions/token.js'
import {
  k3sResetRest,
  k3sResetServices,
  k3sResetUnknown,
} from '../../../../roles/k3s_reset/functions/reset.js'
import { k3sAdmission } from '../../../../roles/k3s_service/functions/server.js'
import { k3sCharts } from '../../../../roles/kube_addons/functions/charts.js'
import { k3sManifestSources, k3sUnclearManifests } from '../../../../roles/kube_addons/functions/manifests.js'
import {
  kubeFullAnswers,
  kubeQueryErrors,
  kubeQueryResults,
  kubeUnaskedServers,
} from '../../../../roles/kube_cluster/functions/answers.js'
import { kubeNodeHosts } from '../../../../roles/kube_remove/functions/remove.js'
import { kubeNotCleaned } from '../../../../roles/kube_remove/functions/scale.js'
import { hasDoneItsPart } from '../../../../roles/lib/status/verify/report.js'
import { vars } from './given.js'

it('derives server options from inventory variables', () => {
  const defaults = {
    agent_token: null,
    k3s_datastore_endpoint: null,
    k3s_network_policy: true,
    k3s_cloud_controller: true,
    k3s_helm_controller: true,
    k3s_kube_proxy: true,
    k3s_agentless: false,
    k3s_servers: ['s1', 's2'],
    k3s_server_role: 'all',
    hostvars: { s1: {}, s2: {} },
  }
  const switches = (given: object) => k3sServerSwitches(vars({ ...defaults, ...given }))
  expect(switches({})).toEqual({})
  expect(switches({ agent_token: 12, k3s_kube_proxy: false })).toEqual({
    'agent-token': '12',
    'disable-kube-proxy': true,
  })
  expect(switches({ k3s_server_role: 'control-plane' })).toEqual({ 'disable-etcd': true })
  expect(Object.keys(switches({ k3s_server_role: 'etcd' }))).toHaveLength(3)
  expect(switches({ hostvars: { s1: {}, s2: { k3s_agentless: true } } })).toEqual({
    'egress-selector-mode': 'cluster',
  })
})

it('sets a level and a version for each Pod Security admission mode', () => {
  const { defaults, exemptions } = k3sAdmission(vars({ k3s_pod_security: { enforce: 'baseline' } }))
    .plugins[0]!.configuration
  expect(defaults).toEqual({
    enforce: 'baseline',
    'enforce-version': 'latest',
    audit: 'privileged',
    'audit-version': 'latest',
    warn: 'privileged',
    'warn-version': 'latest',
  })
  expect(exemptions.namespaces).toEqual(['kube-system'])
})

it('queries servers outside the run if none in the run responds', () => {
  const hostvars = { s1: { kube_cluster_info: { answered: false, error: 'down' } }, s2: {} }
  const servers = ['s1', 's2']
  expect(kubeUnaskedServers(servers, vars(hostvars), ['s1'])).toEqual(['s2'])
  const results = kubeQueryResults(
    servers,
    vars(hostvars),
    vars({ results: [{ item: 's2', answered: true }] }),
  )
  expect(kubeQueryErrors(results)).toEqual({ s1: 'down' })
  expect(kubeFullAnswers(results, servers)).toEqual([{ item: 's2', answered: true, host: 's2' }])
  const answers = { ...hostvars, s1: { kube_cluster_info: { answered: true } } }
  expect(kubeUnaskedServers(servers, vars(answers), ['s1'])).toEqual([])
})

const leaving = {
  name: 'n2',
  host: 's2',
  server: true,
  addresses: ['10.0.0.2'],
  member: { name: 'n2-1', address: '10.0.0.2' },
}
const removal = {
  api_host: 's1',
  answering: ['s1', 's2', 's3'],
  nodes: [{ host: 's1' }, { host: 's3' }],
  leave: [leaving],
}

it('lists the addresses of a leaving node', () => {
  const given = { kube_removal: removal, kube_addresses: { s2: '10.0.0.2' }, hostvars: { s2: {} } }
  expect(k3sLeavingAddresses(vars(given))).toEqual(['n2', '10.0.0.2', 's2'])
})

it.each([
  ['s1', 's3'],
  ['s3', 's1'],
])('makes %s use the server %s after another server is removed', (host, expected) => {
  expect(k3sNewServer(vars({ kube_removal: removal, inventory_hostname: host }))).toBe(expected)
})

it('lists the remaining hosts and the hosts that were not cleaned up', () => {
  const given = {
    groups: { server: ['s1', 's2', 's3', 's4'], kube_join: ['a1'] },
    server_group: 'server',
    kube_agents: ['a1', 'a2'],
    kube_removed_nodes: [{ host: 's2' }],
    hostvars: Object.fromEntries(
      ['s1', 's3', 's4', 'a1', 'a2'].map((host) => [host, { kube_is_node: host !== 's4' }]),
    ),
    kube_removal: removal,
  }
  expect(kubeNodeHosts(vars(given))).toEqual(['s1', 's3', 's4', 'a1'])
  const hostvars = { a1: { kube_leaving_facts: { unreachable: true } }, a2: {} }
  expect(kubeNotCleaned(vars({ kube_membership: { leave: ['a1'], idle: ['a2'] }, hostvars }))).toEqual(['a1'])
})

it('finds missing and obsolete nftables rules, and always includes the first rule', () => {
  const close = [1, 2, 3].map((at) => ({ comment: `c${at}`, rule: `r${at}` }))
  const existing = { rules: [close[0]!, close[1]!, { comment: 'c3', rule: 'old' }] }
  const plan = { nftables: { close } }
  expect(kubeMissingRules(vars({ firewall_plan: plan, firewall_nft_now: existing }))).toEqual([
    close[0],
    close[2],
  ])
  const written = { results: [{}, { rules: [...close, { comment: 'gone', rule: 'r' }] }] }
  expect(kubeOutdatedRules(vars({ firewall_plan: plan, firewall_nft: written }))).toEqual(['gone'])
})

it('resolves load balancer addresses and finds peers without an address', () => {
  const given = {
    firewall_balancer: 'lb.example',
    firewall_balancer_name: 'lb.example',
    firewall_resolved: { stdout_lines: ['10.0.0.9 STREAM lb', '10.0.0.9 DGRAM', '10.0.0.1 STREAM'] },
    firewall_gone: [],
    groups: { server: ['s1'] },
    server_group: 'server',
    hostvars: { s1: { ansible_host: '10.0.0.1' } },
  }
  expect(kubeLoadBalancers(vars(given))).toEqual(['10.0.0.9'])
  const peers = [
    { host: 'a', node_ips: [], address: 'a', facts: null },
    { host: 'b', node_ips: ['fd00::1'], address: 'b', facts: null },
  ]
  expect(kubeUnknownPeers(vars({ firewall_peers: peers }))).toEqual(['a'])
})

it('lists the leftovers, unknown options and services of a reset', () => {
  expect(k3sResetRest(vars({ k3s_reset_leftovers: ['files /a', 'mounts /c', 'files /b'] }))).toBe(
    'files: /a, /b; mounts: /c',
  )
  expect(k3sResetUnknown(vars({ k3s_reset_keep: ['logs', 'log'], k3s_reset_also: ['cni', 'all'] }))).toEqual([
    'log',
    'all',
  ])
  const lines = ['service k3s-node', 'files /etc/systemd/system/k3s-old.service', 'files /etc/init.d/k3s']
  expect(k3sResetServices(vars({ k3s_reset_owned_items: lines }))).toEqual([
    'k3s',
    'k3s-agent',
    'k3s-node',
    'k3s-old',
  ])
})

it('resumes a token change on the server of the interrupted run', () => {
  const given = {
    k3s_servers: ['s1', 's2'],
    hostvars: { s1: {}, s2: {} },
    k3s_token_servers_with_old: [],
    k3s_token_servers_with_new: [],
    kube_answering: ['s1'],
  }
  expect(k3sTokenServer(vars(given))).toBe('s1')
  expect(k3sTokenServer(vars({ ...given, k3s_token_servers_with_new: ['s2'] }))).toBe('s2')
  expect(
    k3sTokenServer(
      vars({ ...given, k3s_token_servers_with_old: ['s1', 's2'], k3s_token_servers_with_new: ['s2'] }),
    ),
  ).toBe('s2')
  expect(
    k3sTokenServer(vars({ ...given, hostvars: { s1: {}, s2: { k3s_token_selected_server: 's2' } } })),
  ).toBe('s2')
})

it.each([
  [{ k3s_token_given: false }, /needs no change/],
  [{ token: 'new' }, /has the token of the inventory/],
  [{}, /on s1$/],
  [{ save_token: '/t' }, /, and in \/t$/],
])('reports the remaining steps after a token change: %j', (given, expected) => {
  const defaults = {
    k3s_token_given: true,
    token: 'old',
    k3s_token_new: 'new',
    k3s_server_data_dir: '/d',
    k3s_token_server: 's1',
    save_token: null,
  }
  expect(k3sTokenReport(vars({ ...defaults, ...given }))).toMatch(expected)
})

it.each([
  ['servers', 'server', 'Running', true],
  ['servers', 'server', 'Pending', false],
  ['clients', 'server', 'Running', true],
  ['clients', 'client', 'Running', false],
  ['clients', 'client', 'Succeeded', true],
  ['clients', 'client', 'Failed', true],
])('in stage %s, a %s pod in phase %s is done: %s', (stage, app, phase, expected) => {
  const pod = { kind: 'Pod', status: { phase }, metadata: { name: 'a', labels: { app } } } as const
  expect(hasDoneItsPart(pod, stage)).toBe(expected)
})

it('accepts a manifest as a file, a URL or objects, and reports invalid items', () => {
  const object = { apiVersion: 'v1', kind: 'Namespace', metadata: { name: 'a' } }
  const sources = k3sManifestSources(
    vars({ cluster_manifests: ['a.yaml', 'https://e/x', object, { file: 'a', url: 'b' }] }),
  )
  expect(sources.slice(0, 3)).toEqual([{ file: 'a.yaml' }, { url: 'https://e/x' }, { objects: [object] }])
  expect(k3sUnclearManifests(vars({ k3s_addons_sources: sources }))).toEqual(['{"file":"a","url":"b"}'])
  expect(k3sUnclearManifests(vars({ k3s_addons_sources: [{ file: 'a', state: 'gone' }] }))).toHaveLength(1)
})

it('serializes chart values as YAML text', () => {
  const [chart] = k3sCharts(
    vars({ cluster_charts: [{ name: 'c', values: { a: 1 }, spec: { timeout: '5m' } }] }),
  )
  expect(chart!.objects[0]!.spec).toEqual({
    chart: 'c',
    targetNamespace: 'default',
    createNamespace: true,
    valuesContent: 'a: 1',
    timeout: '5m',
  })
})

it('detects a lost etcd majority when half of the members are stopped, ignoring new servers', () => {
  const host = (service: string | null, k3s_server_role = 'all') => ({
    k3s_server_role,
    facts: { k3s: { role: service === null ? null : 'server', service } },
  })
  const isStopped = (hostvars: object, k3s_has_etcd = true) =>
    k3sMajorityStopped(
      vars({
        k3s_has_etcd,
        hostvars,
        k3s_servers: Object.keys(hostvars),
        ansible_play_hosts: Object.keys(hostvars),
      }),
    )
  const [up, down] = [host('active'), host('inactive')]
  expect(isStopped({ a: down, b: down, c: down })).toBe(true)
  expect(isStopped({ a: up, b: down })).toBe(true)
  expect(isStopped({ a: up, b: up, c: down })).toBe(false)
  expect(isStopped({ a: up, b: host(null), c: host(null) })).toBe(false)
  expect(isStopped({ a: up, b: up, c: down, d: host('inactive', 'control-plane') })).toBe(false)
  expect(isStopped({ a: down })).toBe(false)
  expect(isStopped({ a: down, b: down }, false)).toBe(false)
})
