import { existsSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import { afterAll, beforeAll, describe, expect, it, vi } from 'vitest'
import type { RunEvent, TaskInfo } from '../../../runner/events.js'
import { type K3sHosts, k3sHosts } from '../../lab/k3s/hosts.js'
import { hostOf, type Lab, openLab } from '../../lab/lab.js'
import { type EtcdWatch, watchEtcd } from '../../lab/life/etcd.js'
import { ourLabDir } from '../../lab/ours.js'
import { processesOf } from '../../lab/process.js'
import {
  changes,
  failures,
  type PlayResult,
  play,
  playWatched,
  readInventory,
  writeInventory,
} from '../../lab/roles/play.js'
import { sleep } from '../../lab/run.js'

// A cut connection often ends the run, so a test needs many runs to get through all tasks.
vi.setConfig({ testTimeout: 900_000 })

const [from, to, nextMinor] = ['v1.33.10+k3s1', 'v1.34.2+k3s1', 'v1.35.0+k3s1'] as const
const servers = ['server-1', 'server-2', 'server-3']
const hosts = [...servers, 'agent-1']
const noChanges = Object.fromEntries(hosts.map((name) => [name, 0]))
/** The timeouts for k3s to start: ample for the stand-in, yet short enough for a test. */
const shortTimeouts = { k3s_start_timeout: 25, k3s_ready_timeout: 15 }
const knobs = { nodeGraceMs: 3000, heartbeatMs: 500, manifestsMs: 300 }
let lab: Lab
let k3s: K3sHosts
let etcd: EtcdWatch

/** Writes an inventory of three etcd servers and one agent at the given version. */
const inventoryAt = (version: string): string => {
  const data = readInventory(lab)
  const { agent } = data.k3s_cluster.children
  agent.hosts = { 'agent-1': agent.hosts['agent-1']! }
  Object.assign(data.k3s_cluster.vars, {
    ...shortTimeouts,
    k3s_version: version,
    airgap_dir: join(lab.dir, 'k3s', version),
    // The lab hosts may use cgroup v1, which the kubelet rejects by default since v1.35.
    server_config_yaml: 'kubelet-arg: [fail-cgroupv1=false]',
    agent_config_yaml: 'kubelet-arg: [fail-cgroupv1=false]',
  })
  return writeInventory(lab, 'faults', data)
}
/** Sets or clears the injected faults of a host. */
const setFaults = (name: string, faults: Record<string, unknown> = {}): void =>
  k3s.setFaults(name, { faults, knobs })
const resetHosts = async (): Promise<void> => {
  for (const { name, root } of lab.hosts.filter((host) => hosts.includes(host.name))) {
    if (existsSync(join(root, 'etc/rancher'))) await lab.fresh(name)
    setFaults(name)
  }
}
/** Returns each node's version from the API, prefixed with its status if it is not Ready. */
const nodes = async (): Promise<Record<string, string>> => {
  const lines = (await k3s.kubectl('server-1', 'get nodes --no-headers')).trim().split('\n')
  return Object.fromEntries(
    lines.map((line) => {
      const [name = '', status, , , version] = line.split(/\s+/)
      return [name, status === 'Ready' ? `${version}` : `${status} ${version}`]
    }),
  )
}
const allAtVersion = (version: string) => Object.fromEntries(hosts.map((name) => [name, version]))

/** Simulates a network failure by killing the sshd processes that serve a host's connections. */
const cutConnections = (name: string): void => {
  for (const pid of processesOf(hostOf(lab.dir, name).machine)) {
    try {
      if (/^sshd: (?!\/)/.test(readFileSync(`/proc/${pid}/cmdline`, 'utf8'))) process.kill(pid, 'SIGKILL')
    } catch {
      // The process has already exited.
    }
  }
}

/**
 * Reruns a playbook until connections have been cut once at every task. The cuts rotate among three kinds: all hosts (including
 * delegates) before the script is sent, all hosts just after, and a single host. Every run must exit on its own, and etcd must
 * keep its quorum and data after each cut. The last run has no cuts.
 */
const cutAtEveryTask = async (
  inventory: string,
  playbook: string,
): Promise<{ last: PlayResult; cuts: number }> => {
  const interruptedTasks = new Set<string>()
  for (let runs = 0; runs < 150; runs++) {
    const before = interruptedTasks.size
    const checks: Promise<void>[] = []
    const cutAt = async (task: string, taskHosts: readonly string[]): Promise<void> => {
      const nth = interruptedTasks.add(task).size
      const names = nth % 3 === 2 ? [taskHosts[nth % taskHosts.length]!] : hosts
      if (nth % 3 !== 0) await sleep(15)
      names.forEach(cutConnections)
      await etcd.expectHealthy(`${playbook}-${nth}`)
    }
    const onEvent = (event: RunEvent): void => {
      if (event.type !== 'task_started' || interruptedTasks.has(taskKey(event.task))) return
      const check = cutAt(taskKey(event.task), event.hosts)
      check.catch(() => undefined) // awaited after the run
      checks.push(check)
    }
    const ran = await playWatched(inventory, playbook, [], { onEvent })
    expect([0, 2, 4], failures(ran)).toContain(ran.code)
    await Promise.all(checks)
    if (interruptedTasks.size === before) return { last: ran, cuts: before }
  }
  throw new Error(`${playbook}.yaml did not come to its end: ${interruptedTasks.size} tasks`)
}
const taskKey = ({ at, name }: TaskInfo): string => `${at} ${name}`

/** Asserts that no temporary files remain. It polls because a disconnected script may still be cleaning up. */
const expectNoPartialFiles = async (): Promise<void> => {
  for (const name of hosts)
    await expect
      .poll(async () => (await k3s.sh(name, "find / -xdev -name '.tsplay.*' -not -path '/proc/*'")).text, {
        timeout: 20_000,
      })
      .toBe('')
}

beforeAll(async () => {
  lab = openLab(ourLabDir())
  k3s = k3sHosts(lab)
  etcd = watchEtcd(lab, servers)
  await resetHosts()
})
afterAll(resetHosts)

describe('a cut connection', () => {
  it('at any task of cluster.yaml is repaired by a rerun', async () => {
    const inventory = inventoryAt(from)
    const { last, cuts } = await cutAtEveryTask(inventory, 'cluster')
    expect(failures(last)).toBe('')
    expect(cuts).toBeGreaterThan(50)
    expect(await nodes()).toEqual(allAtVersion(from))
    await expectNoPartialFiles()
    expect(changes(await play(inventory, 'cluster'))).toEqual(noChanges)
  })

  it('at any task of upgrade.yaml is repaired by a rerun, without data loss', async () => {
    const inventory = inventoryAt(to)
    const { last, cuts } = await cutAtEveryTask(inventory, 'upgrade')
    expect(failures(last)).toBe('')
    expect(cuts).toBeGreaterThan(30)
    expect(await nodes()).toEqual(allAtVersion(to))
    await etcd.expectHealthy('upgraded')
    await expectNoPartialFiles()
    expect(changes(await play(inventory, 'upgrade'))).toEqual(noChanges)
  })
})

describe('an upgrade', () => {
  it('stops at a server that starts but does not become ready', async () => {
    setFaults('server-1', {
      'node-ready': { mode: 'fail', message: 'the runtime is down', version: nextMinor },
    })
    const ran = await play(inventoryAt(nextMinor), 'upgrade', '-e', 'k3s_ready_timeout=8')
    expect(await nodes()).toEqual({ ...allAtVersion(to), 'server-1': `NotReady ${nextMinor}` })
    await etcd.expectHealthy('unhealthy')
    expect(ran.code).toBe(2)
    expect(failures(ran)).toMatch(/Report the failure on server-1: .*waited/)
  })

  it('does not roll back a minor upgrade even on request, because the data may have changed', async () => {
    const options = ['-e', 'k3s_upgrade_rollback=true', '-e', 'k3s_ready_timeout=8']
    const ran = await play(inventoryAt(nextMinor), 'upgrade', ...options)
    expect(ran.code).toBe(2)
    expect(failures(ran)).toMatch(/Report the failure on server-1: .*waited/)
    expect(await nodes()).toEqual({ ...allAtVersion(to), 'server-1': `NotReady ${nextMinor}` })
    setFaults('server-1')
    await expect.poll(nodes, { timeout: 30_000 }).toEqual({ ...allAtVersion(to), 'server-1': nextMinor })
    await etcd.expectHealthy('not-rolled-back')
  })

  it('resumes on a rerun after being aborted with a second Ctrl-C', async () => {
    const [stop, abort] = [new AbortController(), new AbortController()]
    const killed = await playWatched(inventoryAt(nextMinor), 'upgrade', [], {
      stop: stop.signal,
      abort: abort.signal,
      onEvent: (event) => {
        const isStart = event.type === 'task_started' && event.task.name === 'Start k3s'
        if (!isStart || !event.hosts.some((host) => host.startsWith('agent'))) return
        stop.abort()
        setTimeout(() => abort.abort(), 300)
      },
    })
    expect(killed.code, failures(killed)).toBe(130)
    await etcd.expectHealthy('killed')
    const done = await play(inventoryAt(nextMinor), 'upgrade')
    expect(failures(done)).toBe('')
    expect(await nodes()).toEqual(allAtVersion(nextMinor))
    await etcd.expectHealthy('taken-up')
    expect(changes(await play(inventoryAt(nextMinor), 'cluster'))).toEqual(noChanges)
  })
})

describe('a node that cannot join', () => {
  it('fails the run with the reason after the timeout, and joins once repaired', async () => {
    const shortTimeout = ['-e', 'k3s_start_timeout=12']
    for (const name of ['agent-1', 'server-3']) {
      const removed = await play(inventoryAt(nextMinor), 'remove-node', '-e', `node=${name}`)
      expect(failures(removed)).toBe('')
      etcd.forget(name)
      setFaults(name, { join: { mode: 'stuck' } })
    }
    for (const [name, unit] of [
      ['server-3', 'k3s'],
      ['agent-1', 'k3s-agent'],
    ] as const) {
      const stuck = await play(inventoryAt(nextMinor), 'scale', ...shortTimeout)
      expect(stuck.code).toBe(2)
      expect(failures(stuck)).toMatch(
        new RegExp(
          `Report the failure on ${name}: could not start ${unit}.service in 12 s[\\s\\S]*last (errors|lines) of ${unit}:[\\s\\S]*join is stuck[\\s\\S]*` +
            'Nothing else was changed. Once this is repaired, the same command continues from here',
        ),
      )
      expect(await nodes()).toEqual(
        Object.fromEntries(
          hosts
            .filter((host) => host !== 'agent-1' && (host !== 'server-3' || name !== host))
            .map((host) => [host, nextMinor]),
        ),
      )
      await etcd.expectHealthy(`stuck-${name}`)
      setFaults(name)
    }
    expect(failures(await play(inventoryAt(nextMinor), 'scale'))).toBe('')
    expect(await nodes()).toEqual(allAtVersion(nextMinor))
    await etcd.expectHealthy('joined')
  })
})

describe('the etcd monitor', () => {
  it('detects lost data and a lost quorum', async () => {
    await etcd.expectHealthy('before-the-loss')
    await k3s.kubectl('server-1', 'delete namespace precious')
    await expect(etcd.expectHealthy('lost', 1000)).rejects.toThrow('nothing: it is lost')
    await k3s.kubectl('server-1', 'create namespace precious')
    await k3s.kubectl('server-1', 'label namespace precious round=lost')
    await etcd.expectHealthy('found')
    await Promise.all(['server-2', 'server-3'].map((name) => k3s.sh(name, 'systemctl stop k3s')))
    await expect(etcd.expectHealthy('alone', 1000)).rejects.toThrow('no server answers')
  })
})
