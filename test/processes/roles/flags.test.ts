import { describe, expect, it } from 'vitest'
import { type SettingsCheck, settingsProblems } from '../../../roles/lib/k3s/upgrade/matching-settings.js'
import { problemText } from '../../../runner/problems.js'
import { play } from '../../support/playbook.js'
import { installation } from '../../unit/roles/adoption/installation.js'
import { variableFiles } from '../../unit/roles/variables.js'

const files = [...new Set(['firewall', 'k3s_upgrade'].flatMap(variableFiles))]
const inventory = JSON.stringify({
  k3s_cluster: {
    children: { server: { hosts: { s1: {}, s2: {} } }, agent: { hosts: { a1: {} } } },
    vars: { ansible_connection: 'local' },
  },
})

/** Evaluates role variables on a host, with `given` passed as extra variables. */
async function values(host: string, names: readonly string[], given: object): Promise<unknown[]> {
  const tasks = [{ debug: { msg: `<%= toJson([${names.join(', ')}]) %>` } }]
  const playbook = [{ hosts: 'k3s_cluster', vars_files: files, tasks }]
  const args = ['--limit', host, '-e', JSON.stringify(given)]
  const ran = await play(JSON.stringify(playbook), { args, files: { 'inventory.yaml': inventory } })
  expect(ran.exitCode, ran.stderr + ran.stdout).toBe(0)
  return JSON.parse(ran.messages[0]!.replace(`${host}: `, ''))
}

describe('k3s command-line flags', () => {
  it.each([
    '--flannel-backend=wireguard-native --cluster-cidr=10.50.0.0/16,fd00:50::/56 --data-dir=/data --disable-network-policy',
    '--flannel-backend wireguard-native   --cluster-cidr 10.50.0.0/16 --cluster-cidr fd00:50::/56 -d /data --disable-network-policy=true',
    `--flannel-backend 'wireguard-native' "--cluster-cidr=10.50.0.0/16,fd00:50::/56" --data-dir="/data" --disable-network-policy`,
  ])('are reflected in role variables: %s', async (extra_server_args) => {
    const names = [
      'k3s_network.flannel_backend',
      'k3s_cluster_cidrs',
      'k3s_service_cidrs',
      'k3s_server_data_dir',
    ]
    const config = ["k3s_server_config['flannel-backend']", "k3s_server_config['disable-network-policy']"]
    const found = await values('s1', [...names, ...config], { extra_server_args })
    expect(found).toEqual([
      'wireguard-native',
      ['10.50.0.0/16', 'fd00:50::/56'],
      ['10.43.0.0/16'],
      '/data',
      'wireguard-native',
      true,
    ])
  })

  it('override config.yaml and extend its lists', async () => {
    const given = {
      server_config_yaml: 'flannel-backend: host-gw\ndisable: [servicelb]\nservice-cidr: 10.90.0.0/16\n',
      extra_server_args: '--flannel-backend none --disable traefik --disable=metrics-server',
    }
    const names = ['k3s_network.flannel_backend', 'k3s_server_config.disable', 'k3s_service_cidrs']
    expect(await values('s1', names, given)).toEqual([
      'none',
      ['servicelb', 'traefik', 'metrics-server'],
      ['10.90.0.0/16'],
    ])
    const equivalentVars = { ...given, extra_server_args: '--disable=traefik,servicelb' }
    expect(await values('s1', names, equivalentVars)).toEqual([
      'host-gw',
      ['servicelb', 'traefik,servicelb'],
      ['10.90.0.0/16'],
    ])
  })

  it.each([
    ['a1', { extra_agent_args: '--docker --node-label a=b' }, 'docker'],
    ['a1', { extra_server_args: '--docker' }, 'k3s'],
    ['s1', { extra_server_args: '--docker' }, 'docker'],
    ['a1', { agent_config_yaml: 'docker: true\n' }, 'docker'],
    ['a1', { extra_agent_args: '--docker=false', agent_config_yaml: 'docker: true\n' }, 'k3s'],
    ['a1', { extra_agent_args: '--docker', container_runtime: 'containerd' }, 'containerd'],
  ])('on %s, %j selects the runtime %s', async (host, given, runtime) => {
    expect(await values(host, ['container_runtime'], given)).toEqual([runtime])
  })
})

