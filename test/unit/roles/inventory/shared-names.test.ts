import { expect, it } from 'vitest'
import { cluster, findings, firstLine } from './findings.js'

const names =
  `node_labels node_taints zone_label pool_sizes agents_at_once upgrade_drain drain drain_timeout member_timeout
  successor_timeout reboot_timeout before_node after_node pause_image manifests charts namespaces addons_timeout verify_checks
  verify_image verify_namespace verify_timeout remove_names remove_force scale_pool scale_replicas scale_prune scale_old`
    .split(/\s+/)
    .map((rest) => [`k3s_${rest}`, `cluster_${rest}`])
    .concat([
      ['k3s_zone', 'cluster_node_zone'],
      ['k3s_region', 'cluster_node_region'],
    ])

it('refuses each shared setting with the prefix of k3s, and names the setting', () => {
  expect(findings(cluster(...names.map(([name]) => `${name}: 1`)))).toEqual(
    names.map(
      ([name, meant], index) =>
        `${firstLine + index} error: '${name}' is not a setting: the setting is '${meant}' (rename it to '${meant}')`,
    ),
  )
})

it.each([
  ...['apply', 'addons', 'scale', 'replace', 'upgrade', 'prepare', 'token'].map((name) => [name, 'error']),
  ...['status', 'restore', 'certificates', 'start'].map((name) => [name, 'warning']),
])('%s.yaml reports it as %s', (name, severity) => {
  expect(findings(cluster('k3s_charts: []'), { playbook: `${name}.yaml` })).toEqual([
    expect.stringContaining(`${severity}: 'k3s_charts' is not a setting`),
  ])
})

const own = (text: string) => ({ playbook: 'site.yaml', files: { 'site.yaml': text } })

it.each([
  ['-e', cluster(), { extraVars: { k3s_charts: [] } }],
  [
    'a playbook that lists a role',
    cluster('k3s_charts: []'),
    own('- { hosts: server, roles: [kube_addons] }\n'),
  ],
  [
    'the vars of a play',
    cluster(),
    own('- { hosts: server, vars: { k3s_charts: [] }, roles: [kube_addons] }\n'),
  ],
  [
    'the vars of an import',
    cluster(),
    own('- { import_playbook: tsplay/addons.yaml, vars: { k3s_charts: [] } }\n'),
  ],
  [
    'set_fact',
    cluster(),
    own(
      '- { hosts: server, tasks: [set_fact: { k3s_charts: [] }] }\n- import_playbook: tsplay/addons.yaml\n',
    ),
  ],
  ['an inventory that also reads it', cluster('k3s_charts: []', 'count: "{{ k3s_charts | length }}"'), {}],
])('refuses it in %s', (_, inventory, options) => {
  expect(findings(inventory, options)).toEqual([
    expect.stringMatching(/error: .*'k3s_charts' is not a setting/),
  ])
})

it("accepts the user's own variable of that name, if the setting is set too", () => {
  expect(findings(cluster('k3s_charts: []', 'cluster_charts: "{{ k3s_charts }}"'))).toEqual([])
})
