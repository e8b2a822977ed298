import { describe, expect, it } from 'vitest'
import { cluster, findings } from './findings.js'

const invented =
  `cluster_node_annotations firewall_ssh_from k3s_disable_traefik firewall_api_allow cluster_backup_keep
  firewall_web_allow kubeadm_audit_log node_prep_timezone preflight_cpus api_vip_interface_name kube_audit k3s_upgrade
  K3S_AUDIT`.split(/\s+/)
const lines = (names: readonly string[]) => names.map((name) => `${name}: 1`)

describe("a name with one of tsplay's prefixes that nothing reads", () => {
  it.each([
    ['apply.yaml', 'error'],
    ['status.yaml', 'warning'],
  ])('gives %s one %s with all such names', (playbook, severity) => {
    const names = invented.map((name) => `'${name}'`).join(', ')
    expect(findings(cluster(...lines(invented)), { playbook })).toEqual([
      expect.stringContaining(`5 ${severity}: nothing uses the variables ${names} (`),
    ])
  })

  it('is refused in -e, and if only a comment, a key or a default has it', () => {
    const files = {
      'roles/own/defaults/main.yml': 'cluster_team: a\n',
      'roles/own/tasks/main.yml': '# {{ cluster_team }}\n- debug: { msg: cluster_team }\n',
    }
    expect(findings(cluster(), { files, extraVars: { cluster_team: 'a' } })).toEqual([
      expect.stringContaining("error: on the command line: nothing uses the variable 'cluster_team'"),
    ])
  })

  it('passes with the one line that the refusal shows', () => {
    const foreign = lines(['cluster_team', 'k3s_notes', 'node_labels', 'metal_lb_mode', 'kube_old'])
    const found = findings(cluster(...foreign, 'tsplay_own_names: [kube_old]'))
    const shown = found.flatMap((text) => text.match(/tsplay_own_names: \[.*\]/) ?? [])
    expect(shown).toHaveLength(1)
    expect(findings(cluster(...foreign, ...shown))).toEqual([])
  })
})

describe('a name that something reads', () => {
  it("passes in the user's hooks, templates, roles and values", () => {
    const files = {
      'ops/before.yaml': `- { debug: { msg: "{{ cluster_a }}" }, when: cluster_b is defined }
- template: { src: motd.conf, dest: /etc/motd }
- include_tasks: more/next.yaml
`,
      'ops/templates/motd.conf': '{{ cluster_c | default(1) }}',
      'ops/more/next.yaml': '- debug: { msg: <%= vars.cluster_d %> }\n',
      'config/k3s.j2': 'a: {{ k3s_e }}',
      'roles/own/tasks/main.yml': '- assert: { that: [firewall_f > 0] }\n',
      'roles/own/templates/a': "{{ hostvars[inventory_hostname]['kube_g'] }}",
      'site.yml': '- { hosts: all, tasks: [debug: { var: cluster_h }] }\n',
    }
    const names = 'cluster_a cluster_b cluster_c cluster_d k3s_e firewall_f kube_g cluster_h cluster_i'.split(
      ' ',
    )
    const readers = [
      'cluster_before_node: ops/before.yaml',
      `text: "{{ lookup('template', inventory_dir ~ '/config/k3s.j2') }} {{ cluster_i }}"`,
    ]
    expect(findings(cluster(...lines(names), ...readers), { files })).toEqual([])
  })

  it('passes if it belongs to a public firewall role, to k3s-ansible, or to another command', () => {
    const names = [
      'firewall_allowed_tcp_ports',
      'firewall_state',
      'firewall_services',
      'firewall_v4_host_rules',
    ]
    const inventory = cluster(...lines(names), 'cluster_force_drain: false', 'k3s_wait_ready: false')
    expect(findings(inventory, { playbook: 'addons.yaml' })).toEqual([])
    expect(findings(inventory, { playbook: 'status.yaml' })).toEqual([])
  })
})
