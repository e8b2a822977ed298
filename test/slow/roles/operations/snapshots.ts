import { describe, expect, it } from 'vitest'
import { runInCheckMode } from '../../../lab/roles/operations/check.js'
import { hosts, type OperatedCluster } from '../../../lab/roles/operations/cluster.js'
import { failures } from '../../../lab/roles/play.js'

export const describeSnapshots = (cluster: OperatedCluster): void => {
  describe('restore.yaml', () => {
    it('restores a k3s snapshot that snapshots.yaml lists', async () => {
      const saved = await cluster.k3s.sh('server-2', 'k3s etcd-snapshot save --name scheduled')
      const name = /scheduled-server-2-\d+/.exec(saved.text)![0]
      await cluster.kubectl('create namespace after-snapshot')
      const listed = await cluster.run('snapshots')
      expect(failures(listed)).toBe('')
      expect(listed.output).toMatch(new RegExp(`server-2 +\\S+ MiB +${name}`))
      const unknown = await cluster.run('restore', '-e', 'snapshot=mine', '-e', 'confirm=tsplay-lab')
      expect(failures(unknown)).toContain(`no server has a snapshot 'mine'; the newest are ${name}`)
      await runInCheckMode(cluster, 'restore', ['snapshot=latest', 'confirm=tsplay-lab'])
      const done = await cluster.run('restore', '-e', 'snapshot=latest', '-e', 'confirm=tsplay-lab')
      expect(failures(done)).toBe('')
      expect(await cluster.ready()).toEqual([...hosts].sort())
      const namespaces = await cluster.kubectl('get namespaces -o name')
      expect(namespaces).toContain('precious')
      expect(namespaces).not.toContain('after-snapshot')
    })
  })
}
