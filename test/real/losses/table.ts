import assert from 'node:assert/strict'
import type { Diagnosis } from '../../../roles/lib/status/diagnosis/types.js'
import { keeper, type LossyCluster } from './cluster.js'
import { diagnosis, follow, recover, runCommand } from './remedies.js'

type Cause = Diagnosis['cause']

interface Row {
  hostsOf(cluster: LossyCluster): string[]
  /** The cause that `status` names after each event. */
  readonly off: Cause
  readonly reinstalled: Cause
  readonly replaced: Cause
}

const withQuorum = { off: 'unreachable', reinstalled: 'reinstalled', replaced: 'unlisted' } as const
const otherAgents = ({ agents }: LossyCluster) => agents.filter((host) => host !== keeper)

const rows: Record<string, Row> = {
  agent: { ...withQuorum, hostsOf: otherAgents },
  first: { ...withQuorum, hostsOf: ({ servers }) => servers.slice(0, 1) },
  other: { ...withQuorum, hostsOf: ({ servers }) => servers.slice(1, 2) },
  two: {
    off: 'quorum',
    reinstalled: 'quorum',
    replaced: 'quorum',
    hostsOf: ({ servers }) => servers.slice(0, 2),
  },
  all: {
    off: 'quorum',
    reinstalled: 'servers-lost',
    replaced: 'servers-lost',
    hostsOf: ({ servers }) => servers,
  },
}

/** Follows the first remedy. A node that is still Ready is offered a place in the inventory first, but its machine is gone. */
async function repair(cluster: LossyCluster, cause: Cause): Promise<string[]> {
  const { steps, otherwise, hosts } = await diagnosis(cluster, cause)
  const chosen = cause === 'unlisted' && otherwise.length > 0 ? otherwise : steps
  return recover(cluster, await follow(cluster, chosen, hosts, cluster.firstCommand))
}

const events: Record<string, (cluster: LossyCluster, hosts: string[], row: Row) => Promise<string[]>> = {
  async off(cluster, hosts, row) {
    await cluster.cut(hosts)
    return repair(cluster, row.off)
  },
  async reinstalled(cluster, hosts, row) {
    await cluster.reinstall(hosts)
    return repair(cluster, row.reinstalled)
  },
  async replaced(cluster, hosts, row) {
    await cluster.cut(hosts)
    await cluster.substitute(hosts)
    return repair(cluster, row.replaced)
  },
  /** The machines are given up, with a removal or a restore, and then boot with their old data. */
  async returned(cluster, hosts, row) {
    const { servers, agents } = cluster
    // An agent misses the restore on new servers. The old ones return with a quorum, outside the inventory.
    const isRebuilt = row === rows.all
    const absent = isRebuilt ? otherAgents(cluster) : []
    await cluster.cut([...hosts, ...absent])
    const earlier = await follow(cluster, (await diagnosis(cluster, row.off)).otherwise, hosts)
    assert.equal(earlier.length, 1)
    if (!isRebuilt) cluster.setGroups(servers, agents)
    await cluster.boot([...hosts.slice(0, 2), ...absent])
    const commands = await recover(cluster, earlier)
    if (isRebuilt) await cluster.cut(hosts.slice(0, 2))
    return commands
  },
}

/** One case for each machine and event, such as `first-replaced`. They can run on one cluster, in any order. */
export const lossCases: Record<string, (cluster: LossyCluster) => Promise<void>> = Object.fromEntries(
  Object.entries(rows).flatMap(([machine, row]) =>
    Object.entries(events).map(([name, event]) => [
      `${machine}-${name}`,
      async (cluster: LossyCluster) => {
        if (row === rows.all && name !== 'off') await cluster.tsplay(['backup'])
        const commands = await event(cluster, row.hostsOf(cluster), row)
        process.stderr.write(`${machine}-${name}: ${commands.join(', ') || 'no command'}\n`)
      },
    ]),
  ),
)

/** Runs the first printed command, once `status` names this cause first. Returns its text. */
async function runFirst(cluster: LossyCluster, cause: Cause): Promise<string[]> {
  await diagnosis(cluster, cause)
  const words = cluster.firstCommand
  await runCommand(cluster, words)
  return [words.join(' ')]
}

type Pair = (cluster: LossyCluster, server: string[], agent: string[]) => Promise<string[]>

/** A fault of the first server, and one of an agent, at the same time. */
const pairs: Record<string, Pair> = {
  async 'off-reinstalled'(cluster, server, agent) {
    await Promise.all([cluster.cut(server), cluster.reinstall(agent)])
    const commands = await runFirst(cluster, 'unreachable')
    await cluster.substitute(server)
    return commands
  },
  async 'replaced-reinstalled'(cluster, server, agent) {
    await Promise.all([cluster.cut(server), cluster.reinstall(agent)])
    await cluster.substitute(server)
    return runFirst(cluster, 'unlisted')
  },
  async 'reinstalled-reinstalled'(cluster, server, agent) {
    await cluster.reinstall([...server, ...agent])
    return runFirst(cluster, 'reinstalled')
  },
  async 'reinstalled-off'(cluster, server, agent) {
    await Promise.all([cluster.reinstall(server), cluster.cut(agent)])
    const commands = await runFirst(cluster, 'unreachable')
    await cluster.boot(agent)
    return commands
  },
  async 'off-off'(cluster, server, agent) {
    await cluster.cut([...server, ...agent])
    const commands = await runFirst(cluster, 'unreachable')
    await cluster.boot(agent)
    await cluster.substitute(server)
    return commands
  },
}

/** One case for each pair, such as `pair-off-reinstalled`. */
export const pairCases: typeof lossCases = Object.fromEntries(
  Object.entries(pairs).map(([name, pair]) => [
    `pair-${name}`,
    async (cluster: LossyCluster) => {
      const commands = await recover(
        cluster,
        await pair(cluster, cluster.servers.slice(0, 1), otherAgents(cluster)),
      )
      process.stderr.write(`pair-${name}: ${commands.join(', ')}\n`)
    },
  ]),
)
