import { resolve } from 'node:path'
import { describe, expect, it } from 'vitest'
import { strayWord } from '../../../../roles/lib/ownership/k3s/flags.js'
import { serverFlags } from '../../../lab/k3s/src/config/flags.js'
import { runInFolder, temporaryFolder } from '../../../support/playbook.js'
import { cluster, findings, firstLine } from './findings.js'

const shipped = resolve(import.meta.dirname, '../../../../playbooks')
const matching = (...patterns: readonly RegExp[]) => patterns.map((pattern) => expect.stringMatching(pattern))

/** Loads one inventory with all the lines, and expects one finding at each line that has a text. */
function expectAtLines(rows: readonly (readonly [line: string, finding?: string])[], playbook?: string) {
  const found = findings(cluster(...rows.map(([line]) => line)), playbook ? { playbook } : {})
  const expected = rows.flatMap(([, text], at) => (text ? [`${firstLine + at} ${text}`] : []))
  const byLine = (a: string, b: string) => Number.parseInt(a, 10) - Number.parseInt(b, 10)
  expect(found.toSorted(byLine)).toEqual(expected.map((text) => expect.stringContaining(text)))
}

it('--syntax-check prints the file and the line, and fails only for an error', async () => {
  const check = (line: string) => {
    const dir = temporaryFolder({ 'i.yaml': cluster(line) })
    return runInFolder(dir, ['-i', `${dir}/i.yaml`, 'cluster.yaml', '--syntax-check'], {})
  }
  expect(await check('cluster_charts: 3')).toMatchObject({
    exitCode: 1,
    stderr: expect.stringContaining("i.yaml:5:5: error: variable 'cluster_charts' must be of type list"),
  })
  expect(await check('api_vip_timeout: soon')).toMatchObject({
    exitCode: 0,
    stderr: expect.stringMatching(/i\.yaml:5:5: warning: .* \[bad-argument\]/),
  })
})

describe('a wrong value', () => {
  const rows = (severity: string) =>
    [
      [
        'server_config_yaml: [disable=traefik]',
        "variable 'server_config_yaml' must be of type str or dict, not list",
      ],
      [
        'agent_config_yaml: { kubelet-arg: { max-pods: 9 } }',
        "kubelet-arg in 'agent_config_yaml' must be a list",
      ],
      ['registries_config_yaml: "a: [PLANT"', "the text of 'registries_config_yaml' is not valid YAML"],
      ['cluster_manifests: { a: b }', "variable 'cluster_manifests' must be of type list"],
      ['cluster_charts: [{ chart: a }]', "variable 'cluster_charts[0].name' is required"],
      [
        'cluster_node_taints: ["a:NoExecute", "b=c:NoShedule"]',
        "'b=c:NoShedule' in 'cluster_node_taints' is not a taint",
      ],
      [
        'cluster_node_labels: { a.io/b: true, c: null, d: 1, rack: row 1 }',
        "'rack=row 1' in 'cluster_node_labels' is not a label",
      ],
      ['k3s_traefik_values: 3', "variable 'k3s_traefik_values' must be"],
      ['distribution: Kubeadm', "the distribution 'Kubeadm' is unknown (did you mean"],
      [
        'extra_server_args: --disable servicelb traefik --tls-san a',
        "k3s stops reading 'extra_server_args' at 'traefik' after --disable, and ignores --tls-san",
      ],
      [
        'extra_agent_args: --vpn-auth a plant --docker',
        "k3s stops reading 'extra_agent_args' at the word after --vpn-auth",
      ],
    ].map(([line, message]) => [line!, `${severity}: ${message}`] as const)

  it('is an error in cluster.yaml', () => expectAtLines(rows('error')))
  it('is a warning in a playbook that works with it', () => expectAtLines(rows('warning'), 'backup.yaml'))

  it('is a warning if the run does not depend on it', () =>
    expectAtLines([
      ['extra_server_args: --cluster-init true', "warning: k3s stops reading 'extra_server_args' at 'true'"],
      ['api_vip_timeout: soon', "warning: variable 'api_vip_timeout' must be of type int"],
      ['k3s_reset_keep: { a: b }', "warning: variable 'k3s_reset_keep' must be of type list"],
      ['cluster_charts: "{{ {1: 2} }}"', "warning: variable 'cluster_charts' must be of type list"],
      ['extra_agent_args: "{{ ansible_hostname }} needs facts"'],
    ]))

  it('is a warning if another setting overrides it', () => {
    expect(findings(cluster('cluster_charts: 3'), { extraVars: { cluster_charts: [] } })).toEqual(
      matching(/^5 warning: variable 'cluster_charts'/),
    )
  })

  it('is an error for a role whose play has computed hosts or a condition', () =>
    expectAtLines([
      ['distribution: kubeadm'],
      ['api_vip: 192.0.2.9'],
      ['api_vip_timeout: soon', "error: variable 'api_vip_timeout'"],
      ['node_prep_sysctls: [a]', "error: variable 'node_prep_sysctls'"],
    ]))
})

