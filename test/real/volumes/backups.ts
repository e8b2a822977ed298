import assert from 'node:assert/strict'
import { execFileSync } from 'node:child_process'
import { mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { checker, unpackByHand, writer } from '../../support/volumes/database.js'
import { claimFor } from '../../support/volumes/provisioned.js'
import { applyObjects } from '../applications/site.js'
import { eventually } from '../driver/eventually.js'
import type { LossyCluster } from '../losses/cluster.js'
import { busybox } from '../shared/canaries.js'
import { claim, expectRecords, locate, readTree, traces, writeRecord } from './ledger.js'
import { run } from './moves.js'

const backUp = async (cluster: LossyCluster): Promise<string> =>
  /(\/\S+\d{6}Z)/.exec(await run(cluster, 'backup --keep-backups 2'))![1]!

/** Backs up the ledger, lets `disaster` destroy and repair it, and checks its data. */
async function survives(
  cluster: LossyCluster,
  disaster: (holder: string, backup: string) => Promise<void>,
): Promise<void> {
  const [record, tree, { node }] = [
    await writeRecord(cluster),
    await readTree(cluster),
    await locate(cluster),
  ]
  await disaster(node, await backUp(cluster))
  await expectRecords(cluster, [record])
  assert.equal(await readTree(cluster), tree)
  assert.equal(await traces(cluster), '')
}

/** Follows `status`, and the remedies of the refusal that its command meets: two commands that change something. */
async function followRemedies(cluster: LossyCluster): Promise<void> {
  await cluster.status()
  const first = [...cluster.firstCommand, '--yes'].join(' ')
  const refusal = await run(cluster, first, 2)
  const [, discard, restore] =
    /add (--discard-volume [\w/,-]+).*as it was \d+ minutes? ago.*run tsplay (restore \S+ --volumes missing)/.exec(
      refusal,
    ) ?? assert.fail(refusal)
  await run(cluster, `${first} ${discard}`)
  await eventually(async () => assert.ok((await run(cluster, 'status')).includes(restore!)))
  assert.doesNotMatch(await cluster.kubectl('get pods -l app=ledger'), /1\/1/)
  assert.match(await run(cluster, restore!), RegExp(`${claim}: restored on`))
  // The command returns once the pod is ready.
  assert.match(await cluster.kubectl('get pods -l app=ledger'), /1\/1/)
}

export const reinstalledWorker = (cluster: LossyCluster) =>
  survives(cluster, async (holder) => {
    await cluster.reinstall([holder])
    await followRemedies(cluster)
    assert.equal((await locate(cluster)).node, holder)
  })

export const goneWorker = (cluster: LossyCluster) =>
  survives(cluster, async (holder) => {
    await cluster.cut([holder])
    assert.match(await run(cluster, 'backup', 4), RegExp(`the backup lacks default/${claim}`))
    await run(cluster, 'backup --skip-unreachable --keep-backups 1')
    await cluster.substitute([holder])
    await eventually(async () => assert.match(await cluster.kubectl(`get node ${holder}`), /NotReady/))
    await followRemedies(cluster)
    await cluster.reinstall([holder])
  })

export const allMachines = (cluster: LossyCluster) =>
  survives(cluster, async (_holder, backup) => {
    await cluster.cut(cluster.hosts)
    await cluster.substitute(cluster.servers)
    await cluster.substitute(cluster.agents)
    await cluster.status()
    assert.equal(join(cluster.dir, cluster.firstCommand[1]!), backup)
    assert.match(await run(cluster, cluster.firstCommand.join(' ')), RegExp(`${claim}: restored on agent`))
    await run(cluster, 'apply --prune --yes')
  })

/** A named volume replaces its present data, and comes back after the deletion of its PVC. */
export const namedVolume = (cluster: LossyCluster) =>
  survives(cluster, async (holder, backup) => {
    const { path } = await locate(cluster)
    const line = `restore ${backup} --volumes default/${claim}`
    await cluster.sh(holder, `rm -r ${path}/tree/deep`)
    assert.match(
      await run(cluster, `restore ${backup} --volumes missing`),
      RegExp(`skipped default/${claim}: it exists`),
    )
    assert.match(await run(cluster, line, 2), /add --discard-volumes/)
    await run(cluster, `${line} --discard-volumes`)
    await cluster.sh(holder, `test -d ${path}/tree/deep`)
    await cluster.kubectl('scale statefulset ledger --replicas=0')
    await cluster.kubectl(`delete pvc ${claim}`)
    await eventually(async () => assert.doesNotMatch(await cluster.kubectl('get pv'), /ledger/))
    assert.match(await run(cluster, `restore ${backup} --volumes missing`), /its PVC was deleted/)
    await run(cluster, line)
    await cluster.kubectl('scale statefulset ledger --replicas=1')
  })

/** The image has no Python, so the pod takes that of its node. */
const bank = (image: string) => ({
  ...{ apiVersion: 'v1', kind: 'Pod', metadata: { name: 'bank' } },
  spec: {
    terminationGracePeriodSeconds: 1,
    volumes: [
      { name: 'data', persistentVolumeClaim: { claimName: 'bank' } },
      ...['usr', 'lib', 'lib64'].map((name) => ({ name, hostPath: { path: `/${name}` } })),
    ],
    containers: [
      {
        ...{ name: 'main', image, workingDir: '/data', command: ['/usr/bin/python3', '-c', writer] },
        resources: { limits: { cpu: '300m' } },
        livenessProbe: { exec: { command: ['/bin/true'] }, periodSeconds: 5, timeoutSeconds: 3 },
        volumeMounts: ['data', 'usr', 'lib', 'lib64'].map((name) => ({ name, mountPath: `/${name}` })),
      },
    ],
  },
})

/** A database under constant writes is whole in each of 20 backups, and its pod never restarts. */
export async function database(cluster: LossyCluster): Promise<void> {
  for (const object of [claimFor('default/bank'), bank(await busybox(cluster, cluster.servers[0]))])
    await applyObjects(cluster, JSON.stringify(object))
  await eventually(() => cluster.kubectl('exec bank -- test -e /data/counter'))
  const transfers = new Set<string>()
  for (let count = 0; count < 20; count++) {
    const env = { ...process.env, copy: join(await backUp(cluster), 'volumes/default/bank') }
    const cwd = mkdtempSync(join(tmpdir(), 'tsplay-bank-'))
    const verdict = execFileSync('sh', ['-ec', `${unpackByHand}\npython3 -c "$0"`, checker], {
      cwd,
      env,
      encoding: 'utf8',
    })
    rmSync(cwd, { recursive: true })
    assert.match(verdict, /^whole/)
    transfers.add(verdict)
  }
  assert.equal(transfers.size, 20)
  assert.equal(
    await cluster.kubectl("get pod bank -o 'jsonpath={.status.containerStatuses[0].restartCount}'"),
    '0',
  )
  await cluster.kubectl('delete pod/bank pvc/bank')
}
