import { expect, it } from 'vitest'
import { cluster, findings, firstLine } from './findings.js'

it.each<Record<string, string | null>>([
  {
    'k3s_disable: [local-path]': "error: .*'local-path'.* no such component .*'local-storage'",
    'extra_server_args: --disable=servicelb,treafik': "error: .*did you mean 'traefik'",
    'k3s_servicelb_pool: edge': 'error: .*needs servicelb',
    'k3s_helm_controller: false': null,
    'k3s_traefik_values: { a: 1 }': 'error: .*needs helm-controller',
  },
  {
    'server_config_yaml: "{ disable-helm-controller: true, disable: coredns }"': null,
    'cluster_charts: [{ name: a }]': "error: .*which 'server_config_yaml' disables",
    'cluster_dns_nodes_per_replica: 8': 'error: .*is disabled',
    'force: yes': "error: 'force' in the inventory .*-e force=true",
    'prune_nodes: true': "error: 'prune_nodes' in the inventory .*prune_nodes=true",
    'discard_data: false': null,
  },
  {
    'discard_sources: [db]': "error: 'discard_sources' in the inventory .*with their data",
    'rerun_jobs: []': null,
    'extra_server_args: --disable=traefik': null,
    'k3s_traefik_values: { a: 1 }': 'error: .*needs traefik',
  },
])('reports components and consent at their lines: %#', (lines) => {
  expect(findings(cluster(...Object.keys(lines))).sort()).toEqual(
    Object.values(lines).flatMap((text, at) =>
      text ? expect.stringMatching(`^${firstLine + at} ${text}`) : [],
    ),
  )
})

it('accepts empty settings of disabled components, and consent from the command line', () => {
  const lines = [
    'k3s_disable: [servicelb, gateway-api-crd]',
    'k3s_helm_controller: false',
    'cluster_charts: []',
    'k3s_servicelb: false',
  ]
  expect(findings(cluster(...lines), { extraVars: { discard_volumes: true } })).toEqual([])
})

it('lets a backup run with a setting for a disabled component', () => {
  const inventory = cluster('k3s_traefik_values: { a: 1 }', 'k3s_disable: [traefik]')
  expect(findings(inventory, { playbook: 'backup.yaml' })).toEqual([expect.stringMatching('5 warning')])
})

it.each([
  ['k3s_kube_proxy: false'],
  ['extra_server_args: --disable-kube-proxy'],
  ['kubeadm_cluster_config: { proxy: { disabled: true } }', 'distribution: kubeadm'],
])('refuses lists that a replacement of kube-proxy would bypass: %s', (...lines) => {
  const withList = (list: string) => findings(cluster(list, ...lines))
  expect(withList('firewall_web_from: [192.0.2.1]')).toEqual([
    expect.stringMatching('5 error: .*kube-proxy is off'),
  ])
  expect(withList('firewall_node_ports_from: [192.0.2.1]')).toEqual([expect.stringMatching('5 error')])
  expect(withList('firewall_web_from: [any]')).toEqual([])
  expect(withList('firewall_api_from: [192.0.2.1]')).toEqual([])
})

it('refuses a list with manage_firewall: false, but lets other commands run', () => {
  const inventory = cluster('firewall_api_from: [192.0.2.1]', 'manage_firewall: false')
  expect(findings(inventory)).toEqual([expect.stringMatching('5 error: .*manage_firewall is false')])
  expect(findings(inventory, { playbook: 'backup.yaml' })).toEqual([expect.stringMatching('5 warning')])
})

it('refuses firewall_web_enforce, which cannot turn a list off', () => {
  const found = findings(cluster('firewall_web_enforce: false', 'firewall_web_from: [192.0.2.1]'))
  expect(found).toEqual([expect.stringMatching("5 error: nothing uses the variable 'firewall_web_enforce'")])
})
