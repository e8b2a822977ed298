import { expect, it } from 'vitest'
import { settingLines } from '../../../../roles/kube_plan/lib/own-settings.js'

it.each([
  ['k3s_disable', ['traefik', 'servicelb'], ['k3s_disable: traefik, servicelb']],
  ['server_config_yaml', 'tls-san: [shop.lan]', ['server_config_yaml.tls-san: shop.lan']],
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