describe('a new server in a run that excludes the running servers', () => {
  const running = (config: string, unit: string, script = '') => {
    const service =
      script === '' ? { '/etc/systemd/system/k3s.service': unit } : { '/etc/init.d/k3s': script }
    const k3s = installation({ ...service, ...(config && { '/etc/rancher/k3s/config.yaml': config }) })
    return { k3s_settings_server: k3s }
  }
  // No host is surveyed here, so the new server cannot copy the cluster's state of encryption.
  const problemsWith = async (given: object) => {
    const [settings] = await values('s2', ['k3s_upgrade_settings'], {
      k3s_upgrade_hosts: ['s2'],
      k3s_encryption_settings: {},
      ...given,
    })
    return settingsProblems({ name: 's2', ...(settings as Omit<SettingsCheck, 'name'>) }).map(problemText)
  }
  const mismatchMessage = (key: string) =>
    `s2 would get another value of ${key} than s1, but all servers of a cluster need the same value. ` +
    'Change it on all servers, without --limit: run cluster.yaml'
  const unit = (args: string) =>
    `[Service]\nType=notify\nExecStart=/usr/local/bin/k3s server${args}\nRestart=always\n`

  it('must have the same settings as the running servers', async () => {
    const desired = { server_config_yaml: 'flannel-backend: none\n', k3s_network_policy: false }
    expect(await problemsWith({ ...desired, ...running('flannel-backend: none\n', unit('')) })).toEqual([
      mismatchMessage('disable-network-policy'),
    ])
    expect(await problemsWith({ ...desired, ...running('disable: [servicelb]\n', unit('')) })).toEqual([
      mismatchMessage('disable-network-policy'),
      mismatchMessage('flannel-backend'),
      mismatchMessage('servicelb in disable'),
      's2 would deploy servicelb, which s1 disables: add them to disable in server_config_yaml',
    ])
    const matchingState = running('flannel-backend: none\ndisable-network-policy: true\n', unit(''))
    expect(await problemsWith({ ...desired, ...matchingState })).toEqual([])
  })

  it.each([
    [
      'in the systemd unit written by tsplay',
      unit(' --flannel-backend none --cluster-cidr=10.50.0.0/16'),
      '',
    ],
    [
      'in the systemd unit written by the k3s installer',
      unit(" \\\n    '--flannel-backend' \\\n    'none' \\\n    '--cluster-cidr=10.50.0.0/16' \\\n"),
      '',
    ],
    [
      'in an OpenRC script',
      '',
      'command="/usr/local/bin/k3s"\ncommand_args="server --flannel-backend \\"none\\" --cluster-cidr 10.50.0.0/16"\n',
    ],
    [
      'in the OpenRC script written by the k3s installer',
      '',
      "command=\"/usr/local/bin/k3s\"\ncommand_args=\"server \\\n    '--flannel-backend=none' \\\n    '--cluster-cidr' \\\n    '10.50.0.0/16' \\\n    >>/var/log/k3s.log 2>&1\"\n",
    ],
  ])('is also compared with their command-line flags: %s', async (_, text, script) => {
    const given = { extra_server_args: '--cluster-cidr=10.50.0.0/16 --flannel-backend=none' }
    expect(await problemsWith({ ...given, ...running('', text, script) })).toEqual([])
    expect(await problemsWith(running('', text, script))).toEqual([
      'cluster-cidr of the cluster is 10.50.0.0/16, and k3s cannot change it to 10.42.0.0/16 in an existing cluster. Set the former value: cluster-cidr: 10.50.0.0/16',
      mismatchMessage('flannel-backend'),
    ])
  })
})
