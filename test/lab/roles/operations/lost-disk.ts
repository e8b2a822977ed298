import { describe, expect, it } from 'vitest'
import { changedTasks, failures, play, readInventory, writeInventory } from '../play.js'
import type { OperatedCluster } from './cluster.js'

/** Wipes the first server, so it must come last. */
export const describeLostDisk = ({ lab, vars }: OperatedCluster): void => {
  describe('a first server that lost its disk', () => {
    it.each([
      ['server-1', 'server-2', 'server-3'],
      ['server-2', 'server-1', 'server-3'],
    ])('is rejected until its old etcd member is removed, with %s listed first', async (...order) => {
      await lab.fresh('server-1')
      const inventory = readInventory(lab)
      delete inventory.k3s_cluster.children.agent.hosts['agent-2']
      Object.assign(inventory.k3s_cluster.vars, vars)
      const { server } = inventory.k3s_cluster.children
      server.hosts = Object.fromEntries(order.map((name) => [name, server.hosts[name]!]))
      const refused = await play(writeInventory(lab, 'reinstalled', inventory), 'cluster')
      expect(refused.code).toBe(2)
      expect(failures(refused)).toContain(
        'etcd still has its member. Remove the member: run remove-node.yaml -e node=server-1. Then join the host: run scale.yaml',
      )
      expect(changedTasks(refused)).toEqual([])
      expect((await lab.exec('server-1', 'systemctl is-active k3s')).code).not.toBe(0)
    })
  })
}
