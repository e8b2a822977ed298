import { spawn } from 'node:child_process'
import { fileURLToPath } from 'node:url'
import { afterAll, beforeAll, describe, expect, it } from 'vitest'
import { k3sHosts } from '../../lab/k3s/hosts.js'
import { type Lab, openLab } from '../../lab/lab.js'
import { ourLabDir } from '../../lab/ours.js'
import { program } from '../../lab/program.js'
import { watchDisks } from '../../lab/roles/disks.js'
import { changes, failures, type PlayResult, play } from '../../lab/roles/play.js'
import { waitFor } from '../../lab/run.js'
import { temporaryFolder } from '../../support/playbook.js'

const nodes = ['server-1', 'server-2', 'server-3', 'agent-1', 'agent-2']
let lab: Lab

const kubectl = async (args: string, server = 'server-2'): Promise<string> =>
  (await lab.exec(server, `sudo k3s kubectl ${args}`)).stdout.trim()
const nodeStatuses = async (server = 'server-2'): Promise<string[]> =>
  (await kubectl('get nodes --no-headers', server))
    .split('\n')
    .map((line) => line.split(/\s+/).slice(0, 2).join(' '))
const waitForNodeStatus = async (line: string): Promise<void> => {
  expect(await waitFor(async () => (await nodeStatuses()).includes(line), 30_000, 300), line).toBe(true)
}
const remove = (node: string, ...args: string[]) =>
  play(lab.inventoryPath, 'remove-node', '-e', `node=${node}`, ...args)
/** Returns the failures of a run, or '' if it succeeded. A successful run may still have failed to query a server. */
const errorsOf = (run: PlayResult): string => (run.code === 0 ? '' : failures(run))
const serviceStartTimes = async (name: string): Promise<string> =>
  (await lab.exec(name, 'systemctl show -P ActiveEnterTimestampMonotonic k3s k3s-agent | tr "\\n" " "'))
    .stdout

const addressOf = (name: string): string => lab.hosts.find((host) => host.name === name)!.address
/** Returns the nodes that the firewall of a host allows. */
const allowedNodes = async (name: string): Promise<string[]> => {
  const { stdout } = await lab.exec(name, 'sudo ufw status')
  const sources = new Set(stdout.split(/\s+/))
  return nodes.filter((node) => sources.has(addressOf(node)))
}

/** A pod on agent-2 with a disruption budget that blocks its eviction. */
const pinnedPodManifest = `apiVersion: apps/v1
kind: Deployment
metadata: { name: pinned }
spec:
  replicas: 1
  selector: { matchLabels: { app: pinned } }
  template:
    metadata: { labels: { app: pinned } }
    spec: { nodeSelector: { kubernetes.io/hostname: agent-2 }, containers: [{ name: web, image: "nginx:1" }] }
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata: { name: pinned }
spec: { minAvailable: 1, selector: { matchLabels: { app: pinned } } }
`

/** Starts removing agent-2, waits until its node is cordoned, and then stops the run with `signal`. */
const runInterrupted = async (signal: 'SIGINT' | 'SIGKILL'): Promise<number | null> => {
  const args = [
    '-i',
    lab.inventoryPath,
    'playbooks/remove-node.yaml',
    '-e',
    'node=agent-2',
    '--output',
    'plain',
  ]
  const child = spawn(process.execPath, [program, ...args], {
    cwd: fileURLToPath(new URL('../../..', import.meta.url)),
    stdio: ['ignore', 'ignore', 'pipe'],
  })
  let stderr = ''
  child.stderr.on('data', (text: Buffer) => (stderr += text))
  const ended = new Promise<number | null>((resolve) => child.on('close', resolve))
  await waitForNodeStatus('agent-2 Ready,SchedulingDisabled')
  child.kill(signal)
  if (signal === 'SIGKILL') return ended
  // Wait until the first signal is handled, or the two would be merged into one.
  expect(await waitFor(() => stderr.includes('interrupted: '), 60_000), stderr).toBe(true)
  child.kill('SIGINT')
  return ended
}

beforeAll(async () => {
  lab = openLab(ourLabDir())
  await Promise.all(nodes.map((name) => lab.fresh(name)))
  for (const name of nodes) k3sHosts(lab).setFaults(name, { knobs: { nodeGraceMs: 3000 } })
  await Promise.all(nodes.map((name) => lab.install(name, 'ufw')))
  await Promise.all(nodes.map((name) => lab.exec(name, 'sudo sh -c "ufw allow 22/tcp; ufw --force enable"')))
  expect(failures(await play(lab.inventoryPath, 'cluster'))).toBe('')
  await lab.exec('server-1', `sudo k3s kubectl apply -f - <<'EOF'\n${pinnedPodManifest}\nEOF`)
})

afterAll(() => Promise.all(nodes.map((name) => lab.fresh(name))))