describe('flags of k3s', () => {
  it('has a stray word after each switch, and after the value of each other flag', () => {
    for (const { name, kind } of serverFlags)
      expect(strayWord(`--${name} one two`)?.word, name).toBe(kind === 'bool' ? 'one' : 'two')
  })

  it.each(['', '--a=b --c d', '--node-label "a b" \\\n --docker', '-v 2 $MORE x', '--docker >/dev/null'])(
    'has no stray word in %j',
    (args) => expect(strayWord(args)).toBeUndefined(),
  )
})

it('names near misses, internal variables and settings of the other distribution', () =>
  expectAtLines([
    [
      'node_labels: {}',
      "error: nothing uses the variable 'node_labels' (did you mean 'cluster_node_labels'?",
    ],
    [
      'kube_taints: []',
      "error: nothing uses the variable 'kube_taints' (did you mean 'cluster_node_taints'?",
    ],
    [
      'k3s_extra_server_args: a',
      "error: nothing uses the variable 'k3s_extra_server_args' (did you mean 'extra_",
    ],
    ['k3s_versoin: a', "error: nothing uses the variable 'k3s_versoin'"],
    ['k3s_rest_keep: []', "error: nothing uses the variable 'k3s_rest_keep' (did you mean 'k3s_reset_keep'?"],
    [
      'k3s_disabled: [traefik]',
      "error: 'k3s_disabled' is an internal variable, which the inventory cannot set (did",
    ],
    ['kubeadm_version: v1.37.1', "error: 'kubeadm_version' is for kubeadm, and has no effect with k3s"],
    ['kube_version: 1.37.1', 'error: variables of another installer have no effect: kube_version'],
  ]))

it("leaves the user's own variables alone", () => {
  const own = ['distribution: debian', 'backup: { to: nas }', 'force: 3', 'state: up', 'site_name: a']
  const read = [
    'k3s_labels: { a: b }',
    'cluster_node_labels: "{{ k3s_labels }}"',
    'cilium_tag: a',
    'b: "{{ cilium_tag | default(1) }}"',
  ]
  const others = 'web: { hosts: { w1: { k3s_files: 3, cluster_name: a } } }\nworkers: { hosts: { w2: } }\n'
  expect(
    findings(cluster(...own, ...read, 'k3s_server: s1', 'server_config_yaml: {}', 'notes: a') + others),
  ).toEqual([])
})

