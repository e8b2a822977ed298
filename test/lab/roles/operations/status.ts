import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { describe, expect, it } from 'vitest'
import { changes, failures, type PlayResult, play, readInventory, writeInventory } from '../play.js'
import { hosts, noChanges, type OperatedCluster } from './cluster.js'

/** The fields of the status.yaml report that the tests read. */
export interface Status {
  problems: string[]
  etcd: { members: number; voting: number; quorum: number } | null
  hosts: {
    host: string
    problems: string[]
    drift?: string[]
    ready?: boolean
    roles?: string[]
    version?: string
    certificate_days?: number
    cgroup_driver?: string
    kubelet_cgroup_driver?: string
    firewall?: string
  }[]
  nodes_not_in_inventory: string[]
}

/** Runs status.yaml through `run` and returns the parsed report. */
export const readStatus = async (
  folder: string,
  run: (...words: string[]) => Promise<PlayResult>,
): Promise<{ played: PlayResult; status: Status }> => {
  const file = join(folder, 'status.json')
  const played = await run('-e', `status_file=${file}`)
  return { played, status: JSON.parse(readFileSync(file, 'utf8')) as Status }
}

export const describeStatus = (cluster: OperatedCluster): void => {
  const { lab, k3s } = cluster
  const currentStatus = (...extraArgs: string[]) =>
    readStatus(lab.dir, (...words) => cluster.run('status', ...extraArgs, ...words))

  describe('status.yaml', () => {
    it('shows the nodes, roles, versions, voters, certificates, cgroup drivers and firewalls of a healthy cluster', async () => {
      const { played, status } = await currentStatus('-e', 'strict=true')
      expect(failures(played)).toBe('')
      expect(changes(played)).toEqual(noChanges)
      expect(status.problems).toEqual([])
      expect(status.hosts.map(({ host, ready }) => [host, ready])).toEqual(hosts.map((name) => [name, true]))
      expect(status.hosts[0]).toMatchObject({
        roles: ['control-plane', 'etcd'],
        version: readInventory(lab).k3s_cluster.vars.k3s_version,
        cgroup_driver: 'systemd',
        kubelet_cgroup_driver: 'systemd',
        firewall: 'none',
        drift: [],
      })
      expect(status.hosts[0]!.certificate_days).toBeGreaterThan(360)
      expect(status.etcd).toEqual({ members: 3, voting: 3, quorum: 2 })
      expect(played.output).toMatch(/server-1 +server-1 +server +Ready +v1\./)
      expect(played.output).toContain('cgroup driver: systemd')
      expect(played.output).toContain('firewall: none')
      expect(played.output).toContain('etcd: 3 of 3 members vote (quorum: 2)')
    })

    it('reports drift from the inventory, and fails with strict=true', async () => {
      await cluster.kubectl('cordon agent-1')
      const userConfig = '/etc/rancher/k3s/config.yaml.d/mine.yaml'
      // The setting is written but not in effect, because the kubelet has not been restarted.
      await k3s.sh('agent-1', `printf 'kubelet-arg:\\n- cgroup-driver=cgroupfs\\n' >${userConfig}`)
      const driftedInventory = readInventory(lab)
      const { server, agent } = driftedInventory.k3s_cluster.children
      delete agent.hosts['agent-2']
      delete server.hosts['server-3']
      driftedInventory.k3s_cluster.vars.k3s_version = 'v1.35.0+k3s1'
      const inventory = writeInventory(lab, 'status', driftedInventory)
      const { played, status } = await readStatus(lab.dir, (...words) =>
        play(inventory, 'status', '-e', 'strict=true', ...words),
      )
      await Promise.all([cluster.kubectl('uncordon agent-1'), k3s.sh('agent-1', `rm ${userConfig}`)])
      expect(played.code).toBe(2)
      expect(status.nodes_not_in_inventory).toEqual(['server-3'])
      const agentStatus = status.hosts.at(-1)!
      expect(agentStatus.problems).toEqual(['cordoned'])
      expect(agentStatus.kubelet_cgroup_driver).toBe('systemd')
      expect(agentStatus.drift).toEqual([
        'the inventory sets v1.35.0+k3s1',
        'its configuration changed after it started',
      ])
      expect(failures(played)).toMatch(/agent-1: cordoned/)
    })

    it('reports an unreachable host', async () => {
      await lab.cut('agent-1')
      const { played, status } = await currentStatus('--timeout', '3')
      await lab.boot('agent-1')
      expect(played.code).toBe(4)
      expect(status.hosts.at(-1)!.problems).toEqual(['unreachable'])
      expect(status.nodes_not_in_inventory).toEqual([])
      await expect.poll(cluster.ready, { timeout: 60_000, interval: 500 }).toContain('agent-1')
    })
  })
}
