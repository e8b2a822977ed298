import { mkdtempSync, readdirSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { afterAll, beforeAll, expect, it } from 'vitest'
import type { Summary } from '../../../roles/lib/plan/summary.js'
import { k3sHosts } from '../../lab/k3s/hosts.js'
import { issue } from '../../lab/k3s/src/pki/issue.js'
import { openLab } from '../../lab/lab.js'
import { ourLabDir } from '../../lab/ours.js'
import { failures, play, readInventory, writeInventory } from '../../lab/roles/play.js'
import { offerNoUpdates, offerUpdates } from '../../lab/traits/updates.js'

const lab = openLab(ourLabDir())
const servers = ['server-1', 'server-2', 'server-3']
const hosts = [...servers, 'agent-1', 'agent-2']
const sh = async (host: string, script: string) => (await k3sHosts(lab).sh(host, script)).text.trim()
const resetHosts = () => Promise.all(hosts.map((host) => lab.fresh(host)))

const inventory = readInventory(lab)
const { vars, children } = inventory.k3s_cluster
Object.assign(vars, { cluster_agents_at_once: '100%', server_config_yaml: 'secrets-encryption: true' })
children.agent.hosts['agent-1']!.cluster_node_zone = 'b'
children.agent.hosts['agent-2']!.cluster_node_zone = 'a'

const attempt = (playbook: string, ...args: string[]) =>
  play(writeInventory(lab, 'plans', inventory), playbook, ...args)

async function run(playbook: string, ...args: string[]) {
  const played = await attempt(playbook, ...args)
  expect(failures(played)).toBe('')
  return played
}

/** Returns the hosts whose journal has this event of k3s since a time, in the order of the events. */
async function logged(event: 'Starting' | 'Stopping', since: number): Promise<string[]> {
  const script = `journalctl -q -o short-unix --since @${Math.floor(since)} -u k3s -u k3s-agent | grep 'systemd.*: ${event} ' | cut -d ' ' -f 1`
  const times = await Promise.all(
    hosts.map(async (host) =>
      (await sh(host, script)).split('\n').map((time) => ({ host, time: Number(time) })),
    ),
  )
  return times
    .flat()
    .filter(({ time }) => time > since)
    .sort((a, b) => a.time - b.time)
    .map(({ host }) => host)
}

/** Prints the plan of a playbook and runs it. Returns the steps with these actions, once the journals agree with them. */
async function compare(
  playbook: string,
  variables: string[] = [],
  event: 'Starting' | 'Stopping' = 'Starting',
) {
  const actions =
    event === 'Starting'
      ? ['create', 'join', 'restart', 'start', 'reboot', 'update']
      : ['stop', playbook === 'reset' ? 'wipe' : 'leave']
  const args = variables.flatMap((variable) => ['-e', variable])
  const since = Date.now() / 1000
  const { events } = await run(playbook, '--check', ...args)
  const { summaries } = events.find((each) => each.type === 'run_finished')!
  const steps = (summaries!.find(({ title }) => title === 'Plan')!.data as Summary).steps.filter(
    ({ action }) => actions.includes(action),
  )
  await run(playbook, ...args)
  const journal = await logged(event, since)
  const whole = journal.join()
  for (const { nodes, conditional } of steps) {
    const due = conditional ? nodes.filter((node) => journal.slice(0, nodes.length).includes(node)) : nodes
    expect(journal.splice(0, due.length).sort(), whole).toEqual(due.toSorted())
  }
  expect(journal, 'events outside the plan').toEqual([])
  return steps.map(({ nodes }) => nodes.join('+'))
}

const inTurn = [...servers, 'agent-2', 'agent-1']

beforeAll(resetHosts)
afterAll(resetHosts)

it('cluster.yaml on new hosts', async () => {
  expect((await compare('cluster')).slice(0, 3)).toEqual(servers)
})

it('cluster.yaml without changes', async () => {
  expect(await compare('cluster')).toEqual([])
})

it('cluster.yaml with a new setting', async () => {
  vars.extra_service_envs = ['GOGC=50']
  expect(await compare('cluster')).toEqual(inTurn)
})

it('cluster.yaml with a stopped server and a new setting', async () => {
  await sh('server-3', 'systemctl stop k3s')
  vars.k3s_disable = ['traefik']
  expect(await compare('cluster')).toEqual(['server-3', 'server-1', 'server-2'])
})

it('cluster.yaml with all servers stopped and a new setting', async () => {
  for (const server of servers) await sh(server, 'systemctl stop k3s')
  vars.k3s_disable = ['traefik', 'servicelb']
  expect(await compare('cluster')).toEqual([servers.join('+'), ...servers])
})

it('cluster.yaml with a deleted Node', async () => {
  await sh('server-1', 'k3s kubectl delete node agent-1')
  expect(await compare('cluster')).toEqual(['agent-1'])
  expect(await sh('server-1', 'k3s kubectl get node agent-1')).toContain(' Ready ')
})

it('upgrade.yaml', async () => {
  Object.assign(vars, { k3s_version: lab.releases[1], airgap_dir: `${lab.dir}/k3s/${lab.releases[1]}` })
  expect(await compare('upgrade')).toEqual(inTurn)
})

it.each([
  ['certificates', ['rotate=true', 'batch=2'], inTurn],
  ['certificates', ['service_account_key=true'], inTurn],
  ['token', [], inTurn],
  ['secrets-encryption', ['rotate=true'], servers],
  ['reboot', ['batch=100%', 'drain=true'], inTurn],
])('%s.yaml with %j', async (playbook, variables, expected) => {
  expect(await compare(playbook, variables)).toEqual(expected)
})

it('certificates.yaml with a CA of another root', async () => {
  const { cert, key } = issue({ commonName: 'another', days: 300 })
  const folder = mkdtempSync(join(lab.dir, 'plans-ca-'))
  writeFileSync(join(folder, 'server-ca.crt'), cert)
  writeFileSync(join(folder, 'server-ca.key'), key, { mode: 0o600 })
  const steps = await compare('certificates', [`ca_dir=${folder}`, 'force=true', 'confirm=tsplay-lab'])
  expect(new Set(steps.join('+').split('+'))).toEqual(new Set(hosts))
})

it('patch.yaml', async () => {
  for (const host of hosts) await sh(host, host === 'agent-1' ? offerUpdates(true) : offerNoUpdates)
  expect(await compare('patch')).toEqual(['agent-1'])
})

it('stop.yaml and start.yaml', async () => {
  expect(await compare('stop', [], 'Stopping')).toEqual(['agent-1+agent-2', servers.join('+')])
  expect(await compare('start')).toEqual([servers.join('+'), 'agent-1+agent-2'])
})

it('remove-node.yaml and scale.yaml', async () => {
  expect(await compare('remove-node', ['node=agent-2'], 'Stopping')).toEqual(['agent-2'])
  expect(await compare('scale')).toEqual(['agent-2'])
})

it('replace.yaml', async () => {
  await run('remove-node', '-e', 'node=agent-2')
  const pool = ['pool=agent', 'replicas=1']
  expect(await compare('replace', [...pool, 'old=agent-1'])).toEqual(['agent-2'])
  expect(await compare('replace', [...pool, 'old=agent-2'], 'Stopping')).toEqual(['agent-2'])
  await run('scale')
})

it('restore.yaml', async () => {
  const folder = join(lab.dir, 'plans-backups')
  await run('backup', '-e', `backup_dir=${folder}`)
  const backup = join(folder, 'tsplay-lab', readdirSync(join(folder, 'tsplay-lab')).sort().at(-1)!)
  expect(await compare('restore', [`backup=${backup}`, 'confirm=tsplay-lab'], 'Stopping')).toHaveLength(1)
})

it.each(['cluster', 'scale', 'status'])(
  '%s.yaml refuses an agent that the inventory lists as a server',
  async (playbook) => {
    const promoted = structuredClone(inventory)
    const { server, agent } = promoted.k3s_cluster.children
    server.hosts['agent-2'] = agent.hosts['agent-2']!
    delete agent.hosts['agent-2']
    const strict = playbook === 'status' ? ['-e', 'strict=true'] : []
    expect(failures(await play(writeInventory(lab, 'promoted', promoted), playbook, ...strict))).toMatch(
      /agent-2:? is installed as agent.*remove-node.yaml -e node=agent-2/,
    )
  },
)

it.each([['scale'], ['cluster', '--limit=agent-2'], ['reboot', '--check', '--limit=agent-2']])(
  'an inventory that uses the facts of a server works with %s.yaml',
  async (playbook, ...args) => {
    vars.api_endpoint = "{{ hostvars['server-1'].ansible_default_ipv4.address }}"
    await run(playbook, ...args)
  },
)

it('refuses a reboot while another server is down', async () => {
  await sh('server-3', 'systemctl stop k3s')
  expect(failures(await attempt('reboot', '--limit', 'server-1'))).toContain('etcd also needs server-3')
})

it('cluster.yaml with another runtime', async () => {
  await sh('server-3', 'systemctl start k3s')
  await sh('agent-1', 'rm -f /etc/apt/apt.conf.d/99-updates; apt-get -qq update')
  // containerd cannot import the archive of the stand-in.
  Object.assign(children.agent.hosts['agent-1']!, {
    container_runtime: 'containerd',
    airgap_dir: null,
    k3s_mirror: 'http://127.0.0.1:1',
  })
  expect(await compare('cluster', ['cgroup_driver_drain=true'])).toContain('agent-1')
})

it('reset.yaml', async () => {
  const steps = await compare('reset', ['confirm=tsplay-lab'], 'Stopping')
  expect(steps.join('+').split('+').sort()).toEqual(hosts.toSorted())
})

it('a second playbook of the same run restarts nothing', async () => {
  await run('cluster', '--limit', 'server-1')
  vars.registries_config_yaml = 'mirrors: { docker.io: { endpoint: ["https://mirror.example.com"] } }'
  await run('cluster', '--limit', 'server-1')
  delete vars.registries_config_yaml
  const since = Date.now() / 1000
  await run('cluster', 'playbooks/cluster.yaml', '--limit', 'server-1')
  expect(await logged('Starting', since)).toEqual(['server-1'])
})
