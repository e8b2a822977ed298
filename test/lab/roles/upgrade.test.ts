import { spawn } from 'node:child_process'
import { cpSync, mkdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { afterAll, beforeAll, describe, expect, it, vi } from 'vitest'
import { expectProblem, reportOf } from '../../real/driver/report.js'
import { isSlow } from '../../slow.js'
import { faultFile, type K3sHosts, k3sHosts } from '../k3s/hosts.js'
import { type Lab, openLab } from '../lab.js'
import { type EtcdWatch, watchEtcd } from '../life/etcd.js'
import { ourLabDir } from '../ours.js'
import { program } from '../program.js'
import { watchDisks } from './disks.js'
import { changes, failures, type PlayResult, play, readInventory, root, writeInventory } from './play.js'
import { type Shown, showCluster } from './shown.js'

const [initialVersion, nextVersion, newestVersion] = [
  'v1.33.10+k3s1',
  'v1.34.2+k3s1',
  'v1.35.0+k3s1',
] as const
const nodes = ['server-1', 'server-2', 'server-3', 'agent-1', 'agent-2']
const noChanges = Object.fromEntries(nodes.map((name) => [name, 0]))
/** The lab hosts use cgroup v1, which kubelet v1.35 and later accepts only with this flag. */
const kubelet = 'kubelet-arg: [fail-cgroupv1=false]'
const cgroupV1 = { server_config_yaml: kubelet, agent_config_yaml: kubelet }
let lab: Lab
let k3s: K3sHosts
let etcd: EtcdWatch
let creation: Shown

/** Writes the lab inventory with the given k3s version, and with overrides for group and host variables. */
const inventoryAt = (
  version: string,
  vars: Record<string, unknown> = {},
  hosts: Record<string, Record<string, unknown>> = {},
): string => {
  const inventory = readInventory(lab)
  const { children } = inventory.k3s_cluster
  Object.assign(inventory.k3s_cluster.vars, {
    k3s_version: version,
    airgap_dir: join(lab.dir, 'k3s', version),
    ...cgroupV1,
    ...vars,
  })
  for (const { hosts: groupHosts } of [children.server, children.agent])
    for (const name of Object.keys(groupHosts)) Object.assign(groupHosts[name]!, hosts[name])
  return writeInventory(lab, 'upgrade', inventory)
}
const resetHosts = () => Promise.all(nodes.map((name) => lab.fresh(name)))
const kubectl = (argv: string): Promise<string> => k3s.kubectl('server-1', argv)
/** Returns the version of each node as the API reports it, prefixed with the status unless that is Ready. */
const versions = async (): Promise<Record<string, string>> => {
  const lines = (await kubectl('get nodes --no-headers')).trim().split('\n')
  return Object.fromEntries(
    lines.map((line) => {
      const [name = '', status, , , version] = line.split(/\s+/)
      return [name, status === 'Ready' ? `${version}` : `${status} ${version}`]
    }),
  )
}
const onEveryNode = (version: string) => Object.fromEntries(nodes.map((name) => [name, version]))
/** Returns the hosts of each agent batch, in order. */
const batches = ({ events }: PlayResult) =>
  events.flatMap((event) =>
    event.type === 'batch_started' && event.hosts[0]?.startsWith('agent') ? [event.hosts] : [],
  )
/** Returns the start times of all k3s services, to detect restarts. */
const serviceStartTimes = async (): Promise<string> => {
  const results = await Promise.all(
    nodes.map((name) => lab.exec(name, 'systemctl show -P ActiveEnterTimestampMonotonic k3s k3s-agent')),
  )
  return results.map(({ stdout }) => stdout.trim()).join()
}
/** A pod on server-1 with a disruption budget that blocks its eviction. */
const guardedPodManifest = `apiVersion: apps/v1
kind: Deployment
metadata: { name: guarded, namespace: precious }
spec:
  replicas: 1
  selector: { matchLabels: { app: guarded } }
  template:
    metadata: { labels: { app: guarded } }
    spec: { nodeSelector: { kubernetes.io/hostname: server-1 }, containers: [{ name: a, image: a }] }
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata: { name: guarded, namespace: precious }
spec: { minAvailable: 1, selector: { matchLabels: { app: guarded } } }
`
const shortTimeouts = { k3s_start_timeout: 60, k3s_ready_timeout: 60 }
/**
 * Makes a release fail to start on a host until the fault file is removed. If tsplay recognizes `message` as a permanent
 * error, the run fails immediately. Otherwise k3s is started three times.
 */
const breakStart = (name: string, version: string, message = 'exec format error'): void => {
  const fault = { mode: 'fail', message, version }
  k3s.setFaults(name, { faults: { upgrade: fault } })
}

// On an idle machine, the tests take about a tenth of these timeouts.
vi.setConfig({ testTimeout: 300_000, hookTimeout: 600_000 })

beforeAll(async () => {
  lab = openLab(ourLabDir())
  k3s = k3sHosts(lab)
  etcd = watchEtcd(lab, nodes.slice(0, 3))
  await resetHosts()
  creation = await showCluster('pipe', inventoryAt(initialVersion))
  expect(creation.code, creation.lines.join('\n')).toBe(0)
  await etcd.expectHealthy('made')
})

afterAll(resetHosts)

it('cluster.yaml reports a creation in 30 lines, with each step and each node', () => {
  const { lines, steps, ticked } = creation
  expect(lines.length, lines.join('\n')).toBeLessThanOrEqual(30)
  expect(nodes.filter((name) => steps.join().includes(name))).toEqual(nodes)
  expect(ticked).toEqual(steps)
  expect(lines.filter((line) => /^\S+ +Ready /.test(line))).toHaveLength(5)
})

describe('validation before an upgrade', () => {
  const expectRefusal = async (inventory: string): Promise<string> => {
    const before = await serviceStartTimes()
    const touched = await watchDisks(lab, nodes)
    const ran = await play(inventory, 'cluster')
    expect(await touched()).toEqual([])
    expect([ran.code, changes(ran)]).toEqual([2, noChanges])
    expect(await serviceStartTimes()).toBe(before)
    return failures(ran)
  }

  it('reports all version and configuration problems', async () => {
    // The release files must exist, or the run would fail before it connects. Their content is never read.
    const older = 'v1.33.5+k3s1'
    const releases = join(lab.dir, 'releases')
    for (const release of [initialVersion, nextVersion, newestVersion, older]) {
      mkdirSync(join(releases, release), { recursive: true })
      writeFileSync(join(releases, release, 'k3s'), '')
    }
    const invalidInventory = (config: string): string =>
      inventoryAt(
        initialVersion,
        {
          airgap_dir: releases,
          token: 'mistyped',
          server_config_yaml: `cluster-cidr: 10.99.0.0/16\nsecrets-encryption: false\n${config}`,
        },
        {
          'server-1': { k3s_version: newestVersion },
          'server-3': { k3s_network_policy: false, k3s_version: older },
          'agent-1': { k3s_version: nextVersion },
        },
      )
    // Host problems are reported before version problems.
    expect(await expectRefusal(invalidInventory(''))).toContain(
      'server-1: cgroup: this host uses cgroup v1, and kubelet of v1.35.0+k3s1 does not start with it',
    )
    const message = await expectRefusal(invalidInventory(kubelet))
    rmSync(releases, { recursive: true })
    for (const expectedText of [
      'server-1 runs v1.33.10+k3s1 and would skip a minor version on its way to v1.35.0+k3s1. Upgrade to v1.34 first',
      'server-2 would run v1.33.10+k3s1 and server-1 v1.35.0+k3s1: servers must not differ by more than one minor version',
      'agent-1 would run v1.34.2+k3s1, newer than v1.33.10+k3s1 of server server-2. Upgrade the servers first',
      'server-3 runs v1.33.10+k3s1 and cannot go back to v1.33.5+k3s1',
      'server-3 and server-1 have different values of disable-network-policy',
      'cluster-cidr of the cluster is 10.42.0.0/16, and k3s cannot change it to 10.99.0.0/16',
      'without secrets-encryption the servers cannot read them',
      'the token in the inventory is not the token of the cluster',
    ])
      expect(message).toContain(expectedText)
    expect(message).not.toContain('mistyped')
  })

  it('rejects a binary with the wrong checksum or version', async () => {
    const altered = join(lab.dir, 'altered')
    cpSync(join(lab.dir, 'k3s', nextVersion), altered, { recursive: true })
    writeFileSync(join(altered, 'k3s'), '#!/bin/sh\necho evil\n')
    const upgradeFirstServer = () =>
      play(inventoryAt(nextVersion, { airgap_dir: altered }), 'upgrade', '--limit', 'server-1')
    const runWithChecksums = await upgradeFirstServer()
    expect(changes(runWithChecksums)).toEqual({ 'server-1': 0 })
    expect(failures(runWithChecksums)).toMatch(/wrong checksum: .*altered\/k3s/)
    rmSync(join(altered, 'sha256sum-amd64.txt'))
    const runWithoutChecksums = await upgradeFirstServer()
    rmSync(altered, { recursive: true })
    expect(failures(runWithoutChecksums)).toContain('not k3s v1.34.2+k3s1: its --version prints: evil')
    expect((await lab.exec('server-1', 'ls /usr/local/bin')).stdout).not.toContain(nextVersion)
    expect(await versions()).toEqual(onEveryNode(initialVersion))
    await etcd.expectHealthy('checksum-wrong')
  })
})

describe('an upgrade with failures', () => {
  it('leaves a node unchanged if a disruption budget blocks the drain', async () => {
    k3s.write('server-1', '/root/guarded.yaml', guardedPodManifest)
    await kubectl('apply -f /root/guarded.yaml')
    await expect.poll(() => kubectl('get pods -n precious'), { timeout: 20_000 }).toContain('Running')
    const stopped = await play(inventoryAt(nextVersion, { cluster_drain: { timeout: 3 } }), 'upgrade')
    expectProblem(reportOf(stopped.events).problems, ['drain-failed', 'server-1', 'disruption budget'])
    expect(stopped.code).toBe(2)
    expect(await versions()).toEqual(onEveryNode(initialVersion))
    await etcd.expectHealthy('pods-may-not-go')
    await kubectl('delete -f /root/guarded.yaml')
  })

  it('refuses wrong options of the drain at their line', async () => {
    const refused = await play(
      inventoryAt(nextVersion, { cluster_drain: { pod_selecter: 'a', timeout: 0 } }),
      'upgrade',
    )
    const { problems } = reportOf(refused.events)
    expectProblem(problems, ['wrong-setting', 'pod_selecter', 'Write pod_selector', 'timeout'])
    for (const { at } of problems) expect(at).toMatch(/:\d+:\d+$/)
    expect(await versions()).toEqual(onEveryNode(initialVersion))
  })

  it('keeps the old release if the disk is full', async () => {
    // An earlier test may already have uploaded the new binary.
    await k3s.sh('agent-2', `rm -f /usr/local/bin/k3s-${nextVersion}`)
    const backUpBinaries =
      'size=$(du -sk /usr/local/bin | cut -f1); mkdir /tmp/old; cp -a /usr/local/bin/. /tmp/old'
    const mount =
      'mount -t tmpfs -o size=$((size + 40))k tmpfs /usr/local/bin; cp -a /tmp/old/. /usr/local/bin'
    await k3s.sh('agent-2', `${backUpBinaries}; ${mount}`)
    const stopped = await play(inventoryAt(nextVersion), 'upgrade')
    expect((await k3s.sh('agent-2', 'umount /usr/local/bin; systemctl is-active k3s-agent')).text).toBe(
      'active\n',
    )
    expect(failures(stopped)).toMatch(/agent-2: not enough disk space: .*\/usr\/local\/bin/)
    expect(await versions()).toEqual(onEveryNode(initialVersion))
    await etcd.expectHealthy('disk-full')
  })

  it('stops at a server that fails to start, without losing quorum or data', async () => {
    breakStart('server-2', nextVersion, 'illegal instruction')
    const stopped = await play(inventoryAt(nextVersion, shortTimeouts), 'upgrade')
    expect(stopped.code).toBe(2)
    expect(failures(stopped)).toMatch(
      /Report the failure on server-2: could not restart k3s\.service[\s\S]*last errors of k3s:[\s\S]*illegal instruction[\s\S]*Nothing else was changed\. Once this is repaired, the same command continues from here/,
    )
    const { 'server-2': broken, ...others } = await versions()
    expect(others).toEqual({
      ...others,
      'server-1': nextVersion,
      'server-3': initialVersion,
      'agent-1': initialVersion,
      'agent-2': initialVersion,
    })
    expect(broken).not.toBe(nextVersion)
    await etcd.expectHealthy('server-down')
    expect(await kubectl('get nodes')).not.toContain('SchedulingDisabled')
    const { text } = await k3s.sh(
      'server-2',
      'journalctl -u k3s | grep -c "level=fatal.*illegal instruction"',
    )
    expect(Number(text), 'starts').toBeGreaterThanOrEqual(3)
  })

  it('does not roll a server back to the previous minor release, and names the snapshot to restore', async () => {
    breakStart('server-2', nextVersion)
    const stopped = await play(
      inventoryAt(nextVersion, { ...shortTimeouts, k3s_upgrade_rollback: true }),
      'upgrade',
    )
    expect(stopped.code).toBe(2)
    expect(stopped.output).toMatch(
      new RegExp(`restore the snapshot .* with ${initialVersion.replace('+', '\\+')} \\(restore\\.yaml\\)`),
    )
    expect(failures(stopped)).not.toContain('runs again')
    expect((await k3s.sh('server-2', 'k3s --version')).text).toContain(nextVersion)
    expect(await versions()).toMatchObject({ 'server-1': nextVersion, 'server-3': initialVersion })
  })

  it('resumes on a rerun, and rolls back an agent that fails to start', async () => {
    await lab.exec('server-2', `sudo rm ${faultFile}`)
    breakStart('agent-1', nextVersion)
    const rollbackVars = { ...shortTimeouts, k3s_upgrade_rollback: true, cluster_agents_at_once: 1 }
    const stopped = await play(inventoryAt(nextVersion, rollbackVars), 'upgrade')
    expect(failures(stopped)).toContain(`k3s ${initialVersion} runs again`)
    expect(batches(stopped)).toEqual([['agent-1']])
    expect(await versions()).toEqual({
      ...onEveryNode(nextVersion),
      'agent-1': initialVersion,
      'agent-2': initialVersion,
    })
    await etcd.expectHealthy('rolled-back')
    expect(await kubectl('get nodes')).not.toContain('SchedulingDisabled')
  })

  it('completes on a rerun, and keeps the snapshot, token and binary for a rollback', async () => {
    await lab.exec('agent-1', `sudo rm ${faultFile}`)
    // Two agents may upgrade at once, but different zones put them into separate batches.
    const zones = { 'agent-1': { cluster_node_zone: 'b' }, 'agent-2': { cluster_node_zone: 'a' } }
    // No controller would recreate this pod, so its node must not be drained.
    const unmanagedPod =
      '{"metadata":{"name":"bare"},"spec":{"nodeName":"agent-1","containers":[{"name":"a","image":"a"}]}}'
    await k3s.sh(
      'server-1',
      `echo '{"apiVersion":"v1","kind":"Pod",${unmanagedPod.slice(1)}' | k3s kubectl apply -f -`,
    )
    const done = await play(inventoryAt(nextVersion, { cluster_agents_at_once: 2 }, zones), 'upgrade')
    expect(failures(done)).toBe('')
    expect(done.output).toContain('default/bare would be deleted for good')
    expect(await kubectl('get pod bare')).toContain('Running')
    expect(batches(done)).toEqual([['agent-2'], ['agent-1']])
    expect(await versions()).toEqual(onEveryNode(nextVersion))
    await etcd.expectHealthy('upgraded')
    const kept = await k3s.sh(
      'server-1',
      `ls /var/lib/rancher/k3s/server/db/snapshots; stat -c %a /var/lib/rancher/k3s/server/tsplay/token-${initialVersion}; ls /usr/local/bin`,
    )
    expect(kept.text).toMatch(/^before-v1.34.2-k3s1[\s\S]*\n600\n/)
    expect(kept.text).toContain(`k3s-${initialVersion}`)
  })

  it('is refused once, with the line, if the inventory still has the old version', async () => {
    const inventory = inventoryAt(initialVersion)
    const line = readFileSync(inventory, 'utf8').split('k3s_version:')[0]!.split('\n').length
    const { events } = await play(inventory, 'apply', '--check')
    const problems = events.flatMap((event) =>
      event.type === 'host_finished' ? event.result.items.flatMap((item) => item.problems ?? []) : [],
    )
    expect(problems).toMatchObject([
      { code: 'version-skew', at: expect.stringContaining(`${inventory}:${line}:`) },
    ])
  })
})

if (isSlow)
  describe('an interrupted upgrade', () => {
    /** Sends a signal when the run reaches `task`, and resolves with the exit code. */
    const runInterrupted = (
      inventory: string,
      task: string | RegExp,
      signal: NodeJS.Signals,
    ): Promise<number | null> =>
      new Promise((resolve) => {
        const args = [program, '-i', inventory, 'playbooks/upgrade.yaml']
        const child = spawn(process.execPath, [...args, '--output', 'jsonl'], { cwd: root })
        let output = ''
        child.stdout.on('data', (chunk: Buffer) => {
          output += chunk
          // Send the signal only once, because a second Ctrl-C would kill the running task.
          if (output.search(task) >= 0 && !child.killed) child.kill(signal)
        })
        child.on('close', (code) => resolve(code))
      })

    it('uncordons the drained node after Ctrl-C', async () => {
      const code = await runInterrupted(inventoryAt(newestVersion), 'Drain the node', 'SIGINT')
      expect(code).toBe(130)
      await etcd.expectHealthy('interrupted')
      expect(await kubectl('get nodes')).not.toContain('SchedulingDisabled')
    })

    it('resumes on a rerun after being killed during a restart', async () => {
      await runInterrupted(inventoryAt(newestVersion), '"Start k3s"', 'SIGKILL')
      // Kill the second run too, while all agents are restarting.
      const allAtOnceInventory = inventoryAt(newestVersion, {
        cluster_agents_at_once: '100%',
        cluster_upgrade_drain: 'never',
      })
      await runInterrupted(allAtOnceInventory, /"Start k3s".*"hosts":\["agent-/, 'SIGKILL')
      await etcd.expectHealthy('cut')
      const versionsAfter = await versions()
      // Match only the version: the first server is not uncordoned until the whole upgrade has finished.
      for (const name of ['server-1', 'server-2', 'server-3'])
        expect(versionsAfter[name]).toMatch(new RegExp(`${newestVersion.replace(/[.+]/g, '\\$&')}$`))
      const done = await play(allAtOnceInventory, 'upgrade')
      expect(failures(done)).toBe('')
      expect(await versions()).toEqual(onEveryNode(newestVersion))
      const releases = (name: string) => lab.exec(name, 'ls /usr/local/bin')
      for (const name of ['server-1', 'agent-1'])
        expect((await releases(name)).stdout.match(/k3s-v.*/g)).toEqual([
          `k3s-${nextVersion}`,
          `k3s-${newestVersion}`,
        ])
      expect(await kubectl('get nodes --show-labels')).not.toMatch(/SchedulingDisabled|tsplay.dev\/cordoned/)
      expect(changes(await play(inventoryAt(newestVersion), 'cluster'))).toEqual(noChanges)
    })
  })