it('reports settings in a place where they have no effect', () => {
  const inventory = `server:
  hosts:
    s1: { agent_config_yaml: {}, k3s_disable: [] }
    s2: { distribution: kubeadm }
agent:
  hosts:
    a[1:50]: { k3s_server_role: etcd }
  children: { gpu: { vars: { nvidia_runtime: true } } }
  vars: { agent_group: nodes }
k3s_cluster:
  vars: { k3s_version: v1.37.1+k3s1 }
`
  expect(findings(inventory).toSorted()).toEqual(
    matching(
      /^11 error: 'k3s_version' has no effect: the group k3s_cluster has no hosts/,
      /^3 error: 'agent_config_yaml' has no effect on servers/,
      /^4 error: 'distribution' is read from the first server, s1/,
      /^7 error: 'k3s_server_role' has no effect on agents \(/,
      /^9 error: 'agent_group' does not choose the hosts here \(set it for the group all/,
    ),
  )
})

it('shows a finding of many hosts three times', () => {
  const agents = Array.from({ length: 500 }, (_, at) => `a${at} k3s_agentless=true\n`).join('')
  expect(findings(`[server]\ns1\n[agent]\n${agents}`)).toEqual(
    matching(/^4 error/, /^5 error/, /^6 error: .* \(here, and in 497 more\)/),
  )
})

describe('a host in no known group', () => {
  const servers = 'server: { hosts: { s1: } }\n'
  const workers = `${servers}workers: { hosts: { "w[1:5]": } }\n`

  it.each([
    [workers, /^2 warning: the cluster leaves out w1, w2, w3, w4, w5 .*set agent_group: workers for/],
    [
      '[server]\ns1\n[agent]\na1\n[gpu]\ng1\n[k3s_cluster:children]\nserver\ngpu\n',
      /^5 .* g1 .*a child of agent\)/,
    ],
    [`${servers}k3s_cluster: { hosts: { s1: , x: } }\n`, /^2 warning: the cluster leaves out x of/],
  ])('is named: %#', (inventory, expected) => {
    expect(findings(inventory, { playbook: 'reset.yaml' })).toEqual(matching(expected))
  })

  it('is not named if agent_group or an earlier play adds it', () => {
    expect(findings(workers, { playbook: 'reset.yaml', extraVars: { agent_group: 'workers' } })).toEqual([])
    const site = `- { hosts: workers, tasks: [group_by: { key: agent }] }\n- import_playbook: ${shipped}/reset.yaml\n`
    expect(findings(workers, { playbook: 'site.yaml', files: { 'site.yaml': site } })).toEqual([])
  })
})

it.each(['prepare.yaml', 'stop.yaml', 'status.yaml'])('%s checks the inventory', (playbook) => {
  expect(findings(cluster('node_labels: {}'), { playbook })).toHaveLength(1)
})

describe('a check of a user', () => {
  const check = (name: string, body: string) => {
    const files = {
      'site.yaml': `- description: A.\n  checks: [${name}]\n- hosts: all\n`,
      'roles/web/functions/check.ts': `export const webCheck = ({ settings }) => ${body}`,
    }
    return findings(cluster('port: 0'), { playbook: 'site.yaml', files })
  }

  it.each([
    [
      'webCheck',
      "[{ at: settings[0], code: 'bad-argument', severity: 'error', message: 'no' }]",
      /^5 error: no$/,
    ],
    ['webChek', '[]', /^2 error: no role has the function 'webChek' \(did you mean 'webCheck'/],
    ['webCheck', 'settings.a.b', /^2 error: the check 'webCheck' failed: TypeError/],
  ])('%s returns %s', (name, body, expected) => expect(check(name, body)).toEqual(matching(expected)))

  it('reports its error for a setting that has a warning', () => {
    const files = {
      'site.yaml': '- description: A.\n  checks: [webCheck]\n- { hosts: all, roles: [web] }\n',
      'roles/web/meta/argument_specs.yaml':
        'argument_specs: { main: { options: { web_ports: { type: list } } } }',
      'roles/web/tasks/main.yaml': '- debug: { msg: a }',
      'roles/web/functions/check.ts':
        "export const webCheck = ({ settings }) => [{ at: settings[0], code: 'bad-argument', severity: 'error', message: 'no' }]",
    }
    expect(findings(cluster('web_port: 0'), { playbook: 'site.yaml', files })).toEqual(
      matching(/^5 warning: .*web_port/, /^5 error: no$/),
    )
  })
})
