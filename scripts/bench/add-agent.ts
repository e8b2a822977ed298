import { renderInventory } from '../../test/lab/inventory.js'
import { labDir } from '../../test/lab/paths.js'
import { readState } from '../../test/lab/state.js'
import type { Bench } from './bench.js'
import { checkRecap } from './lib/recap.js'
import { type TaskRun, timeline } from './lib/timeline.js'
import { table } from './page.js'
import { runTsplay } from './process.js'

const agents = 20
const newAgent = `agent-${agents + 1}`
/** The hosts with a firewall. Only a few have one: ufw needs about fifty calls per host, and all hosts share one machine. */
const firewallHosts = ['server-1', 'agent-1', 'agent-2', newAgent]
/** Roles that must run only on the new agent. An existing agent may change nothing but its firewall. */
const newAgentRoles =
  'node_prep container_runtime cgroup_driver k3s_binary k3s_service k3s_agent k3s_server'.split(' ')

/** Adds one agent to a cluster of three servers and twenty agents. Measures the time, and which hosts run tasks. */
export const addAgent: Bench = {
  name: 'add-agent',
  run: {
    on: 'lab',
    async measure(bed) {
      await bed.grow(3 + agents + 1)
      const state = readState(labDir())!
      const hosts = state.hosts.filter(({ kind }) => kind !== 'busybox')
      await Promise.all(
        hosts.map(async ({ name }) => {
          await bed.fresh(name)
          if (firewallHosts.includes(name)) await bed.onHost(name, 'ufw allow 22/tcp && ufw --force enable')
        }),
      )
      const inventory = (some: typeof hosts) =>
        bed.write('agents.yaml', renderInventory(labDir(), { ...state, hosts: some }))
      const run = (path: string, playbook: string, format: string) =>
        runTsplay(['-i', path, playbook, '--output', format])
      const before = inventory(hosts.filter(({ name }) => name !== newAgent))
      const firstRun = await run(before, 'cluster.yaml', 'plain')
      const secondRun = await run(before, 'cluster.yaml', 'plain')
      checkRecap(secondRun.stdout, 3 + agents, 0)
      const added = await run(inventory(hosts), 'scale.yaml', 'jsonl')
      return describe(firstRun.seconds, secondRun.seconds, added.seconds, timeline(added.stdout))
    },
  },
}

/** Formats the results as tables. @throws Error if an existing agent did more than update its firewall */
function describe(
  firstSeconds: number,
  secondSeconds: number,
  addSeconds: number,
  ran: readonly TaskRun[],
): string {
  const resultsOn = (matchesHost: (host: string) => boolean) =>
    ran.flatMap(({ task, results }) =>
      results
        .filter(({ host }) => matchesHost(host))
        .map(({ host, status }) => ({ host, status, what: task.role ?? task.name })),
    )
  const peers = resultsOn((host) => host.startsWith('agent-') && host !== newAgent)
  const unexpected = peers.filter(
    ({ what, status }) => newAgentRoles.includes(what) || (status === 'changed' && what !== 'firewall'),
  )
  if (unexpected.length > 0)
    throw new Error(`agents had to do more: ${JSON.stringify(unexpected.slice(0, 5))}`)
  const summaryRow = (name: string, tasks: typeof peers) => {
    const hosts = new Set(tasks.map(({ host }) => host)).size
    const changed = tasks.filter(({ status }) => status === 'changed')
    const roles = [...new Set(changed.map(({ what }) => what))].join(', ')
    return [name, String(hosts), String(tasks.length), String(changed.length), roles]
  }
  const rows = [
    summaryRow(
      'the new agent',
      resultsOn((host) => host === newAgent),
    ),
    summaryRow('the other agents', peers),
    summaryRow(
      'the servers',
      resultsOn((host) => host.startsWith('server-')),
    ),
  ]
  return [
    table(
      ['what', 's'],
      [
        ['`cluster.yaml` makes it: 3 servers, 20 agents', firstSeconds.toFixed(1)],
        ['`cluster.yaml` once more: nothing to change', secondSeconds.toFixed(1)],
        ['`scale.yaml` with one agent more', addSeconds.toFixed(1)],
      ],
    ),
    table(['`scale.yaml`', 'hosts', 'tasks that ran', 'that changed', 'of'], rows),
  ].join('\n\n')
}
