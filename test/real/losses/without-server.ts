import assert from 'node:assert/strict'
import { resolve } from 'node:path'
import { sleep } from '../../lab/run.js'
import { configMapClient } from '../backups/writer.js'
import { keeper, type LossyCluster } from './cluster.js'
import { recover } from './remedies.js'

/** With each server off in turn, every agent restarts, and the commands that need one server work. */
export async function withoutEachServer(cluster: LossyCluster): Promise<void> {
  for (const [at, server] of cluster.servers.entries()) {
    await cluster.cut([server])
    // The unit is active only once the agent has reached a server.
    await Promise.all(
      cluster.agents.map((agent) => cluster.sh(agent, 'timeout 110 systemctl restart k3s-agent')),
    )
    if (at === 0) {
      const { output } = await cluster.tsplay(['kubeconfig', '--print'])
      assert.ok(output.includes(`server: https://${cluster.addressOf(cluster.servers[1]!)}:6443`))
      await cluster.tsplay(['backup'])
      assert.match((await cluster.tsplay(['plan'], { exitCodes: [4] })).output, /tsplay status/)
    }
    await cluster.boot([server])
    assert.deepEqual(await recover(cluster), [])
  }
}

/** A restore on new servers stops nothing while the agents still have their old ones. */
export async function refusesSecondCluster(cluster: LossyCluster): Promise<void> {
  const { servers, agents } = cluster
  const process = () => cluster.sh(keeper, 'systemctl show -P MainPID k3s-agent kubelet')
  const before = await process()
  await cluster.tsplay(['backup'])
  await cluster.substitute(servers)
  const { backup } = (await cluster.status()).diagnoses[0]!.steps.at(-1)!.run!.options
  await cluster.refuses('servers-lost', 'apply', '--yes')
  await cluster.refuses('former-server', 'restore', `backup=${resolve(cluster.dir, String(backup))}`)
  assert.equal(await process(), before)
  await cluster.sh(cluster.servers[0]!, 'test ! -e /etc/rancher && test ! -e /etc/kubernetes')
  cluster.setGroups(servers, agents)
}

/** Writes through the last two servers while the first is replaced. An election can cost two writes in a row. */
export async function whileClientWrites(cluster: LossyCluster, work: () => Promise<void>): Promise<void> {
  const clients = await Promise.all(
    cluster.servers.slice(1).map((server) => configMapClient(cluster, 'default', server, 4000)),
  )
  let outcomes = ''
  let isDone = false
  const write = async () => {
    for (; !isDone && outcomes.length < 5000; await sleep(500))
      outcomes += await Promise.any(clients.map((create, at) => create(`write-${at}-${Date.now()}`))).then(
        () => '.',
        () => 'x',
      )
  }
  await Promise.all([write(), work().finally(() => (isDone = true))])
  process.stderr.write(`writes: ${outcomes}\n`)
  assert.doesNotMatch(outcomes, /xxx/)
}
