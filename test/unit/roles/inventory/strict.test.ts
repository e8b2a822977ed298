import { describe, expect, it } from 'vitest'
import { cluster, findings } from './findings.js'

const severities = (...args: Parameters<typeof findings>) =>
  findings(...args).map((line) => /error|warning/.exec(line)![0])

describe('a setting without effect', () => {
  it.each([
    ['firewall_enabel: true'],
    ['agent_tokn: secret'],
    ['k3s_pod_securty: { enforce: restricted }'],
    ['kubeadm_encrypt_secrets: true'],
    ['distribution: k8s'],
    ['k3s_state: uninstalled'],
    ['cluster_manifests: [a.yaml]', 'cluster_manifests: []'],
    ['container_runtime: docker', 'registries_config_yaml: { mirrors: { a: {} } }'],
  ])('%s stops apply, and no restore', (...lines) => {
    expect(severities(cluster(...lines), { playbook: 'apply.yaml' })).toEqual(['error'])
    expect(severities(cluster(...lines), { playbook: 'restore.yaml' })).toEqual(['warning'])
  })

  it('stops a run that does not read group_vars', () => {
    const files = { 'playbooks/group_vars/all.yaml': 'server_config_yaml: { secrets-encryption: true }\n' }
    expect(findings(cluster(), { files })).toEqual([expect.stringMatching(/error: .*group_vars is not read/)])
  })

  it('passes if it is repeated with the same value, or asks for what tsplay does', () => {
    expect(findings(cluster('api_port: 6443', 'api_port: 6443', 'k3s_state: installed'))).toEqual([])
  })

  it("passes as the user's own name", () => {
    const names = ['firewall_enabel', 'node_labels', 'k3s_state', 'k3s_charts', 'kubeadm_version']
    const lines = [...names.map((name) => `${name}: x`), `tsplay_own_names: [${names}, workers]`]
    const inventory = cluster(...lines).replace('agent:', 'workers:')
    expect(findings(inventory)).toEqual([])
  })

  it("is only a warning in the user's own playbook", () => {
    const files = { 'site.yaml': '- { hosts: all, roles: [firewall] }\n' }
    const inventory = cluster('firewall_enabel: true', 'a: 1', 'a: 2')
    expect(severities(inventory, { playbook: 'site.yaml', files })).toEqual(['warning', 'warning'])
  })
})

describe('consent in the inventory', () => {
  it.each([
    ['confirm: shop', 'reset'],
    ['confirm: shop', 'restore'],
    ['other_cluster: true', 'restore'],
    ['delete_stale: yes', 'restore'],
    ['force: true', 'certificates'],
    ['discard_volumes: true', 'remove-node'],
    ['discard_data: "{{ facts.anything }}"', 'apply'],
    ['prune: true', 'scale'],
    ['replace_context: true', 'kubeconfig'],
    ['cluster_force_drain: true', 'reboot'],
    ['firewall_cut_clients: true', 'apply'],
  ])('%s stops %s', (line, name) => {
    expect(findings(cluster(line), { playbook: `${name}.yaml` })).toEqual([
      expect.stringMatching(/error: .* in the inventory would let every run/),
    ])
  })

  it("stops the user's own playbook with a shipped role", () => {
    const files = { 'site.yaml': '- { hosts: all, roles: [k3s_reset] }\n' }
    expect(severities(cluster('k3s_reset_force: true'), { playbook: 'site.yaml', files })).toEqual(['error'])
  })

  it('does not stop a backup, or concern other hosts', () => {
    expect(severities(cluster('confirm: shop'), { playbook: 'backup.yaml' })).toEqual(['warning'])
    expect(findings(`${cluster()}web: { hosts: { w1: { force: true } } }\n`)).toEqual([])
  })
})
