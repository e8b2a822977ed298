import { writeFileSync } from 'node:fs'
import { afterAll, beforeAll, describe, expect, it } from 'vitest'
import type { Summary } from '../../../roles/lib/plan/summary.js'
import { leftovers } from '../../real/k3s/leftovers.js'
import { isSlow } from '../../slow.js'
import { k3sHosts } from '../k3s/hosts.js'
import { openLab } from '../lab.js'
import { ourLabDir } from '../ours.js'
import { failures, type PlayResult, play, readInventory, writeInventory } from './play.js'

const lab = openLab(ourLabDir())
const hosts = ['server-1', 'agent-1', 'agent-2']
const sh = async (host: string, script: string) => (await k3sHosts(lab).sh(host, script)).text.trim()
const resetHosts = () => Promise.all(hosts.map((host) => lab.fresh(host)))

const inventory = readInventory(lab)
const { vars, children } = inventory.k3s_cluster
children.server.hosts = { 'server-1': children.server.hosts['server-1']! }
const [firstAgent, secondAgent] = [children.agent.hosts['agent-1']!, children.agent.hosts['agent-2']!]
vars.cluster_agents_at_once = 2
const certificate = `${lab.dir}/registry.pem`

async function run(playbook: string, ...args: string[]): Promise<PlayResult> {
  const played = await play(writeInventory(lab, 'plan', inventory), playbook, ...args)
  expect(failures(played)).toBe('')
  return played
}

const summaryOf = ({ events }: PlayResult) =>
  events.find((event) => event.type === 'run_finished')!.summaries![0]!
const stepsOf = (played: PlayResult): string[] =>
  (summaryOf(played).data as Summary).steps.map(({ action, nodes }) => `${action} ${nodes.join(' ')}`)

/** Returns the PID of k3s on each host. */
const k3sPids = () => Promise.all(hosts.map((host) => sh(host, 'systemctl show -P MainPID k3s k3s-agent')))

beforeAll(async () => {
  writeFileSync(certificate, 'a certificate')
  await resetHosts()
  await lab.install('agent-1', 'iptables')
})
afterAll(resetHosts)

it('plans a new cluster, and prints the kubectl commands after creating it', async () => {
  await sh('agent-2', 'echo mine >/usr/local/bin/k3s-killall.sh')
  expect(stepsOf(await run('cluster', '--check'))).toEqual(['create server-1', 'join agent-1 agent-2'])
  expect(summaryOf(await run('cluster')).lines.join('\n')).toMatch(
    / kubeconfig\.yaml\n {2}kubectl --context tsplay-lab get nodes$/,
  )
})

