import { resolve } from 'node:path'
import { describe, expect, it } from 'vitest'
import { apiVipProblem } from '../../../../roles/api_vip/functions/address.js'
import { readVersion } from '../../../../runner/version.js'
import { runInFolder, temporaryFolder } from '../../../support/playbook.js'

const shipped = (name: string) =>
  `- import_playbook: ${resolve(import.meta.dirname, '../../../../playbooks', name)}\n`

/** Nothing listens on this port, so any attempt to connect marks the host unreachable. */
const login = { ansible_host: '127.0.0.1', ansible_port: 1 }

/** Runs a shipped playbook by its name, or the text of another playbook. */
async function run(playbook: string, inventory: object, files: Record<string, string> = {}) {
  const isText = playbook.includes('\n')
  const dir = temporaryFolder({
    'inventory.yaml': JSON.stringify(inventory),
    'play.yaml': playbook,
    ...files,
  })
  const args = [
    '-i',
    `${dir}/inventory.yaml`,
    '--timeout',
    '1',
    ...(isText ? ['play.yaml'] : playbook.split(' ')),
  ]
  const ran = await runInFolder(dir, args, {})
  return { ...ran, text: (ran.stdout + ran.stderr).replace(/\s+/g, ' ') }
}

const show = (value: string) =>
  `- { description: Shows a value., tsplay_version: ${readVersion()} }\n${shipped('parts/shared/kubespray.yaml')}- { hosts: all, gather_facts: false, roles: [kube_cluster], tasks: [{ debug: { msg: "<%= toJson(${value}) %>" } }] }`

describe('validation before connecting', () => {
  const inventory = (vars: object) => ({
    server: { hosts: { s1: login }, vars: { distribution: 'kubeadm', kubeadm_version: 'v1.34.3', ...vars } },
  })

  it.each(['token', 'stop', 'start', 'secrets-encryption', 'rootless'])(
    '%s.yaml refuses kubeadm',
    async (name) => {
      const ran = await run(`${name}.yaml`, inventory({}))
      expect(ran.text).toContain('only for k3s')
      expect(ran.stats).toMatchObject({ s1: { unreachable: 0, failed: 1 } })
    },
  )

  it.each([
    [{ kubeadm_version: null }, 'kubeadm_version is not set'],
    [{ kubeadm_version: 'v1.30.1' }, 'too old'],
    [{ kubeadm_cluster_config: { networking: {} } }, 'cannot set networking'],
    [{ kubeadm_kubelet_config: { cgroupDriver: 'cgroupfs' } }, 'use cgroup_driver'],
    [{ kubeadm_patches: [{ target: 'apiserver', patch: {} }] }, 'each item of kubeadm_patches'],
    [{ kubeadm_patches: [{ target: 'kubeproxydaemonset', patch: {} }] }, 'kubeproxydaemonset before v1.37'],
    [{ kubeadm_version: 'v1.37.1', kubeadm_kubelet_args: { containerd: '/a' } }, 'remove containerd'],
    [{ kubeadm_external_ca: true }, 'set cluster_ca_dir'],
    [
      { kubeadm_backup_schedule: 'daily', kubeadm_cluster_config: { etcd: { external: {} } } },
      'cannot save an etcd',
    ],
    [{ airgap_dir: 'missing' }, 'airgap_dir has no directory'],
  ])('cluster.yaml reports %j', async (vars, message) => {
    const ran = await run('cluster.yaml', inventory(vars))
    expect(ran.text).toContain(message)
    expect(ran.stats).toMatchObject({ s1: { unreachable: 0, failed: 1 } })
  })
})

describe('inventories that still select k3s', () => {
  it.each([
    { server: { hosts: { s1: login }, vars: { distribution: 'debian' } } },
    { kube_control_plane: { hosts: { s1: login } }, all: { vars: { server_group: 'kube_control_plane' } } },
  ])('%j', async (inventory) => {
    expect((await run(show('kube_distribution'), inventory)).messages).toEqual(['s1: "k3s"'])
  })
})