describe('removing an agent', () => {
  it('rejects an unknown node name and lists the valid names', async () => {
    const refused = await remove('agent-9')
    expect([refused.code, changes(refused)]).toEqual([2, Object.fromEntries(nodes.map((name) => [name, 0]))])
    expect(failures(refused)).toMatch(
      /called agent-9; the nodes are agent-1, agent-2, server-1.*Nothing was changed/,
    )
  })

  it('aborts if a disruption budget blocks the drain, and leaves the node in service', async () => {
    expect(await waitFor(async () => (await kubectl('get pods')).includes('Running'), 20_000, 300)).toBe(true)
    const blockedRun = await remove('agent-2', '-e', 'cluster_drain_timeout=2')
    expect(blockedRun.code).toBe(2)
    expect(failures(blockedRun)).toMatch(
      /still work: agent-2 [\s\S]*PodDisruptionBudget \S+ of pod default\//,
    )
    expect(await nodeStatuses()).toContain('agent-2 Ready')
    expect(await lab.exec('agent-2', 'systemctl is-active k3s-agent')).toMatchObject({ code: 0 })
  })

  it('is refused while the host is unreachable and its node is Ready', async () => {
    const dir = temporaryFolder({ 'closed.yaml': 'all: { hosts: { agent-2: { ansible_port: 1 } } }' })
    const refused = await remove('agent-2', '-i', `${dir}/closed.yaml`, '-e', 'cluster_not_ready_timeout=1')
    expect(failures(refused)).toContain('agent-2 cannot be reached, but its node was Ready')
    expect([refused.code, Math.max(...Object.values(changes(refused)))]).toEqual([2, 0])
    expect(await nodeStatuses()).toContain('agent-2 Ready')
  })

  it('uncordons the node if the run is interrupted or killed', async () => {
    expect(await runInterrupted('SIGINT')).toBe(130)
    await waitForNodeStatus('agent-2 Ready')
    await runInterrupted('SIGKILL')
    await waitForNodeStatus('agent-2 Ready')
  })

  it('uncordons only the nodes that an interrupted removal left cordoned', async () => {
    await kubectl('label node agent-2 --overwrite tsplay.dev/cordoned=removal')
    for (const name of ['agent-1', 'agent-2']) await kubectl(`cordon ${name}`)
    expect(errorsOf(await play(lab.inventoryPath, 'scale'))).toBe('')
    expect((await nodeStatuses()).slice(0, 2)).toEqual(['agent-1 Ready,SchedulingDisabled', 'agent-2 Ready'])
    await kubectl('uncordon agent-1')
  })

  it('completes on a rerun after the host lost power', async () => {
    const first = remove('agent-2', '-e', 'cluster_drain_timeout=6')
    await waitForNodeStatus('agent-2 Ready,SchedulingDisabled')
    await lab.cut('agent-2')
    await first
    const second = await remove('agent-2')
    expect(errorsOf(second)).toBe('')
    expect(second.output).toMatch(
      /still installed on the host of agent-2\. When that host starts again, it joins the cluster again/,
    )
    expect(await nodeStatuses()).toEqual([
      'agent-1 Ready',
      'server-1 Ready',
      'server-2 Ready',
      'server-3 Ready',
    ])
    expect(await kubectl('get secrets -n kube-system')).not.toContain('agent-2.node-password')
    expect(await allowedNodes('agent-1')).toEqual(['server-1', 'server-2', 'server-3'])
  })
})

describe('removing a server', () => {
  it('is refused if etcd would lose its quorum, and reports the member counts', async () => {
    await lab.cut('server-3')
    await waitForNodeStatus('server-3 NotReady')
    const changedPaths = await watchDisks(lab, ['server-1', 'server-2', 'agent-1'])
    const refused = await remove('server-2', '-e', 'force=true')
    expect(refused.code).toBe(2)
    expect(failures(refused)).toMatch(
      /1 of 2 etcd members would work, and 2 are needed; not working: server-3/,
    )
    expect([Math.max(...Object.values(changes(refused))), await changedPaths()]).toEqual([0, []])
    expect(await lab.exec('server-2', 'systemctl is-active k3s')).toMatchObject({ code: 0 })
  })

  it('succeeds if the host is unreachable', async () => {
    const removed = await remove('server-3')
    expect(errorsOf(removed)).toBe('')
    expect(await nodeStatuses()).toEqual(['agent-1 Ready', 'server-1 Ready', 'server-2 Ready'])
  })

  it('keeps the other nodes running without a restart when the first server is removed', async () => {
    const before = [await serviceStartTimes('server-2'), await serviceStartTimes('agent-1')]
    const removed = await remove('server-1')
    expect(errorsOf(removed)).toBe('')
    expect(await nodeStatuses()).toEqual(['agent-1 Ready', 'server-2 Ready'])
    expect((await lab.exec('server-1', 'ls /etc/rancher /usr/local/bin/k3s')).code).not.toBe(0)
    expect([await allowedNodes('server-2'), await allowedNodes('agent-1')]).toEqual([
      ['agent-1'],
      ['server-2'],
    ])
    expect([await serviceStartTimes('server-2'), await serviceStartTimes('agent-1')]).toEqual(before)
    expect((await lab.exec('agent-1', 'sudo timeout 60 systemctl restart k3s-agent')).code).toBe(0)
  })

  it('changes nothing on a second run', async () => {
    const again = await remove('server-1')
    expect(errorsOf(again)).toBe('')
    expect(Math.max(...Object.values(changes(again)))).toBe(0)
  })

  it('is refused for the last server', async () => {
    const changedPaths = await watchDisks(lab, ['server-1', 'server-2', 'agent-1'])
    const refused = await remove('server-2')
    expect(refused.code).toBe(2)
    expect(failures(refused)).toMatch(/last server.*reset\.yaml/)
    expect([Math.max(...Object.values(changes(refused))), await changedPaths()]).toEqual([0, []])
    expect(await nodeStatuses()).toEqual(['agent-1 Ready', 'server-2 Ready'])
  })

  it('lets the former first server rejoin without creating a second cluster', async () => {
    const joined = await play(lab.inventoryPath, 'scale', '--limit', 'server-1,server-2,agent-1')
    expect(errorsOf(joined)).toBe('')
    expect(await nodeStatuses('server-1')).toEqual(['agent-1 Ready', 'server-1 Ready', 'server-2 Ready'])
    expect(await nodeStatuses('server-2')).toEqual(await nodeStatuses('server-1'))
  })
})
