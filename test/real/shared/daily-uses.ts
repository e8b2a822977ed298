import assert from 'node:assert/strict'
import { existsSync } from 'node:fs'
import { type Cluster, isKubeadm } from '../driver/cluster.js'
import { eventually } from '../driver/eventually.js'

/** The steps need three servers, the agent agent-1, and the empty host agent-2. */
export const dailyOrder = [
  'bareCluster',
  'scaledPool',
  'resetNodes',
  'rejoinPool',
  'rejoinServers',
  'rebuild',
]

interface NodeItem {
  metadata: { name: string; uid: string }
  status: { conditions: { type: string; status: string }[] }
}

/** Returns the UID of each Ready node, by its name. */
async function readyNodes(cluster: Cluster): Promise<Record<string, string>> {
  const { items }: { items: NodeItem[] } = JSON.parse(
    await eventually(() => cluster.kubectl('get nodes -o json 2>/dev/null')),
  )
  return Object.fromEntries(
    items
      .filter(({ status }) =>
        status.conditions.some((each) => each.type === 'Ready' && each.status === 'True'),
      )
      .map(({ metadata }) => [metadata.name, metadata.uid]),
  )
}

const hasAgents = (cluster: Cluster, ...agents: string[]) =>
  eventually(async () =>
    assert.deepEqual(Object.keys(await readyNodes(cluster)).sort(), [...agents, ...cluster.servers]),
  )

const settingsOf = (cluster: Cluster) => (isKubeadm(cluster) ? '/etc/kubernetes' : '/etc/rancher/k3s')
const isInstalled = (cluster: Cluster, host: string) => existsSync(cluster.pathOn(host, settingsOf(cluster)))

/** Runs a command, and returns its output as one line. */
const run = async (cluster: Cluster, line: string, exitCode = 0): Promise<string> =>
  (await cluster.tsplay(line.split(' '), { exitCodes: [exitCode] })).output.replace(/\s+/g, ' ')

export async function bareCluster(cluster: Cluster): Promise<void> {
  await cluster.play('cluster')
}

export async function scaledPool(cluster: Cluster): Promise<void> {
  cluster.setAgents(['agent-1', 'agent-2'])
  await run(cluster, 'scale --yes')
  assert.match(await run(cluster, 'scale --pool agent --replicas 1 --yes'), /record the spare hosts: agent-2/)
  await cluster.play('cluster')
  await run(cluster, 'scale --yes')
  await hasAgents(cluster, 'agent-1')
  assert.equal(isInstalled(cluster, 'agent-2'), false)
  assert.match(await run(cluster, 'plan --fail-on-change'), /spare hosts: agent-2/)
  const status = JSON.parse((await cluster.tsplay(['status', '--output=json'])).output)
  assert.deepEqual(status.spare_hosts, ['agent-2'])
  assert.doesNotMatch(String(status.problems), /agent-2/)

  const record = (data: object) =>
    cluster.kubectl(
      `-n kube-system patch configmap tsplay-spares --type merge -p '${JSON.stringify({ data })}'`,
    )
  await record({ hosts: 'damaged' })
  assert.match(await run(cluster, 'plan --fail-on-change'), /spare hosts are unknown.*stay out: agent-2/)
  assert.match(await run(cluster, 'scale --pool agent --replicas 2 --yes', 2), /tsplay-spares is damaged/)
  // A restore can bring back a record that lists a node.
  await record({ hosts: '["agent-1","agent-2"]' })
  assert.match(await run(cluster, 'plan --fail-on-change'), /spare hosts: agent-2 /)
  await run(cluster, 'scale --pool agent --replicas 2 --yes')
  await hasAgents(cluster, 'agent-1', 'agent-2')
}

export async function resetNodes(cluster: Cluster): Promise<void> {
  const before = await readyNodes(cluster)
  assert.match(await run(cluster, 'reset agent-2 agent-7 --yes', 2), /is called agent-7/)
  assert.match(await run(cluster, 'reset server --yes', 2), /no server would be left/)
  assert.match(await run(cluster, 'reset agent-2', 3), /uninstall \w+ on agent-2.*add --yes/)
  assert.match(await run(cluster, 'reset -e cluster_reset_nodes=agent-2', 3), /Nothing was changed/)
  assert.deepEqual(await readyNodes(cluster), before)

  assert.match(await run(cluster, 'reset agent-2 --yes'), /the next tsplay .* joins agent-2 again/)
  await hasAgents(cluster, 'agent-1')
  assert.equal(isInstalled(cluster, 'agent-2'), false)
  await cluster.play('cluster')
  await hasAgents(cluster, 'agent-1', 'agent-2')
}

/** Runs a reset with --rejoin, and checks that exactly these hosts have become new nodes without their files. */
async function renews(cluster: Cluster, words: string, hosts: readonly string[]): Promise<string> {
  const mark = `${settingsOf(cluster)}/mark`
  const before = await readyNodes(cluster)
  const all = Object.keys(before).sort()
  await cluster.onAll(`touch ${mark}`, all)
  // No host has that much memory, so the join would be refused.
  const unfit = await run(cluster, `reset ${words} --rejoin -e preflight_agent_memory_mb=99999999`, 2)
  assert.match(unfit, /memory/)
  assert.deepEqual(await readyNodes(cluster), before)

  const output = await run(cluster, `reset ${words} --rejoin`)
  await hasAgents(cluster, 'agent-1', 'agent-2')
  const after = await readyNodes(cluster)
  assert.deepEqual(
    all.filter((host) => after[host] !== before[host]),
    hosts,
  )
  assert.deepEqual(
    all.filter((host) => !existsSync(cluster.pathOn(host, mark))),
    hosts,
  )
  await run(cluster, 'plan --fail-on-change')
  return output
}

export async function rejoinPool(cluster: Cluster): Promise<void> {
  await renews(cluster, 'agent --yes', ['agent-1', 'agent-2'])
}

export async function rejoinServers(cluster: Cluster): Promise<void> {
  const output = await renews(cluster, 'server-2 server-3 agent-2 --yes', ['agent-2', 'server-2', 'server-3'])
  const done = [...output.matchAll(/✔ \d+\. (?:drain and )?(remove|join)[^✔]*?(server-\d)/g)].map((each) =>
    each.slice(1).join(' '),
  )
  assert.deepEqual(done, ['remove server-2', 'join server-2', 'remove server-3', 'join server-3'])
}

export async function rebuild(cluster: Cluster): Promise<void> {
  assert.match(await run(cluster, 'reset --rejoin --yes', 1), /--confirm takes the name/)
  await renews(cluster, `--${cluster.confirmation}`, ['agent-1', 'agent-2', ...cluster.servers])
}
