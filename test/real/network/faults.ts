import assert from 'node:assert/strict'
import { stateOf } from '../../lab/lab.js'
import { filterTraffic } from '../../lab/network.js'
import type { Cluster } from '../driver/cluster.js'
import { eventually } from '../driver/eventually.js'
import { expectProblem, readReport } from '../driver/report.js'
import { latestBackup } from '../shared/backups.js'
import { readStatus } from '../shared/status.js'
import { checkPods, createWebServers } from './packets.js'

/** With VXLAN dropped outside the hosts, every run fails until the packets pass again. */
export async function blocked(cluster: Cluster): Promise<void> {
  const { dir } = cluster.lab
  cluster.set({ firewall_enable: false })
  const admit = await filterTraffic(dir, stateOf(dir), '-p', 'udp', '--dport', '8472', '-j', 'DROP')
  const ends = cluster.hosts.map((host) => `${host} (${cluster.addressOf(host)})`)
  const problem = ['pod-network', ...ends, '8472/udp'] as const
  const { stdout } = await cluster.tsplay(['cluster.yaml', '--output=jsonl'], { exitCodes: [2] })
  // The warning of preflight has no code.
  assert.match(stdout, /reach: [^"]* 8472\/udp/)
  expectProblem(readReport(stdout).problems, problem)
  await cluster.refuses(problem, 'cluster')
  const diagnosis = (await readStatus(cluster)).diagnoses.find(({ cause }) => cause === 'pod-network')
  assert.deepEqual(diagnosis?.hosts.toSorted(), ['agent-1', 'server-1'])
  await admit()
  assert.match(await cluster.play('cluster'), /Pods on 2 nodes respond/)
  assert.ok(!(await cluster.report('cluster')).summaries.some(({ title }) => title === 'Pod network'))
  assert.equal(await cluster.kubectl('get pods --namespace kube-node-lease -o name'), '')
}

/** The agent joins again with another subnet, and a restore gives it the former one. */
export async function subnet(cluster: Cluster): Promise<void> {
  const subnetOf = () => cluster.kubectl('get node agent-1 -o jsonpath={.spec.podCIDR}')
  await cluster.play('cluster')
  await createWebServers(cluster)
  const before = await subnetOf()
  await cluster.play('backup')
  await cluster.play('remove-node', 'node=agent-1')
  await cluster.play('scale')
  await eventually(() => checkPods(cluster))
  assert.notEqual(await subnetOf(), before)
  await cluster.play('restore', `backup=${latestBackup(cluster)}`, `confirm=${cluster.vars.cluster_context}`)
  assert.equal(await subnetOf(), before)
  await eventually(() => checkPods(cluster), 60_000)
}
