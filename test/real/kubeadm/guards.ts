import assert from 'node:assert/strict'
import { execFileSync } from 'node:child_process'
import { appendFileSync, cpSync, mkdtempSync, readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { unpackStored } from '../../support/stored.js'
import type { Cluster } from '../driver/cluster.js'
import { latestBackup } from '../shared/backups.js'
import { readPlan, stepsIn } from '../shared/plan.js'

/** Returns a copy of the latest backup with another manifest, and matching checksums. */
function editedBackup(cluster: Cluster, changes: object): string {
  const cwd = mkdtempSync(join(cluster.dir, 'edited-'))
  cpSync(latestBackup(cluster), cwd, { recursive: true })
  const manifest = join(cwd, 'manifest.json')
  writeFileSync(manifest, JSON.stringify({ ...JSON.parse(readFileSync(manifest, 'utf8')), ...changes }))
  writeFileSync(
    join(cwd, 'SHA256SUMS'),
    execFileSync('sha256sum', ['manifest.json', 'snapshot', 'kubernetes.tar'], { cwd }),
  )
  return cwd
}

/** A backup that does not fit is refused while the control plane still runs. */
export async function wrongBackups(cluster: Cluster): Promise<void> {
  const pids = () => cluster.sh('server-1', 'pidof etcd kube-apiserver kubelet')
  const before = await pids()
  await cluster.play('backup')
  const damaged = editedBackup(cluster, {})
  appendFileSync(join(damaged, 'kubernetes.tar'), ' ')
  const origin = {
    identity: { ca: '0'.repeat(64), related: [] },
    inventory: 'another',
    addresses: ['192.0.2.1'],
  }
  const refused = [
    [['unusable-backup', 'kubernetes.tar'], damaged],
    [['unusable-backup', 'k3s'], editedBackup(cluster, { distribution: 'k3s' })],
    ['other-cluster-backup', editedBackup(cluster, { origin })],
    [['restore-target', 'v1.99.0'], editedBackup(cluster, { version: 'v1.99.0' })],
  ] as const
  for (const [reason, backup] of refused)
    await cluster.refuses(reason, 'restore', `backup=${backup}`, `confirm=${cluster.vars.cluster_context}`)
  assert.equal(await pids(), before)
}

/** A backup of 0.3.0 passes all checks of a restore. */
export async function storedBackup(cluster: Cluster): Promise<void> {
  const backup = unpackStored('kubeadm-backup.tar.gz', mkdtempSync(join(cluster.dir, 'stored-')))
  const plan = await readPlan(cluster, 'restore', `backup=${backup}`)
  assert.deepEqual(stepsIn(plan, 'restore'), ['restore server-1'])
}
