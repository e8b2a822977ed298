import { readdirSync, symlinkSync } from 'node:fs'
import { type AddressInfo, createServer } from 'node:net'
import { resolve } from 'node:path'
import { afterAll, beforeAll, describe, expect, it } from 'vitest'
import { play, temporaryFolder } from '../../support/playbook.js'
import { onEach } from '../../unit/roles/variables.js'

const root = resolve(import.meta.dirname, '../../..')
const playbooks = readdirSync(resolve(root, 'playbooks')).filter((name) => name.endsWith('.yaml'))

/** Runs `tsplay PLAYBOOK --list-hosts` with an inventory. */
async function listHosts(playbook: string, inventory: string) {
  const dir = temporaryFolder()
  const importingPlaybook = `- import_playbook: ${resolve(root, 'playbooks', playbook)}\n`
  return play(importingPlaybook, { dir, files: { 'inventory.yaml': inventory }, args: ['--list-hosts'] })
}

describe('a single-server inventory without an agent group or ansible_user', () => {
  const inventory = 'k3s_cluster: { children: { server: { hosts: { box: { ansible_host: 192.0.2.1 } } } } }'
  it.each(playbooks)('is accepted by %s', async (playbook) => {
    const listed = await listHosts(playbook, inventory)
    expect([listed.exitCode, listed.stderr]).toEqual([0, ''])
    expect(listed.stdout).toContain('box')
  })
})

describe('a host in both the server and the agent group', () => {
  const magic = {
    groups: { all: ['s1', 'a1'], server: ['s1'], agent: ['a1', 's1'] },
    ansible_play_hosts: ['s1', 'a1'],
    facts: { k3s: {}, hostname: 'x' },
  }
  const both = { s1: { magic }, a1: { magic } }

  it('is treated as a server', () => {
    expect(onEach(['k3s_cluster'], both, 'k3s_agents')).toEqual({ s1: ['a1'], a1: ['a1'] })
    expect(onEach(['k3s_cluster'], both, 'k3s_nodes').a1).toEqual(['s1', 'a1'])
    expect(onEach(['k3s_cluster'], both, 'k3s_unit')).toEqual({ s1: 'k3s', a1: 'k3s-agent' })
  })

  it('is excluded from agent plays', async () => {
    const inventory = 'server: { hosts: { s1: } }\nagent: { hosts: { a1: , s1: } }'
    const { stdout } = await listHosts('stop.yaml', inventory)
    expect(stdout.slice(stdout.indexOf('Plan the stop')).match(/\bs1\b/g)).toHaveLength(1)
  })
})

it('the default api_endpoint is the first address of a dual-stack server', () => {
  const magic = { groups: { all: ['s1'], server: ['s1'] }, ansible_play_hosts: ['s1'], facts: { k3s: {} } }
  const s1 = { magic, vars: { cluster_node_ip: '10.0.0.1,fd00::1' } }
  expect(onEach(['k3s_cluster'], { s1 }, 'api_endpoint')).toEqual({ s1: '10.0.0.1' })
})

describe('extra_server_args and extra_agent_args', () => {
  const inventory = (groups: string) => `
all: { vars: { ansible_connection: local } }
server: { hosts: { s1: }, vars: { disk: fast } }
agent: { hosts: { a1: }, vars: { rack: r7 } }
${groups}`
  const debugPlaybook = JSON.stringify([
    {
      hosts: 'server,agent',
      roles: ['k3s_cluster'],
      tasks: [{ debug: { msg: `<%= k3s_args + ' ' + k3s_server_settings['node-label'] %>` } }],
    },
  ])
  it('may use variables that are defined only for servers or only for agents', async () => {
    const vars = `k3s_cluster:
  children: { server: , agent: }
  vars:
    extra_server_args: "--node-label disk={{ disk }}"
    extra_agent_args: "--node-label rack={{ rack }}"
`
    const dir = temporaryFolder()
    symlinkSync(resolve(root, 'roles'), resolve(dir, 'roles'))
    const ran = await play(debugPlaybook, { dir, files: { 'inventory.yaml': inventory(vars) } })
    expect(ran.exitCode, ran.stdout + ran.stderr).toBe(0)
    expect(ran.messages).toEqual([
      's1: --node-label disk=fast disk=fast',
      'a1: --node-label rack=r7 disk=fast',
    ])
  })
})

