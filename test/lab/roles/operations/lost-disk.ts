import { describe, expect, it } from 'vitest'
import { failures, play, readInventory, writeInventory } from '../play.js'
import type { OperatedCluster } from './cluster.js'

/** Wipes the first server, so it must come last. */
export const describeLostDisk = ({ lab, vars }: OperatedCluster): void => {
  describe('a first server that lost its disk', () => {
    it.each([
      ['server-1', 'server-2', 'server-3'],
      ['server-2', 'server-1', 'server-3'],
    ])('joins the others again, with %s listed first', async (...order) => {
      await lab.fresh('server-1')
      const inventory = readInventory(lab)
      delete inventory.k3s_cluster.children.agent.hosts['agent-2']
      Object.assign(inventory.k3s_cluster.vars, vars)
      const { server } = inventory.k3s_cluster.children
      server.hosts = Object.fromEntries(order.map((name) => [name, server.hosts[name]!]))
      const rejoined = await play(writeInventory(lab, 'reinstalled', inventory), 'cluster')
      expect([rejoined.code, failures(rejoined)]).toEqual([0, ''])
      const { stdout } = await lab.exec('server-1', 'sudo k3s kubectl get --raw /db/info')
      const members = (JSON.parse(stdout).members as { name: string }[]).map(({ name }) => name.slice(0, -9))
      expect(members.sort()).toEqual(order.toSorted())
    })
  })
}
