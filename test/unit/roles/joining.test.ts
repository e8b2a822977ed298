import { describe, expect, it } from 'vitest'
import { type HostFixture, onEach } from './variables.js'

const roles = ['k3s_cluster', 'k3s_server']
type Config = Record<string, unknown>

/** Returns the config.yaml of each server. `hosts` maps each server to its variables. */
function configs(
  hosts: Readonly<Record<string, Record<string, unknown>>>,
  more: Record<string, unknown> = {},
  joined: Readonly<Record<string, string>> = {},
): Record<string, Config> {
  const names = Object.keys(hosts)
  const groups = { server: names, agent: [] }
  const given = Object.entries(hosts).map(([name, vars]): [string, HostFixture] => {
    const k3s = { installed: null, role: null, service: null, server: joined[name] ?? null }
    const facts = {
      k3s,
      hostname: name,
      init: 'systemd',
      network: { default_ipv4: { address: '192.0.2.1' } },
    }
    const magic = {
      groups,
      group_names: ['server'],
      ansible_play_hosts: names,
      facts,
      ansible_check_mode: false,
    }
    return [name, { vars: { k3s_token_source_host: 's1', ...more, ...vars }, magic }]
  })
  return onEach(roles, Object.fromEntries(given), 'k3s_config') as Record<string, Config>
}
const serverOf = (all: Record<string, Config>) =>
  Object.fromEntries(Object.entries(all).map(([name, config]) => [name, config.server]))

describe('dedicated etcd and control-plane servers', () => {
  const hosts = {
    s4: { k3s_server_role: 'control-plane' },
    s1: { k3s_server_role: 'etcd' },
    s2: { k3s_server_role: 'etcd' },
  }

  it('join the first etcd server, because the API at api_endpoint starts later', () => {
    const serverConfigs = configs(hosts, { api_endpoint: '192.0.2.10', api_port: 443 })
    expect(serverOf(serverConfigs)).toEqual({ s1: undefined, s2: 'https://s1:6443', s4: 'https://s1:6443' })
    expect(serverConfigs.s1).toMatchObject({ 'cluster-init': true, 'disable-apiserver': true })
    expect(serverConfigs.s4).toMatchObject({ 'disable-etcd': true })
  })

  it('keep the server URL that they originally joined', () => {
    const serverConfigs = configs(
      hosts,
      { api_endpoint: '192.0.2.10' },
      { s1: 'https://s2:6443', s4: 'https://s2:6443' },
    )
    expect(serverOf(serverConfigs)).toEqual({
      s1: 'https://s2:6443',
      s2: 'https://s1:6443',
      s4: 'https://s2:6443',
    })
  })

  it('default to egress-selector-mode cluster if a server is agentless', () => {
    const mode = (more: Config) =>
      Object.values(configs(hosts, more)).map((config) => config['egress-selector-mode'])
    expect(mode({})).toEqual([undefined, undefined, undefined])
    expect(mode({ k3s_agentless: true })).toEqual(['cluster', 'cluster', 'cluster'])
    expect(mode({ k3s_agentless: true, server_config_yaml: { 'egress-selector-mode': 'pod' } })).toEqual([
      'pod',
      'pod',
      'pod',
    ])
  })
})

it('installs user manifests on the first server that runs the API', () => {
  const magic = { groups: { server: ['s1', 's4'], agent: [] } }
  const hosts = {
    s1: { vars: { k3s_server_role: 'etcd' }, magic },
    s4: { vars: { k3s_server_role: 'control-plane' }, magic },
  }
  expect(onEach(['k3s_cluster'], hosts, 'k3s_manifest_host').s1).toBe('s4')
  expect(onEach(['k3s_cluster'], { ...hosts, s1: { magic } }, 'k3s_manifest_host').s1).toBe('s1')
})

it.each([
  ['192.0.2.1', ['10.42.0.0/16'], ['10.43.0.0/16']],
  ['2001:db8::1', ['fd00:42::/56'], ['fd00:43::/112']],
])('a cluster at %s uses the default networks of k3s: %j, %j', (address, pods, services) => {
  const magic = { groups: { server: ['s1'], agent: ['a1'] } }
  const hosts = { s1: { vars: { ansible_host: address }, magic }, a1: { magic } }
  expect(onEach(['k3s_cluster'], hosts, 'k3s_cluster_cidrs').a1).toEqual(pods)
  expect(onEach(['k3s_cluster'], hosts, 'k3s_service_cidrs').a1).toEqual(services)
})

it('combined servers join through api_endpoint, which defaults to the first server', () => {
  const hosts = { s1: {}, s2: {} }
  expect(serverOf(configs(hosts))).toEqual({ s1: undefined, s2: 'https://s1:6443' })
  const balanced = configs(hosts, { api_endpoint: 'fd00::10', api_port: 443 })
  expect(serverOf(balanced)).toEqual({ s1: undefined, s2: 'https://[fd00::10]:443' })
})
