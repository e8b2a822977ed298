import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { describe, expect, it } from 'vitest'
import { watchDisks } from '../../../lab/roles/disks.js'
import { hosts, noChanges, type OperatedCluster, servers } from '../../../lab/roles/operations/cluster.js'
import { changes, failures } from '../../../lab/roles/play.js'

/** Tests the playbooks for the cluster token and the secrets encryption key. */
export const describeSecrets = (cluster: OperatedCluster): void => {
  describe('token.yaml', () => {
    it('gives every node the new token without printing it, and leaves nothing for cluster.yaml to change', async () => {
      const path = join(cluster.lab.dir, 'token')
      const repair = cluster.injectStartFault('server-3')
      const failed = await cluster.run('token', '-e', `save_token=${path}`)
      expect(failed.code).toBe(2)
      const nextTokens = await Promise.all(
        servers.map((name) => cluster.k3s.sh(name, 'cat /var/lib/rancher/k3s/server/.tsplay-token-next')),
      )
      expect(new Set(nextTokens.map(({ text }) => text)).size).toBe(1)
      await repair()
      const rotated = await cluster.run('token', '-e', `save_token=${path}`)
      expect(failures(rotated)).toBe('')
      const token = readFileSync(path, 'utf8').trim()
      expect(failed.output + rotated.output).not.toContain(token)
      // The path of the token file is not secret.
      expect(rotated.output).toMatch(/set the new token in the inventory.*k3s\/server\/token on server-/)
      expect(await cluster.ready()).toEqual([...hosts].sort())
      const changedPaths = await watchDisks(cluster.lab, hosts)
      const oldTokenRun = await cluster.run('cluster')
      expect(failures(oldTokenRun)).toMatch(/the token in the inventory is not the token of the cluster/)
      expect([changes(oldTokenRun), await changedPaths()]).toEqual([noChanges, []])
      cluster.vars.token = token
      const recheck = await cluster.run('cluster', '--check')
      expect(failures(recheck)).toBe('')
      expect(changes(recheck)).toMatchObject({ 'agent-1': 0 })
      const serverListing = await cluster.k3s.sh('server-1', 'ls -a /var/lib/rancher/k3s/server')
      expect(serverListing.text).toMatch(/token-until-\d{4}/)
      expect(serverListing.text).not.toContain('tsplay-token')
    })
  })

  describe('secrets-encryption.yaml', () => {
    it('re-enables encryption on all servers, even after a failed restart', async () => {
      expect((await cluster.k3s.sh('server-1', 'k3s secrets-encrypt disable')).text).toContain('disabled')
      // Keep the quorum. Without it a server can exit, and its next start touches k3s.yaml.
      for (const name of servers)
        expect(await cluster.k3s.sh(name, 'systemctl restart k3s')).toMatchObject({ code: 0 })
      const changedPaths = await watchDisks(cluster.lab, hosts)
      const refused = await cluster.run('secrets-encryption', '-e', 'rotate=true')
      expect(failures(refused)).toMatch(/Secrets are not encrypted.*-e enable=true/)
      expect(await changedPaths()).toEqual([])
      const repair = cluster.injectStartFault('server-3')
      const failed = await cluster.run('secrets-encryption', '-e', 'enable=true')
      expect(failures(failed)).toContain('Restart k3s on server-3')
      await repair()
      const undoSlowStart = cluster.injectStartFault('server-3', { mode: 'slow', ms: 3000 })
      const failedRotation = await cluster.run('secrets-encryption', '-e', 'rotate=true')
      expect(failures(failedRotation)).toMatch(
        /interrupted while it turned encryption on: finish it first, with -e enable=true/,
      )
      const enabledRun = await cluster.run('secrets-encryption', '-e', 'enable=true')
      await undoSlowStart()
      expect(failures(enabledRun)).toBe('')
      expect(enabledRun.output).toMatch(/Encryption Status: Enabled/)
      expect(enabledRun.output).toMatch(/reencrypt_finished/)
      expect(enabledRun.output).toMatch(/All hashes match/)
      const again = await cluster.run('secrets-encryption', '-e', 'enable=true')
      expect([failures(again), Math.max(...Object.values(changes(again)))]).toEqual(['', 0])
    })
  })
}
