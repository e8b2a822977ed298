import { afterAll, beforeAll, describe, expect, it } from 'vitest'
import { k3sHosts } from '../../lab/k3s/hosts.js'
import {
  lab,
  noChanges,
  nodes,
  readyNodes,
  resetHosts,
  runOnAll,
  servers,
} from '../../lab/roles/all-nodes.js'
import { changedTasks, changes, failures, play, readInventory, writeInventory } from '../../lab/roles/play.js'

beforeAll(async () => {
  await resetHosts()
  expect(failures(await play(lab.inventoryPath, 'cluster'))).toBe('')
})
afterAll(resetHosts)

describe('a configuration change', () => {
  it('restarts one server at a time, then the agents, if the registries change', async () => {
    const inventory = readInventory(lab)
    inventory.k3s_cluster.vars.registries_config_yaml = {
      mirrors: { 'docker.io': { endpoint: ['https://a.example'] } },
    }
    const path = writeInventory(lab, 'registries', inventory)
    // Returns when each k3s last stopped and started. The hosts share a kernel, so their monotonic clocks agree.
    const times = async () =>
      Object.entries(
        await runOnAll(
          'for unit in k3s k3s-agent; do systemctl is-active -q $unit && systemctl show -P InactiveEnterTimestampMonotonic -P ActiveEnterTimestampMonotonic $unit; done',
        ),
      ).map(([name, text]) => ({ name, times: text.split('\n').map(Number) }))
    const before = await times()
    const changed = await play(path, 'cluster')
    expect(failures(changed)).toBe('')
    const after = await times()
    const newest = (all: typeof before) => all.map((node) => Math.max(...node.times))
    expect(newest(after).map((time, index) => time > newest(before)[index]!)).toEqual(nodes.map(() => true))
    const stopTime = (index: number) => Math.min(...after[index]!.times)
    const readyTime = (index: number) => newest(after)[index]!
    for (const index of [1, 2])
      expect(stopTime(index), `${servers[index]}`).toBeGreaterThan(readyTime(index - 1))
    for (const index of [3, 4]) expect(stopTime(index), `${nodes[index]}`).toBeGreaterThan(readyTime(2))
    const read = await runOnAll(
      'sudo stat -c %a /etc/rancher/k3s/registries.yaml; sudo cat /etc/rancher/k3s/registries.yaml',
    )
    for (const name of nodes) expect(read[name]).toMatch(/^600\n[\s\S]*https:\/\/a\.example/)
    expect(await readyNodes()).toEqual([...nodes].sort())
    expect(changes(await play(path, 'cluster'))).toEqual(noChanges)
  })

  it('fails with the journal and leaves the other servers running if it breaks k3s', async () => {
    const inventory = readInventory(lab)
    inventory.k3s_cluster.vars.server_config_yaml = 'flannel-backend: nonsense\n'
    const failed = await play(writeInventory(lab, 'broken', inventory), 'cluster')
    expect(failed.code).toBe(2)
    expect(failures(failed)).toMatch(/could not restart k3s.service[\s\S]*unknown flannel backend 'nonsense'/)
    expect(await lab.exec('server-2', 'systemctl is-active k3s')).toMatchObject({ code: 0 })
    const repaired = await play(lab.inventoryPath, 'cluster')
    expect(failures(repaired)).toBe('')
    expect(await readyNodes()).toEqual([...nodes].sort())
  })
})

describe('reset.yaml', () => {
  it('allows a sharded prepare and a fresh install afterwards', async () => {
    expect(failures(await play(lab.inventoryPath, 'reset', '-e', 'confirm=tsplay-lab'))).toBe('')
    const shards = await Promise.all(
      ['1/2', '2/2'].map((shard) => play(lab.inventoryPath, 'prepare', '--shard', shard)),
    )
    expect(shards.map(failures)).toEqual(['', ''])
    expect(shards.flatMap(({ stats }) => Object.keys(stats)).sort()).toEqual([...nodes].sort())
    const installed = await play(lab.inventoryPath, 'cluster')
    expect(failures(installed)).toBe('')
    expect(await readyNodes()).toEqual([...nodes].sort())
    const repeated = changedTasks(installed).filter((task) => shards.flatMap(changedTasks).includes(task))
    expect(repeated).toEqual([])
    expect(changes(await play(lab.inventoryPath, 'prepare', '--shard', '1/1'))).toEqual(noChanges)
  })
})

describe('a new cluster whose first server does not become Ready', () => {
  it('does not start the other nodes', async () => {
    await resetHosts()
    k3sHosts(lab).setFaults('server-1', { faults: { 'node-ready': { mode: 'fail' } } })
    const failed = await play(lab.inventoryPath, 'cluster', '-e', 'k3s_ready_timeout=2')
    expect(failures(failed)).toMatch(/Report the failure on server-1: .*waited/)
    const units = await runOnAll('find /etc/systemd/system -maxdepth 1 -name "k3s*.service"')
    expect(nodes.filter((name) => units[name] !== '')).toEqual(['server-1'])
  })
})