describe('inventory checks', () => {
  /** A host that closes every connection, so any finding must have been reported before connecting. */
  const host = createServer((socket) =>
    socket
      .on('error', () => undefined)
      .resume()
      .end(),
  )
  beforeAll(() => new Promise<void>((done) => host.listen(0, '127.0.0.1', done)))
  afterAll(() => new Promise((done) => host.close(done)))
  const inventoryWith = (vars: object) =>
    JSON.stringify({
      k3s_cluster: {
        children: { server: { hosts: { s1: { ansible_host: '127.0.0.1' } } } },
        vars: { ansible_port: (host.address() as AddressInfo).port, k3s_version: 'v1.35.0+k3s1', ...vars },
      },
    })
  const run = (playbook: string, dir: string, vars: object) =>
    play(`- import_playbook: ${resolve(root, 'playbooks', playbook)}\n`, {
      dir,
      files: { 'inventory.yaml': inventoryWith(vars) },
      args: ['--ssh-common-args', '-F /dev/null -o IdentityFile=none -o IdentityAgent=none'],
    })

  it.each(['cluster.yaml', 'upgrade.yaml'])(
    '%s reports a release missing from airgap_dir before it connects',
    async (playbook) => {
      const files = { 'files/v1.34.2+k3s1/k3s': 'x', 'files/v1.33.6+k3s1/k3s': 'x' }
      const dir = temporaryFolder(files)
      const ran = await run(playbook, dir, { airgap_dir: resolve(dir, 'files') })
      expect(ran.exitCode).toBe(2)
      expect(ran.stdout).toContain('does not contain v1.35.0+k3s1, only v1.33.6+k3s1, v1.34.2+k3s1')
      expect(ran.stats).toMatchObject({ s1: { unreachable: 0, failed: 1 } })
    },
  )
})

describe('a variable from a third-party playbook', () => {
  const magic = { groups: { server: ['s1'], agent: ['a1'] }, ansible_play_hosts: ['s1', 'a1'] }
  it.each([
    ['k3s_token', 'secret', 'token', 'secret'],
    [
      'k3s_server',
      { 'flannel-backend': 'wireguard-native' },
      'server_config_yaml',
      { 'flannel-backend': 'wireguard-native' },
    ],
    ['k3s_release_version', 'v1.33.6+k3s1', 'k3s_version', 'v1.33.6+k3s1'],
    ['k3s_release_version', 'v1.33', 'k3s_channel', 'v1.33'],
    ['proxy_env', { HTTPS_PROXY: 'http://p' }, 'extra_install_envs', { HTTPS_PROXY: 'http://p' }],
    ['k3s_service_env_vars', { A: 1 }, 'extra_service_envs', ['A=1']],
    ['k3s_registration_address', 'k3s.example', 'api_endpoint', 'k3s.example'],
    ['master_ip', '192.0.2.1', 'api_endpoint', '192.0.2.1'],
  ])('%s: %j maps to %s', (name, value, roleVariable, expected) => {
    const given = { magic, vars: { [name]: value } }
    expect(onEach(['k3s_cluster'], { s1: given, a1: given }, roleVariable).s1).toEqual(expected)
  })

  it('is overridden by the tsplay variable', () => {
    const given = { magic, vars: { k3s_token: 'theirs', token: 'ours' } }
    expect(onEach(['k3s_cluster'], { s1: given }, 'token')).toEqual({ s1: 'ours' })
  })
})