describe('a kubespray inventory', () => {
  const inventory = {
    kube_control_plane: { hosts: { n1: { ...login, ip: '10.0.0.1' } } },
    kube_node: { hosts: { n1: null, n2: login } },
    etcd: { hosts: { n1: null } },
  }
  const vars = (text: string) => ({
    'group_vars/k8s_cluster/k8s-cluster.yml': `kube_version: 1.34.3\n${text}`,
  })

  it.each(['apply', 'cluster', 'upgrade', 'addons', 'scale', 'replace', 'remove-node'])(
    'does not get the request of %s.yaml as its own variables',
    async (name) => {
      const playbook = `${name}.yaml${name === 'remove-node' ? ' -e node=n2' : ''}`
      const { text } = await run(playbook, inventory, vars('tls_min_version: a'))
      expect(text).toMatch(/do not configure the cluster: tls_min_version[.\\"]/)
    },
  )

  it('is translated, including the variables of k8s_cluster', async () => {
    const values =
      '[kube_distribution, kube_release, kube_is_server, kubeadm_runs_pods, api_endpoint, kube_networks.pods[0], kube_networks.domain]'
    const ran = await run(
      show(values),
      inventory,
      vars(
        'cluster_name: shop.local\ndns_domain: "{{ cluster_name }}"\nenable_nodelocaldns: true\nndots: 2\nkube_log_level: 4\nmetallb_enabled: false',
      ),
    )
    expect(ran.messages).toContain(
      'n1: ["kubeadm","v1.34.3",true,true,"10.0.0.1","10.233.64.0/18","shop.local"]',
    )
    expect(ran.text).toMatch(/does not install them: enable_nodelocaldns(?![\w,])/)
    expect(ran.text).toMatch(/do not configure the cluster: kube_log_level(?![\w,])/)
  })

  it('gives the API servers the hosts of a separate group etcd', async () => {
    const etcd = { hosts: { e1: { ...login, ip: '10.0.0.9' } } }
    const ran = await run(
      show('kubeadm_cluster_document.etcd.external.endpoints'),
      { ...inventory, etcd },
      vars(''),
    )
    expect(ran.messages).toContain('n1: ["https://10.0.0.9:2379"]')
  })

  it('has its auditing, Cilium, kube-vip, proxy and etcd directory settings translated', async () => {
    // Single words of the audit policy must not be masked, although kubeadm_files is secret.
    const values = `[kubeadm_url, api_vip, kubeadm_patches, fromYaml(kubeadm_files['audit.yaml']).rules[0].level, kubeadm_cluster_config.apiServer.extraVolumes[0].mountPath,
      vars.cluster_charts[0].version, kubeadm_cluster_config.proxy, kubeadm_etcd_dir, kubeadm_download_environment]`
    const text = `kubernetes_audit: true
audit_policy_custom_rules: "- level: Request"
kube_network_plugin: cilium
cilium_version: v1.18.2
cilium_kube_proxy_replacement: true
kube_vip_enabled: true
kube_vip_controlplane_enabled: true
kube_vip_address: 10.0.0.9
loadbalancer_apiserver: { address: "{{ kube_vip_address }}", port: 6443 }
https_proxy: http://proxy:3128
etcd_data_dir: /srv/etcd
kubeadm_patches: { enabled: false, source_dir: patches }`
    const ran = await run(show(values.replace(/\s+/g, ' ')), inventory, vars(text))
    expect(ran.exitCode, ran.text).toBe(0)
    expect(JSON.parse(ran.messages.findLast((line) => line.startsWith('n1: '))!.slice(4))).toEqual([
      ...['https://10.0.0.9:8443', '10.0.0.9', [], 'Request', '/var/log/audit'],
      ...['1.18.2', { disabled: true }, '/srv/etcd', { https_proxy: 'http://proxy:3128' }],
    ])
  })

  it.each([
    [
      inventory,
      'tls_min_version: VersionTLS13',
      'do not configure the cluster: tls_min_version. Delete them',
    ],
    [inventory, 'discard_data: true', "'discard_data' in the inventory would let every run"],
    [inventory, 'kube_network_plugin: kube-ovn', 'kube_network_plugin kube-ovn is not supported'],
    [inventory, 'kubeadm_patches: { enabled: true }', 'make it a list of the patches'],
    [inventory, 'kubernetes_audit: true\nkubeadm_files: {}', 'kubernetes_audit cannot be combined'],
    [{ ...inventory, etcd: { hosts: { n2: null } } }, '', 'the group etcd differs'],
    [
      {
        ...inventory,
        kube_control_plane: { hosts: { n1: null, n2: null } },
        etcd: { hosts: { n1: null, n2: null, n3: null } },
      },
      '',
      'give both groups the hosts n1, n2, n3',
    ],
  ])('is rejected if a setting cannot be translated: %#', async (hosts, text, message) => {
    const ran = await run('cluster.yaml', hosts, vars(text))
    expect([ran.exitCode, ran.text]).toEqual([2, expect.stringContaining(message)])
  })
})

it.each([
  [{}, /^null$/],
  [{ api_vip: 'api.example.com' }, /not an IPv4 address/],
  [{ api_vip: '10.0.0.1' }, /the address of s1/],
  [{ api_vip: '10.0.1.9' }, /in no network/],
  [{ api_port: 6443 }, /port of the API server/],
])('validates api_vip with %j', (changes, expected) => {
  const facts = {
    init: 'systemd',
    network: { interfaces: [{ name: 'eth0', networks: ['10.0.0.1/24', '10.0.1.9/32'] }] },
  }
  const given = {
    api_vip: '10.0.0.9',
    api_port: 8443,
    facts,
    kube_ports: { api: 6443 },
    kube_addresses: { s1: '10.0.0.1' },
  }
  expect(String(apiVipProblem({ ...given, ...changes }))).toMatch(expected)
})
