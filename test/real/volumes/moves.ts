import assert from 'node:assert/strict'
import { storageDir } from '../../support/volumes/provisioned.js'
import { eventually } from '../driver/eventually.js'
import { oneLine } from '../driver/program.js'
import type { LossyCluster } from '../losses/cluster.js'
import { claim, expectRecords, locate, traces, whileWriting, writeRecord } from './ledger.js'
import { atMoment, moments } from './watch.js'

/* Each step begins and ends with the ledger on one of the two agents. */

export const run = async (cluster: LossyCluster, line: string, exitCode = 0): Promise<string> =>
  oneLine((await cluster.tsplay(line.split(' '), { exitCodes: [exitCode] })).output)

async function agentsOf(cluster: LossyCluster): Promise<[holder: string, other: string]> {
  const { node } = await locate(cluster)
  return [node, cluster.agents.find((agent) => agent !== node)!]
}

const refill = (cluster: LossyCluster) => run(cluster, 'scale --pool agent --replicas 2 --yes')

export async function scale(cluster: LossyCluster): Promise<void> {
  const [holder, other] = await agentsOf(cluster)
  // Nodes without volumes leave first, so the other agent needs one that cannot move.
  const anchor = `{"apiVersion":"v1","kind":"PersistentVolume","metadata":{"name":"anchor"},"spec":{"capacity":{"storage":"1"},"accessModes":["ReadWriteOnce"],"local":{"path":"/srv"},"nodeAffinity":{"required":{"nodeSelectorTerms":[{"matchExpressions":[{"key":"kubernetes.io/hostname","operator":"In","values":["${other}"]}]}]}}}}`
  await cluster.kubectl(`apply -f - <<'END'\n${anchor}\nEND`)
  const plan = await run(cluster, 'scale --pool agent --replicas 1 --check')
  assert.match(
    plan,
    RegExp(`default/${claim} \\(1 MiB\\): moves from ${holder} to ${other}, and its pod stops for a moment`),
  )
  assert.doesNotMatch(plan, /deletes the volumes/)
  assert.equal(
    await whileWriting(cluster, 'scale', () => run(cluster, 'scale --pool agent --replicas 1 --yes')),
    other,
  )
  await cluster.kubectl('delete pv anchor')
}

export async function replace(cluster: LossyCluster): Promise<void> {
  const [holder, spare] = await agentsOf(cluster)
  const line = `replace --pool agent --old ${holder} --replicas 1 --yes`
  assert.equal(await whileWriting(cluster, 'replace', () => run(cluster, line)), spare)
  await refill(cluster)
}

/** The restore of the datastore from before the move finds the volume on its new node. */
export async function rejoin(cluster: LossyCluster): Promise<void> {
  const [holder, other] = await agentsOf(cluster)
  const [, backup] = /(\/\S+\d{6}Z)/.exec(await run(cluster, 'backup --no-volumes'))!
  assert.equal(
    await whileWriting(cluster, 'reset --rejoin', () => run(cluster, `reset ${holder} --rejoin --yes`)),
    other,
  )
  const record = await writeRecord(cluster)
  assert.match(
    await run(cluster, `restore ${backup} --${cluster.confirmation}`),
    RegExp(`${claim}: found on ${other}`),
  )
  await expectRecords(cluster, [record])
}

/** `cluster` undoes a move before its switch, and finishes it afterwards. */
export async function killed(cluster: LossyCluster): Promise<void> {
  const cases = [
    ['copy', 'SIGKILL'],
    ['stop', 'SIGKILL'],
    ['stop', 'SIGINT'],
    ['start', 'SIGKILL'],
  ] as const
  for (const [moment, signal] of cases) {
    const [holder, other] = await agentsOf(cluster)
    const node = await whileWriting(cluster, `${signal} at the ${moment}`, async () => {
      assert.equal(
        await atMoment(cluster, `remove-node ${holder} --yes`, moments[moment], (kill) => kill(signal)),
        signal === 'SIGINT' ? 130 : null,
      )
      if (signal === 'SIGINT') return
      assert.match(await run(cluster, 'status --strict', 2), /a move or a restore of volumes is unfinished/)
      await cluster.status()
      await cluster.tsplay([...cluster.firstCommand, '--yes'])
    })
    assert.equal(node, moment === 'start' ? other : holder)
  }
  await eventually(() => run(cluster, 'status --strict'))
}

/** The target has room for the bytes, but runs out of inodes. */
export async function fullTarget(cluster: LossyCluster): Promise<void> {
  const [holder, other] = await agentsOf(cluster)
  await cluster.sh(
    other,
    `mkdir -p ${storageDir} && mount -t tmpfs -o size=200m,nr_inodes=12 none ${storageDir}`,
  )
  const move = async () =>
    assert.match(
      await run(cluster, `remove-node ${holder} --yes`, 2),
      RegExp(`stays on ${holder}.*No space left`),
    )
  assert.equal(await whileWriting(cluster, 'a full target', move), holder)
  await cluster.sh(other, `umount ${storageDir}`)
  assert.doesNotMatch(await cluster.kubectl('get nodes'), /SchedulingDisabled/)
}

export async function powerCuts(cluster: LossyCluster): Promise<void> {
  for (const [victim, moment] of [
    [1, 'copy'],
    [0, 'stop'],
    [1, 'start'],
  ] as const) {
    const hosts = await agentsOf(cluster)
    await whileWriting(
      cluster,
      `a power cut of the ${victim ? 'target' : 'source'} at the ${moment}`,
      async () => {
        const line = `remove-node ${hosts[0]} --yes --workload-wait 20`
        assert.ok(
          [2, 4].includes(
            (await atMoment(cluster, line, moments[moment], () => cluster.cut([hosts[victim]])))!,
          ),
        )
        await cluster.boot([hosts[victim]])
        await eventually(async () => assert.doesNotMatch(await cluster.kubectl('get nodes'), /NotReady/))
        await run(cluster, 'apply --yes')
      },
    )
  }
}

/** The target lacks the image, so the volume returns. */
export async function noContainer(cluster: LossyCluster): Promise<void> {
  const [holder, other] = await agentsOf(cluster)
  const image = await cluster.kubectl("get pod ledger-0 -o 'jsonpath={.spec.containers[0].image}'")
  await cluster.sh(other, `k3s ctr images export /tmp/image.tar ${image} && k3s crictl rmi ${image}`)
  const move = async () =>
    assert.match(
      await run(cluster, `remove-node ${holder} --yes --workload-wait 20`, 2),
      RegExp(`no container could start on ${other}.*is back on ${holder}`),
    )
  assert.equal(await whileWriting(cluster, 'no image', move), holder)
  await cluster.sh(other, 'k3s ctr images import /tmp/image.tar')
}

/** The provisioner deletes the directory of a moved volume. */
export async function deleteClaim(cluster: LossyCluster): Promise<void> {
  const { node, path } = await locate(cluster)
  await cluster.kubectl(`delete statefulset/ledger pvc/${claim}`)
  await eventually(() => cluster.sh(node, `test ! -e ${path}`))
  assert.equal(await traces(cluster), '')
}
