import { mkdirSync, readdirSync, rmSync } from 'node:fs'
import { join } from 'node:path'
import { describe, expect, it } from 'vitest'
import type { OperatedCluster } from '../../../lab/roles/operations/cluster.js'
import { failures, type PlayResult, play, readInventory, writeInventory } from '../../../lab/roles/play.js'

const host = 'agent-2'
const data = '/srv/k3s'

/** Tests a separate cluster: one etcd server with a custom data directory, port and snapshot directory. */
export const describeElsewhere = ({ lab, k3s }: OperatedCluster): void => {
  describe('a cluster with custom directories and a custom port', () => {
    const folder = join(lab.dir, 'elsewhere')
    const run = (playbook: string, ...words: string[]): Promise<PlayResult> => {
      const inventory = readInventory(lab)
      const { server, agent } = inventory.k3s_cluster.children
      server.hosts = { [host]: agent.hosts[host]! }
      agent.hosts = {}
      Object.assign(inventory.k3s_cluster.vars, {
        cluster_context: 'elsewhere',
        api_endpoint: lab.hosts.find(({ name }) => name === host)!.address,
        api_port: 8443,
        k3s_health_timeout: 60,
        server_config_yaml: {
          'cluster-init': true,
          'data-dir': data,
          'https-listen-port': 8443,
          'etcd-snapshot-dir': '/srv/snapshots',
          'secrets-encryption': true,
        },
      })
      const path = writeInventory(lab, 'elsewhere', inventory)
      return play(path, playbook, ...words.flatMap((word) => ['-e', word]))
    }

    it('can be restored from a backup taken before its token, certificates and keys were rotated', async () => {
      rmSync(folder, { recursive: true, force: true })
      mkdirSync(folder)
      await lab.fresh(host)
      await k3s.sh(host, 'mkdir -p /srv/snapshots && echo precious >/srv/mine')
      expect(failures(await run('cluster'))).toBe('')
      await k3s.kubectl(host, 'create namespace before')
      expect(failures(await run('backup', `backup_dir=${folder}`))).toBe('')
      await k3s.kubectl(host, 'create namespace after')
      for (const [playbook, ...words] of [
        ['token'],
        ['certificates', 'rotate=true'],
        ['certificates', 'service_account_key=true'],
      ] as const)
        expect([playbook, failures(await run(playbook, ...words))]).toEqual([playbook, ''])
      const [backupName = ''] = readdirSync(join(folder, 'elsewhere'))
      const backup = `backup=${join(folder, 'elsewhere', backupName)}`
      expect(failures(await run('restore', backup, 'confirm=elsewhere'))).toBe('')
      const namespaces = await k3s.kubectl(host, 'get namespaces -o name')
      expect([namespaces.includes('before'), namespaces.includes('after')]).toEqual([true, false])
    })

    it('is reset without deleting unrelated files in its data directory', async () => {
      await k3s.sh(host, `echo precious >${data}/mine`)
      expect(failures(await run('reset', 'confirm=elsewhere'))).toBe('')
      const remaining = await k3s.sh(host, `ls ${data}; cat /srv/mine`)
      expect(remaining.text).toBe('mine\nprecious\n')
    })
  })
}