describe('the plan lists exactly the nodes that the run restarts, and hides secrets', () => {
  type Row = [title: string, target: object, edit: object, restarted: string[], line: string]
  const rows: Row[] = [
    [
      'after adding a node label',
      secondAgent,
      { cluster_node_labels: { disk: 'ssd' } },
      [],
      'label disk: (not set) → ssd',
    ],
    [
      'after adding a secret setting',
      vars,
      { server_config_yaml: 'etcd-s3-secret-key: S3CRET-1' },
      ['server-1'],
      'etcd-s3-secret-key: (not set) → ***',
    ],
    [
      'after changing the certificate of a registry',
      firstAgent,
      { registry_files: [certificate] },
      ['agent-1'],
      'registry.pem changes',
    ],
    [
      'after changing a setting for all agents',
      vars,
      { agent_config_yaml: 'debug: true' },
      ['agent-1', 'agent-2'],
      'debug: (not set) → true',
    ],
  ]
  const slowRows: Row[] = [
    [
      'after changing a setting for all servers',
      vars,
      { k3s_disable: ['traefik'] },
      ['server-1'],
      'disable: (not set) → traefik',
    ],
    [
      'after changing the service environment',
      secondAgent,
      { extra_service_envs: ['API_TOKEN=S3CRET-2'] },
      ['agent-2'],
      'API_TOKEN: (not set) → ***',
    ],
    [
      'after changing the registries',
      firstAgent,
      { registries_config_yaml: 'configs: { r.example: { auth: { password: S3CRET-3 } } }' },
      ['agent-1'],
      'registries.yaml changes',
    ],
    [
      'after changing k3s_files',
      secondAgent,
      { k3s_files: { 'key.txt': 'S3CRET-4' } },
      ['agent-2'],
      'files/key.txt changes',
    ],
  ]

  // The edits accumulate from row to row.
  it.each(isSlow ? [...slowRows, ...rows] : rows)('%s', async (_, target, edit, restarted, line) => {
    Object.assign(target, edit)
    const before = await k3sPids()
    const checked = await run('cluster', '--check', '--diff')
    const applied = await run('cluster', '--diff')
    const after = await k3sPids()
    const { lines, data } = summaryOf(checked)
    const planned = (data as Summary).steps.filter(({ action }) => !['drain', 'snapshot'].includes(action))
    expect(hosts.filter((_, at) => before[at] !== after[at])).toEqual(restarted)
    expect(planned.flatMap(({ action, nodes }) => nodes.map((node) => `${action} ${node}`))).toEqual(
      restarted.map((node) => `restart ${node}`),
    )
    expect(lines.join('\n')).toContain(line)
    const token = await sh('server-1', 'cut -d : -f 4 /var/lib/rancher/k3s/server/token')
    expect(`${checked.output}${applied.output}`).not.toMatch(new RegExp(`S3CRET|${token}`))
  })
})

it('only waits for a node that an interrupted run has started', async () => {
  await sh('agent-1', "sed -i 's/^ready$/started/' /etc/rancher/k3s/.tsplay-loaded")
  const before = await k3sPids()
  expect(stepsOf(await run('cluster', '--check'))).toEqual(['wait agent-1'])
  await run('cluster')
  expect([await k3sPids(), await sh('agent-1', 'tail -n 1 /etc/rancher/k3s/.tsplay-loaded')]).toEqual([
    before,
    'ready',
  ])
})

it('--diff shows config.yaml, with the token masked', async () => {
  const { output } = await run('cluster', '--check', '--diff', '-e', '{"agent_config_yaml": "debug: false"}')
  expect(output).toMatch(/"before":"[^"]*token: \*\*\*[^"]*debug: true[^"]*","after":"[^"]*debug: false/)
})

it('restarts a node for a certificate that an interrupted run has copied', async () => {
  await sh('agent-1', 'touch /etc/rancher/k3s/registries.d/registry.pem')
  expect(stepsOf(await run('cluster', '--check'))).toEqual(['restart agent-1'])
})

it('plans removals, and reset needs no confirmation in check mode', async () => {
  const removalSteps = (nodes: string) => [`drain ${nodes}`, `leave ${nodes}`, `wipe ${nodes}`]
  expect(stepsOf(await run('remove-node', '--check', '-e', 'node=agent-1'))).toEqual(removalSteps('agent-1'))
  expect(stepsOf(await run('scale', '--check', '-e', 'pool=agent replicas=1'))).toEqual(
    removalSteps('agent-2'),
  )
  expect(stepsOf(await run('reset', '--check'))).toEqual([`wipe ${hosts.join(' ')}`])
})

it('k3s-killall.sh preserves the data, uninstalling deletes it, and a custom script is kept', async () => {
  expect(await sh('agent-2', 'cat /usr/local/bin/k3s-killall.sh')).toBe('mine')
  const state =
    'systemctl is-active k3s-agent; iptables-save | grep -c KUBE-; ls /var/lib/rancher/k3s/agent/client-ca.crt'
  expect(await sh('agent-1', `k3s-killall.sh >/dev/null; ${state}`)).toBe(
    'inactive\n0\n/var/lib/rancher/k3s/agent/client-ca.crt',
  )
  expect(
    await sh(
      'agent-1',
      `k3s-agent-uninstall.sh >/dev/null && rm -r /etc/rancher/node && rmdir /etc/rancher\n${leftovers}`,
    ),
  ).toBe('')
})
