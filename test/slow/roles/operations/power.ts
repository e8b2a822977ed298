import { describe, expect, it } from 'vitest'
import {
  batches,
  hosts,
  listRemainingPods,
  noChanges,
  type OperatedCluster,
  servers,
  startPods,
} from '../../../lab/roles/operations/cluster.js'
import { changes, failures, playWatched } from '../../../lab/roles/play.js'
import { offerNoUpdates, offerUpdates, updatedVersions } from '../../../lab/traits/updates.js'

const countActiveServices = 'systemctl is-active k3s k3s-agent | grep -c "^active"'
const onEveryHost = (value: string) => Object.fromEntries(hosts.map((name) => [name, value]))

export const describePower = (cluster: OperatedCluster): void => {
  describe('stop.yaml, start.yaml and reboot.yaml', () => {
    it('stop and start the cluster idempotently, and kill pods only on request', async () => {
      await cluster.k3s.sh('agent-1', startPods)
      expect(failures(await cluster.run('stop'))).toBe('')
      expect(await cluster.runOnAll(countActiveServices)).toEqual(onEveryHost('0'))
      expect((await cluster.k3s.sh('agent-1', listRemainingPods)).text).toBe(' 6001 6002 6003')
      expect(changes(await cluster.run('stop'))).toEqual(noChanges)
      expect(failures(await cluster.run('stop', '-e', 'kill=true'))).toBe('')
      expect((await cluster.k3s.sh('agent-1', listRemainingPods)).text).toBe(' 6003')
      expect(failures(await cluster.run('start'))).toBe('')
      expect(await cluster.ready()).toEqual([...hosts].sort())
      expect(changes(await cluster.run('start'))).toEqual(noChanges)
    })

    it('reboot one server at a time, and continue with the remaining hosts after an interrupt', async () => {
      const bootIds = () => cluster.runOnAll('cat /proc/sys/kernel/random/boot_id')
      const before = await bootIds()
      const stop = new AbortController()
      const interrupted = await playWatched(cluster.inventory(), 'reboot', [], {
        stop: stop.signal,
        onEvent: (event) => {
          if (event.type === 'batch_started' && event.hosts[0] === 'server-2') stop.abort()
        },
      })
      expect(interrupted.code).toBe(130)
      const midwayBootIds = await bootIds()
      expect(hosts.filter((name) => midwayBootIds[name] !== before[name])).toEqual(['server-1'])
      const done = await cluster.run('reboot')
      expect(failures(done)).toBe('')
      expect(batches(done).slice(0, 3)).toEqual(servers)
      const after = await bootIds()
      expect(hosts.filter((name) => after[name] !== midwayBootIds[name])).toEqual(hosts.slice(1))
      expect(await cluster.ready()).toEqual([...hosts].sort())
      expect(await cluster.runOnAll('ls -A /etc/rancher/k3s | grep rebooted')).toEqual(onEveryHost(''))
    })

    it('patch.yaml installs available updates, and reboots only the hosts that need it', async () => {
      const patched = ['server-2', 'agent-1']
      for (const name of hosts) {
        const script = patched.includes(name) ? offerUpdates(name === 'agent-1') : offerNoUpdates
        expect(await cluster.k3s.sh(name, script)).toMatchObject({ code: 0 })
      }
      const bootIds = () => cluster.runOnAll('cat /proc/sys/kernel/random/boot_id')
      const before = await bootIds()
      expect(failures(await cluster.run('patch'))).toBe('')
      const after = await bootIds()
      expect(hosts.filter((name) => after[name] !== before[name])).toEqual(['agent-1'])
      for (const name of patched)
        expect((await cluster.k3s.sh(name, updatedVersions)).text.trim()).toBe('containerd-lab 1,lab-tool 2,')
      expect(await cluster.kubectl('get nodes')).not.toContain('SchedulingDisabled')
      await cluster.runOnAll('rm /etc/apt/apt.conf.d/99-updates')
    })
  })
}
