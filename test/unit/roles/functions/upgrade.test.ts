import { describe, expect, it } from 'vitest'
import {
  k3sServerReleases,
  k3sTokenProblems,
  k3sUpgradeApiHost,
  k3sUpgradeSettings,
} from '../../../../roles/k3s_upgrade/functions/upgrade.js'
import { asMessages } from '../../../support/problems.js'
import { vars } from './given.js'

describe('the inventory token', () => {
  const cluster = {
    k3s_external_database: false,
    k3s_token_given: true,
    k3s_servers: ['s1', 's2'],
    k3s_server_token_text: 'K10aa::server:secret',
    token: 'secret',
    k3s_api_host: 's1',
  }
  const problems = (given: object) => k3sTokenProblems(vars({ ...cluster, ...given }))

  it.each([
    ['in its short form', {}],
    ['in its long form', { token: 'K10aa::server:secret' }],
    ['if it is a number', { k3s_server_token_text: 'K10aa::server:123', token: 123 }],
    ['if the user did not set it', { k3s_token_given: false }],
    ['if the cluster does not exist yet', { k3s_server_token_text: null }],
  ])('is accepted %s', (_, given) => {
    expect(problems(given)).toEqual([])
  })

  it.each([{ token: 'other' }, { token: 'K10bb::server:secret' }])(
    'is rejected if it differs from the cluster token: %j',
    (given) => {
      expect(asMessages(problems(given))).toEqual([
        expect.stringContaining('is not the token of the cluster, which is on s1'),
      ])
    },
  )

  it('is required for several servers with an external database', () => {
    const given = { k3s_external_database: true, k3s_token_given: false }
    expect(problems(given)).toEqual([expect.stringContaining('set token')])
    expect(problems({ ...given, k3s_servers: ['s1'] })).toEqual([])
  })
})

const host = (service: string | null, role = 'server') => ({ facts: { k3s: { service, role } } })

it.each([
  ['the first running server', { s1: host(null), s2: host('active') }, ['s1', 's2'], 's2'],
  ['none in a new cluster', { s1: host(null), s2: host(null) }, ['s1', 's2'], null],
  ['a server outside the run, if none in the run is active', { s1: host(null) }, ['s1'], 's2'],
  [
    'never an agent that is being promoted to a server',
    { s1: host('active', 'agent'), s2: host(null) },
    ['s1', 's2'],
    null,
  ],
])('selects the server to query: %s', (_, hostvars, playHosts, expected) => {
  const run = { ansible_play_hosts: playHosts, ansible_play_hosts_all: playHosts }
  expect(k3sUpgradeApiHost(vars({ k3s_api_servers: ['s1', 's2'], hostvars, ...run }))).toBe(expected)
})

it('lists the releases of the servers of the run', () => {
  const hostvars = {
    s1: { k3s_running: 'v1', k3s_release: 'v2', k3s_node_name: 'n1' },
    s2: { k3s_running: null, k3s_release: null, k3s_node_name: 'n2' },
  }
  const serverReleases = k3sServerReleases(
    vars({ k3s_servers: ['s1', 's2', 's3'], k3s_upgrade_hosts: ['s1', 's2'], hostvars }),
  )
  expect(serverReleases).toEqual([{ name: 's1', from: 'v1', to: 'v2' }])
})

it('compares settings with another server in the run, or with a running server', () => {
  const given = {
    k3s_server_config: { a: 1 },
    k3s_servers: ['s1', 's2'],
    inventory_hostname: 's1',
    ansible_play_hosts: ['s1', 's2'],
    hostvars: { s2: { k3s_server_config: { a: 2 } } },
    k3s_has_cluster: true,
    k3s_settings_server: null,
    k3s_settings_host: null,
    k3s_upgrade_hosts: ['s1'],
  }
  expect(k3sUpgradeSettings(vars(given))).toEqual({
    wanted: { a: 1 },
    other: { name: 's2', wanted: { a: 2 } },
  })
  const server = { role: 'server', settings: { a: 3 }, service: 'active', managed: true }
  const singleHostVars = { ansible_play_hosts: ['s1'], k3s_settings_server: server, k3s_settings_host: 's2' }
  expect(k3sUpgradeSettings(vars({ ...given, ...singleHostVars }))).toEqual({
    wanted: { a: 1 },
    running: { name: 's2', config: { a: 3 }, changes: false, failing: false, managed: true },
  })
})
