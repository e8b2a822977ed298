import { expect, it } from 'vitest'
import { settingLines, sharedSettings } from '../../../../roles/lib/plan/own-settings.js'
import { play } from '../../../support/playbook.js'

it.each([
  ['k3s_disable', ['traefik', 'servicelb'], ['k3s_disable: traefik, servicelb']],
  ['server_config_yaml', 'tls-san: [shop.lan]', ['server_config_yaml.tls-san: shop.lan']],
  ['extra_server_args', '', []],
  [
    'extra_server_args',
    '--cluster-cidr 10.8.0.0/16\n --flannel-backend=none',
    ['extra_server_args --cluster-cidr: 10.8.0.0/16', 'extra_server_args --flannel-backend: none'],
  ],
  ['token', undefined, ['token is set']],
  ['cluster_charts', [{ name: 'shop' }], []],
])('the plan of a new cluster describes %s', (name, value, lines) => {
  expect(settingLines({ name, value })).toEqual(lines)
})

it.each([
  ['server_config_yaml', 'token: hunter2\ndatastore-endpoint: postgres://k3s:hunter2@db/k3s'],
  ['server_config_yaml', 'token: hunter2: [broken'],
  ['extra_server_args', '--etcd-s3-secret-key hunter2'],
  ['extra_service_envs', ['A=hunter2']],
  ['k3s_files', { 'own.conf': 'hunter2' }],
  ['k3s_traefik_values', { users: 'hunter2' }],
  ['registries_config_yaml', 'configs: { a: { auth: { auth: hunter2 } } }'],
])('it names %s without the secret in %j', (name, value) => {
  const text = settingLines({ name, value }).join()
  expect([text.includes(name), text.includes('hunter2')]).toEqual([true, false])
})

it('shows a setting with templates as the server gets it', async () => {
  const inventory = `server: { hosts: { a: { ip: 192.0.2.1 } } }
all:
  vars:
    ansible_connection: local
    agent_config_yaml: 'debug: true'
    airgap_dir: '{{ inventory_dir }}/files'
    server_config_yaml: |
      node-ip: {{ ip }}
      flannel-backend: none
      etcd-s3-secret-key: hunter{{ 2 }}
`
  const playbook = `- hosts: a
  gather_facts: false
  vars: { kube_is_server: true }
  tasks: [kube_own_settings: {}, debug: { msg: "<%= vars.kube_own_settings.join('; ') %>" }]
`
  const { messages, stderr, stdout } = await play(playbook, { files: { 'inventory.yaml': inventory } })
  expect(messages, stderr + stdout).toEqual([
    'a: airgap_dir is set; server_config_yaml.etcd-s3-secret-key: ***; server_config_yaml.flannel-backend: none; server_config_yaml.node-ip: 192.0.2.1',
  ])
})

it('gives one line to a key with many values', () => {
  const changes = sharedSettings([1, 2, 3, 4].map((at) => [`h${at}`, [`ip: ${at}`, `rack: ${at % 2}`]]))
  expect(changes.map(({ text }) => text)).toEqual(['ip differs between the hosts', 'rack: 1', 'rack: 0'])
})
