import { once } from 'node:events'
import { existsSync, mkdirSync, readdirSync, rmSync } from 'node:fs'
import { createServer } from 'node:http'
import type { AddressInfo } from 'node:net'
import { join } from 'node:path'
import { describe, expect, it } from 'vitest'
import { watchDisks } from '../../../lab/roles/disks.js'
import type { OperatedCluster } from '../../../lab/roles/operations/cluster.js'
import { readStatus } from '../../../lab/roles/operations/status.js'
import {
  changes,
  failures,
  play,
  playWatched,
  readInventory,
  writeInventory,
} from '../../../lab/roles/play.js'
import { sleep } from '../../../lab/run.js'

const host = 'agent-2'

/** Disables systemd's start rate limit, which the fast k3s stand-in would hit. */
const disableStartLimit = `mkdir -p /etc/systemd/system/k3s.service.d
printf '[Unit]\\nStartLimitIntervalSec=0\\n' >/etc/systemd/system/k3s.service.d/often.conf
systemctl daemon-reload`

/** Tests a separate cluster: one server with SQLite. */
export const describeSingle = ({ lab, k3s }: OperatedCluster): void => {
  describe('a cluster of one server without etcd', () => {
    const folder = join(lab.dir, 'backups')
    const inventory = (): string => {
      const data = readInventory(lab)
      const { server, agent } = data.k3s_cluster.children
      server.hosts = { [host]: agent.hosts[host]! }
      agent.hosts = {}
      const address = lab.hosts.find(({ name }) => name === host)!.address
      Object.assign(data.k3s_cluster.vars, {
        cluster_context: 'small',
        api_endpoint: address,
        k3s_health_timeout: 60,
      })
      return writeInventory(lab, 'single', data)
    }
    const run = (playbook: string, ...extraVars: string[]) =>
      play(inventory(), playbook, ...extraVars.flatMap((word) => ['-e', word]))
    const listBackups = (): string[] => readdirSync(join(folder, 'small')).sort()
    const kubectl = (args: string): Promise<string> => k3s.kubectl(host, args)

    it('needs sqlite=stop without Python, and old backups are pruned', async () => {
      rmSync(folder, { recursive: true, force: true })
      await lab.fresh(host)
      expect(failures(await run('cluster'))).toBe('')
      await k3s.sh(host, disableStartLimit)
      await kubectl('create namespace before-backup')
      await k3s.sh(host, 'rm /usr/bin/python3')
      const refused = await run('backup', `backup_dir=${folder}`)
      expect(failures(refused)).toMatch(/in SQLite.*-e sqlite=stop/)
      expect(existsSync(folder)).toBe(false)
      mkdirSync(join(folder, 'small', '.2000-01-01T000000Z.part'), { recursive: true })
      await k3s.sh(host, 'mkdir /var/lib/rancher/k3s/tsplay-backup.interrupted')
      for (const [keep, kept] of [
        [2, 1],
        [2, 2],
        [1, 1],
      ]) {
        const ran = await run('backup', `backup_dir=${folder}`, 'sqlite=stop', `keep=${keep}`)
        expect(failures(ran)).toBe('')
        expect(listBackups()).toHaveLength(kept!)
        await sleep(1000) // backup names have a resolution of one second
      }
      expect((await k3s.sh(host, 'ls -A /var/lib/rancher/k3s')).text).not.toContain('tsplay-backup')
    })

    it.each(['Copy the data', 'Copy the files to the controller'])(
      'is restarted and keeps no copy of its secrets when Ctrl-C interrupts a backup at "%s"',
      async (task) => {
        const stop = new AbortController()
        const args = ['-e', `backup_dir=${folder}`, '-e', 'sqlite=stop']
        await expect.poll(() => kubectl('get nodes'), { timeout: 60_000 }).toContain(' Ready ')
        const ran = await playWatched(inventory(), 'backup', args, {
          stop: stop.signal,
          onEvent: (event) => {
            if (event.type === 'task_started' && event.task.name === task) stop.abort()
          },
        })
        expect(ran.code, failures(ran)).toBe(130)
        const hostState = await k3s.sh(host, 'systemctl is-active k3s; ls -A /var/lib/rancher/k3s')
        expect(hostState.text).toMatch(/^active\n/)
        expect(hostState.text).not.toContain('tsplay-backup')
      },
    )

    it('reports its status and S3 snapshots while stopped, and starts again', async () => {
      await k3s.sh(host, 'systemctl stop k3s')
      const { played, status } = await readStatus(lab.dir, (...words) =>
        play(inventory(), 'status', ...words),
      )
      expect(failures(played)).toBe('')
      expect(status.problems).toEqual(
        expect.arrayContaining([
          'no API server is reachable, because k3s is stopped: run start.yaml',
          `${host}: k3s is inactive`,
        ]),
      )
      // k3s itself can only list S3 snapshots while it is running.
      const key = '<Key>shop/etcd-snapshot-old-1790000000</Key><Size>2097152</Size>'
      const bucket = createServer((request, response) =>
        response.end(
          request.url!.startsWith('/b?')
            ? `<ListBucketResult><Contents>${key}</Contents></ListBucketResult>`
            : '',
        ),
      ).listen(0, '0.0.0.0')
      await once(bucket, 'listening')
      const controller = lab.hosts.find(({ name }) => name === host)!.address.replace(/\d+$/, '1')
      const snapshot_s3 = {
        endpoint: `${controller}:${(bucket.address() as AddressInfo).port}`,
        insecure: true,
        bucket: 'b',
        'access-key': 'k',
        'secret-key': 'S3cr3t-of-the-bucket',
      }
      const listed = await run('snapshots', JSON.stringify({ snapshot_s3 }))
      bucket.close()
      expect(failures(listed)).toBe('')
      expect(listed.output).toMatch(/2026-\S+ +S3 +2\.0 MiB +etcd-snapshot-old-1790000000/)
      expect(listed.output).not.toMatch(/S3cr3t|X-Amz/)
      const started = await run('start')
      expect([failures(started), changes(started)]).toEqual(['', { [host]: 1 }])
    })

    it('is restored from the backup onto a fresh host', async () => {
      await kubectl('create namespace after-backup')
      // Skip the hidden, incomplete backup that an interrupted run left.
      const backup = join(folder, 'small', listBackups().find((name) => !name.startsWith('.'))!)
      const changedPaths = await watchDisks(lab, [host])
      const refused = await run('restore', `backup=${backup}`)
      expect(failures(refused)).toMatch(/replaces the data on agent-2.*-e confirm=small/)
      expect(await changedPaths()).toEqual([])
      await lab.fresh(host)
      expect(failures(await run('cluster'))).toBe('')
      expect(await kubectl('get namespaces')).not.toContain('before-backup')
      expect(failures(await run('restore', `backup=${backup}`, 'confirm=small'))).toBe('')
      const namespaces = await kubectl('get namespaces')
      expect(namespaces).toContain('before-backup')
      expect(namespaces).not.toContain('after-backup')
      const rerun = await run('cluster')
      expect(failures(rerun)).toBe('')
      const again = await run('cluster')
      expect([failures(again), changes(again)]).toEqual(['', { [host]: 0 }])
      expect((await k3s.sh(host, 'ls -A /etc/rancher/k3s /var/lib/rancher/k3s/server')).text).not.toMatch(
        /before-2|tsplay-restore/,
      )
    })
  })
}
