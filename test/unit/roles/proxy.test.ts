import { fileURLToPath } from 'node:url'
import { describe, expect, it } from 'vitest'
import { play } from '../../support/playbook.js'

const file = fileURLToPath(new URL('../../../roles/k3s_service/vars/main/environment.yaml', import.meta.url))

/** The proxy-related variables of a two-node cluster. Tests override individual values. */
const cluster = {
  extra_install_envs: {} as Record<string, string>,
  extra_service_envs: [] as string[],
  k3s_nodes: ['h1', 'h2'],
  api_endpoint: 'k3s.example.com',
  k3s_cluster_cidrs: ['10.42.0.0/16'],
  k3s_service_cidrs: ['10.43.0.0/16'],
  k3s_server_settings: {} as Record<string, string>,
}
const inventory = {
  web: {
    vars: { ansible_connection: 'local' },
    hosts: {
      h1: { ansible_host: '192.0.2.11' },
      h2: { ansible_host: '192.0.2.12', cluster_node_ip: '10.0.0.12' },
    },
  },
}

/** Returns the lines of the environment file. */
async function environment(given: Partial<typeof cluster>): Promise<string[]> {
  const tasks = [{ debug: { msg: '<%= toJson(k3s_environment) %>' } }]
  // The same expression as in k3s_cluster.
  const lines = '<%= k3sEnvironmentLines({ extra_install_envs, extra_service_envs }) %>'
  const vars = { ...cluster, ...given, k3s_environment_given: lines }
  const playbook = [{ hosts: 'h1', gather_facts: false, vars, vars_files: [file], tasks }]
  const ran = await play(JSON.stringify(playbook), { files: { 'inventory.yaml': JSON.stringify(inventory) } })
  expect(ran.exitCode, ran.stderr + ran.stdout).toBe(0)
  return JSON.parse(ran.messages[0]!.replace(/^h1: /, ''))
}
const proxy = 'HTTPS_PROXY=http://proxy.example.com:3128'
const loopback = 'localhost,127.0.0.0/8,::1'
const nodes = '192.0.2.11,10.0.0.12,192.0.2.12'
const clusterRanges = '10.42.0.0/16,10.43.0.0/16,.svc,.cluster.local'

describe('the environment of k3s behind a proxy', () => {
  it('adds all cluster addresses to NO_PROXY', async () => {
    expect(await environment({ extra_service_envs: [proxy] })).toEqual([
      proxy,
      `NO_PROXY=${loopback},${nodes},k3s.example.com,${clusterRanges}`,
    ])
  })

  it('keeps the user’s entries and variable names, and adds only uncovered addresses', async () => {
    const install = { http_proxy: 'http://p:1', no_proxy: 'old.example.org' }
    const given = ['no_proxy="registry.local, 192.0.2.0/24,.example.com"', 'K3S_DEBUG=true']
    const [first, ...rest] = await environment({
      extra_install_envs: install,
      extra_service_envs: given,
      k3s_server_settings: { 'cluster-domain': 'k8s.lan' },
    })
    expect(first).toBe('http_proxy=http://p:1')
    expect(rest).toEqual([
      'K3S_DEBUG=true',
      `no_proxy=registry.local,192.0.2.0/24,.example.com,${loopback},10.0.0.12,10.42.0.0/16,10.43.0.0/16,.svc,.k8s.lan`,
    ])
  })

  it('includes the variables that the k3s installer would preserve', async () => {
    const install = { KINE_TLS: 'x', K3S_DEBUG: 'true', INSTALL_K3S_EXEC: 'server', HOME: '/root' }
    expect(await environment({ extra_install_envs: install })).toEqual(['KINE_TLS=x', 'K3S_DEBUG=true'])
  })

  it('sets CONTAINERD_NO_PROXY if only containerd has a proxy', async () => {
    const given = ['CONTAINERD_HTTP_PROXY=http://p:1', 'NO_PROXY=registry.local']
    expect(await environment({ extra_service_envs: given })).toEqual([
      ...given,
      `CONTAINERD_NO_PROXY=registry.local,${loopback},${nodes},k3s.example.com,${clusterRanges}`,
    ])
  })

  it.each([[['A=b', 'no equals sign']], [['NO_PROXY=a.example.com']], [['HTTP_PROXY=', 'NO_PROXY=a']]])(
    'is unchanged if no proxy is set: %j',
    async (given) => {
      expect(await environment({ extra_service_envs: given })).toEqual(given)
    },
  )

  it('adds nothing to NO_PROXY=*', async () => {
    expect(await environment({ extra_service_envs: [proxy, 'NO_PROXY=*'] })).toEqual([proxy, 'NO_PROXY=*'])
  })
})
