import assert from 'node:assert/strict'
import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { runOrThrow } from '../../lab/run.js'
import { eventually } from '../driver/eventually.js'
import type { ExampleCluster } from '../k3s/example.js'
import { readStatus } from '../shared/status.js'
import { latestBackup } from './backups.js'

const tokenFile = '/var/lib/rancher/k3s/server/token'

export async function backupInGit(cluster: ExampleCluster): Promise<void> {
  const git = (...words: string[]) => runOrThrow('git', ['-C', cluster.dir, ...words])
  await git('init')
  await cluster.play('backup', 'sqlite=stop')
  await cluster.play('kubeconfig', 'user=ann', 'role=view', 'namespace=default')
  const staged = await git('add', '--dry-run', '.')
  assert.match(staged, /inventory\.yaml/)
  assert.doesNotMatch(staged, /backups|kubeconfigs/)
}

export async function emptyToken(cluster: ExampleCluster): Promise<void> {
  await cluster.sh('server-1', `: >${tokenFile}`)
  const reason = ['token', 'server-1'] as const
  await cluster.refuses(reason, 'apply', '--yes')
  await cluster.refuses(reason, 'backup', 'sqlite=stop')
  await cluster.refuses(reason, 'stop')
  await cluster.sh('server-1', 'systemctl restart k3s; true')
  await eventually(async () => {
    const diagnosis = (await readStatus(cluster)).diagnoses.find(({ cause }) => cause === 'token')
    assert.deepEqual(diagnosis?.hosts, ['server-1'])
    assert.match(String(diagnosis?.evidence), /failed to normalize server token/)
  })
  const token = readFileSync(join(latestBackup(cluster).path, 'token'), 'utf8').trim()
  await cluster.sh('server-1', `echo '${token}' >${tokenFile} && service k3s restart`)
  await eventually(() => cluster.play('status', 'strict=true'))
}

/** Follows the advice for an agent that has lost its node password. */
export async function lostPassword(cluster: ExampleCluster): Promise<void> {
  await cluster.sh('agent-1', 'rm /etc/rancher/node/password && systemctl stop k3s-agent')
  const advice = /kubectl (-n kube-system delete secret NAME[\w.-]+\w)/.exec(
    await cluster.expectFailure('cluster'),
  )
  await cluster.kubectl(advice![1]!.replace('NAME', 'agent-1'))
  await cluster.play('cluster')
}
