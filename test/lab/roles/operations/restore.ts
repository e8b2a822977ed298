import { createHash } from 'node:crypto'
import { readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { describe, expect, it } from 'vitest'
import { runOrThrow } from '../../run.js'
import { changedTasks, failures, type PlayResult, playWatched } from '../play.js'
import { runInCheckMode } from './check.js'
import { batches, hosts, type OperatedCluster, servers } from './cluster.js'

const serverDir = '/var/lib/rancher/k3s/server'

/** Converts a backup to the zipped format that earlier releases wrote when k3s compressed its snapshots. */
const compress = async (backup: string): Promise<void> => {
  await runOrThrow('zip', ['-q', '-m', 'snapshot.zip', 'snapshot'], { cwd: backup })
  const sha256 = createHash('sha256')
    .update(readFileSync(join(backup, 'snapshot.zip')))
    .digest('hex')
  const manifest = JSON.parse(readFileSync(join(backup, 'manifest.json'), 'utf8'))
  for (const file of manifest.files)
    if (file.name === 'snapshot') Object.assign(file, { name: 'snapshot.zip', sha256 })
  writeFileSync(join(backup, 'manifest.json'), JSON.stringify(manifest))
}

/** Tests rolling a healthy cluster back to a backup, which discards all later changes. */
export const describeRestore = (cluster: OperatedCluster): void => {
  describe('restore.yaml', () => {
    /** Runs restore.yaml and aborts it with two interrupts when `task` starts on `host`. */
    const interruptAt = async (args: readonly string[], task: string, host: string): Promise<PlayResult> => {
      const [stop, abort] = [new AbortController(), new AbortController()]
      return playWatched(cluster.inventory(), 'restore', args, {
        stop: stop.signal,
        abort: abort.signal,
        onEvent: (event) => {
          if (event.type !== 'task_started' || event.task.name !== task || !event.hosts.includes(host)) return
          stop.abort()
          setTimeout(() => abort.abort(), 200)
        },
      })
    }

    it('restores all servers from a backup, and continues on a rerun after each interruption', async () => {
      const folder = join(cluster.lab.dir, 'operations-backups')
      rmSync(folder, { recursive: true, force: true })
      expect(failures(await cluster.run('backup', '-e', `backup_dir=${folder}`))).toBe('')
      const [backupName = ''] = readdirSync(join(folder, 'tsplay-lab'))
      await compress(join(folder, 'tsplay-lab', backupName))
      const backup = `backup=${join(folder, 'tsplay-lab', backupName)}`
      const backupArgs = ['-e', backup]
      await cluster.kubectl('create namespace after-backup')
      // Rotating the token or the encryption key leaves a file like this, newer than the backup, on every server.
      await cluster.k3s.sh('server-2', `mkdir -p ${serverDir}/cred && echo newer >${serverDir}/cred/passwd`)
      await runInCheckMode(cluster, 'restore', [backup, 'confirm=tsplay-lab'])
      // Only the first run needs the confirmation. Later runs continue the restore without asking.
      const interruptPoints: [string, string, string[]][] = [
        ['Reset etcd to the restored data', 'server-1', ['-e', 'confirm=tsplay-lab']],
        ['Join the cluster', 'server-2', []],
      ]
      for (const [task, host, extraArgs] of interruptPoints) {
        const interrupted = await interruptAt([...backupArgs, ...extraArgs], task, host)
        expect([task, interrupted.code]).toEqual([task, 130])
      }
      const done = await cluster.run('restore', ...backupArgs)
      expect(failures(done)).toBe('')
      expect(batches(done)).toEqual(expect.arrayContaining(servers))
      expect(await cluster.ready()).toEqual([...hosts].sort())
      const namespaces = await cluster.kubectl('get namespaces -o name')
      expect(namespaces).toContain('precious')
      expect(namespaces).not.toContain('after-backup')
      const again = await cluster.run('cluster')
      expect(failures(again)).toBe('')
      // The user's kubeconfig is a copy from before the CA was replaced.
      expect(changedTasks(again).filter((name) => name !== 'Write the kubeconfig of the user')).toEqual([])
      // The real k3s would refuse to start with the newer file.
      expect((await cluster.k3s.sh('server-2', `cat ${serverDir}/cred/passwd`)).text).not.toBe('newer\n')
      const listings = await cluster.runOnAll(
        'ls -A /etc/rancher/k3s /var/lib/rancher/k3s/server 2>/dev/null',
      )
      expect(Object.values(listings).join()).not.toMatch(/before-2|tsplay-restore/)
    })
  })
}
