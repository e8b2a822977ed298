import { afterAll, beforeAll, describe, expect, it } from 'vitest'
import { faultFile, k3sHosts } from '../k3s/hosts.js'
import { type Lab, openLab } from '../lab.js'
import { ourLabDir } from '../ours.js'
import { watchDisks } from './disks.js'
import { changes, failures, type PlayResult, play, readInventory, writeInventory } from './play.js'

const hosts = ['server-1', 'agent-1', 'agent-2', 'server-3']
let lab: Lab
let inventory: string

const nodeStatuses = async (): Promise<string[]> =>
  (await lab.exec('server-1', 'sudo k3s kubectl get nodes --no-headers')).stdout
    .trim()
    .split('\n')
    .map((line) => line.split(/\s+/).slice(0, 2).join(' '))
const scale = (...words: string[]): Promise<PlayResult> =>
  play(inventory, 'scale', ...words.flatMap((word) => (word.startsWith('-') ? [word] : ['-e', word])))
const errorsOf = (run: PlayResult): string => (run.code === 0 ? '' : failures(run))

/** Expects the run to fail without changing any host, and returns its failure messages. */
const expectRefusal = async (...words: string[]): Promise<string> => {
  const touched = await watchDisks(lab, hosts)
  const run = await scale(...words)
  expect(await touched()).toEqual([])
  expect([run.code, Math.max(...Object.values(changes(run)))]).toEqual([2, 0])
  return failures(run)
}

/** Returns the roles or task names that ran on a host. Omits skipped tasks, includes and argument validation. */
const tasksOn = (run: PlayResult, host: string): string[] => [
  ...new Set(
    run.events.flatMap((event) =>
      event.type === 'host_finished' &&
      event.result.host === host &&
      event.result.status !== 'skipped' &&
      event.task.role !== 'kube_cluster' &&
      !['validate_argument_spec', 'group_by', 'include_role', 'include_tasks'].includes(event.task.module)
        ? [event.task.role ?? event.task.name]
        : [],
    ),
  ),
]

beforeAll(async () => {
  lab = openLab(ourLabDir())
  await Promise.all(hosts.map((name) => lab.fresh(name)))
  const data = readInventory(lab)
  const { server, agent } = data.k3s_cluster.children
  const spare = server.hosts['server-3']!
  server.hosts = { 'server-1': server.hosts['server-1']! }
  const pools = {
    general: { hosts: { 'agent-1': agent.hosts['agent-1']! } },
    gpu: {
      hosts: {
        'agent-2': agent.hosts['agent-2']!,
        'server-3': { ...spare, agent_config_yaml: { 'node-name': 'gpu-2' } },
      },
      vars: { cluster_node_labels: { pool: 'gpu' }, cluster_node_taints: ['gpu=true:NoSchedule'] },
    },
  }
  Object.assign(data.k3s_cluster.children, { agent: { children: pools } })
  inventory = writeInventory(lab, 'pools', data)
  expect(failures(await play(inventory, 'cluster', '--limit', 'server-1,agent-1'))).toBe('')
  await Promise.all(
    ['server-1', 'agent-1', 'agent-2', 'server-3'].map(async (name) => {
      await lab.install(name, 'ufw')
      await lab.exec(name, 'sudo sh -c "ufw allow 22/tcp; ufw --force enable"')
    }),
  )
})

afterAll(() => Promise.all(hosts.map((name) => lab.fresh(name))))

describe('invalid scaling options', () => {
  it.each([
    [['pool=gpuu'], /no pool 'gpuu'. Did you mean 'gpu'/],
    [['pool=server', 'replicas=1'], /servers are not a pool/],
    [['pool=gpu', 'replicas=3'], /gpu has 2 hosts.*from 0 to 2/],
    [['pool=gpu', 'replicas=-1'], /from 0 to 2/],
    [['replicas=1'], /replicas=1 needs a pool/],
  ])('%s is refused before any host is touched', async (words, message) => {
    const refused = await scale(...words)
    expect(refused.code).toBe(2)
    expect(failures(refused)).toMatch(message)
    const modules = refused.events.flatMap((event) =>
      event.type === 'task_started' ? [event.task.module] : [],
    )
    expect(
      modules.filter((name) => !['kube_membership', 'set_fact', 'validate_argument_spec'].includes(name)),
    ).toEqual([])
  })
})

describe('a new host that conflicts with the cluster', () => {
  it('is rejected for a duplicate hostname, a duplicate machine-id and clock skew', async () => {
    // The lab hosts share a kernel and so a clock. Simulate clock skew with a wrapper around `date`.
    const date = '#!/bin/sh\nexec /usr/bin/date -d "+90 seconds" "$@"\n'
    const { stdout: id } = await lab.exec('agent-1', 'cat /etc/machine-id')
    const { stdout: machineId } = await lab.exec('agent-2', 'cat /etc/machine-id')
    const createConflicts = [
      'hostname agent-1',
      `echo ${id.trim()} >/etc/machine-id`,
      `printf %s ${Buffer.from(date).toString('base64')} | base64 -d >/usr/local/bin/date`,
      'chmod 755 /usr/local/bin/date',
    ]
    expect(await lab.exec('agent-2', `sudo sh -c '${createConflicts.join(' && ')}'`)).toMatchObject({
      code: 0,
    })
    const message = await expectRefusal('pool=gpu', 'replicas=1')
    await lab.exec(
      'agent-2',
      `sudo sh -c 'hostname agent-2; echo ${machineId.trim()} >/etc/machine-id; rm /usr/local/bin/date'`,
    )
    expect(message).toContain("hostname: 'agent-1' is also the name of agent-1")
    expect(message).toContain('identity: agent-1 has the same machine-id')
    expect(message).toMatch(/clock: [89]\d s ahead of the other hosts/)
  })

  it('is rejected if the pod network is full, the token is wrong or the release is too old', async () => {
    const dropIn = '/etc/rancher/k3s/config.yaml.d/small.yaml'
    await lab.exec('server-1', `echo 'cluster-cidr: 10.42.0.0/23' | sudo tee ${dropIn}`)
    const fullNetworkError = await expectRefusal('pool=gpu', 'replicas=1')
    await lab.exec('server-1', `sudo rm ${dropIn}`)
    expect(fullNetworkError).toMatch(
      /networks: cluster-cidr 10\.42\.0\.0\/23 has room for 2 nodes with a \/24 each, not for 3/,
    )
    const message = await expectRefusal(
      'pool=gpu',
      'replicas=1',
      'token=mistyped',
      'k3s_version=v1.28.9+k3s1',
    )
    expect(message).toContain('the token in the inventory is not the token of the cluster')
    expect(message).toMatch(
      /agent-2 would run v1\.28\.9\+k3s1, more than three minor versions older than v1\.\S+ of server server-1/,
    )
    expect(message).not.toContain('mistyped')
  })
})

describe('a pool', () => {
  it('joins one host without reconfiguring k3s on the other nodes', async () => {
    const joined = await scale('pool=gpu', 'replicas=1')
    expect(errorsOf(joined)).toBe('')
    expect(await nodeStatuses()).toEqual(['agent-1 Ready', 'agent-2 Ready', 'server-1 Ready'])
    expect(tasksOn(joined, 'agent-1')).toEqual(['kube_remove', 'firewall'])
    expect(tasksOn(joined, 'server-3')).toEqual([])
    expect(joined.output).toMatch(/gpu: 0 of 0 nodes Ready/)
    expect(joined.output).toMatch(/gpu: 1 of 1 nodes Ready: agent-2/)
  })

  it('applies its labels and taints to new nodes, and allows them through the firewalls', async () => {
    const node = await lab.exec('server-1', 'sudo k3s kubectl get node agent-2 -o json')
    expect(node.stdout).toMatch(/"pool": "gpu"[\s\S]*"key": "gpu"/)
    const address = lab.hosts.find((host) => host.name === 'agent-2')!.address
    expect((await lab.exec('agent-1', 'sudo ufw status')).stdout).toContain(address)
  })

  it('does not change if it already has the requested size', async () => {
    const again = await scale('pool=gpu', 'replicas=1')
    expect([again.code, Math.max(...Object.values(changes(again)))]).toEqual([0, 0])
    expect(tasksOn(again, 'agent-1')).toEqual([])
    expect(tasksOn(again, 'agent-2')).toEqual([])
  })

  it('grows again, and removes its last node only after a successful drain', async () => {
    expect(errorsOf(await scale('pool=gpu', 'replicas=2'))).toBe('')
    expect(await nodeStatuses()).toContain('gpu-2 Ready')
    const address = lab.hosts.find((host) => host.name === 'server-3')!.address
    const pod =
      '{ apiVersion: v1, kind: Pod, metadata: { name: a }, spec: { nodeName: gpu-2, containers: [{ name: a, image: a }] } }'
    await lab.exec('server-1', `printf '%s\\n' --- '${pod}' | sudo k3s kubectl apply -f -`)
    k3sHosts(lab).setFaults('server-1', { faults: { drain: { mode: 'fail', message: 'a pod stays' } } })
    const failedDrainRun = await scale('pool=gpu', 'replicas=1')
    await lab.exec('server-1', `sudo rm ${faultFile}`)
    expect([failedDrainRun.code, failures(failedDrainRun)]).toEqual([
      2,
      expect.stringMatching(/still work: gpu-2 /),
    ])
    expect(await nodeStatuses()).toContain('gpu-2 Ready')
    expect(await lab.exec('server-3', 'systemctl is-active k3s-agent')).toMatchObject({ code: 0 })
    expect((await lab.exec('agent-1', 'sudo ufw status')).stdout).toContain(address)
    const scaledDown = await scale('pool=gpu', 'replicas=1')
    expect(errorsOf(scaledDown)).toBe('')
    expect(await nodeStatuses()).toEqual(['agent-1 Ready', 'agent-2 Ready', 'server-1 Ready'])
    expect((await lab.exec('server-3', 'ls -d /etc/rancher /usr/local/bin/k3s')).code).not.toBe(0)
    expect((await lab.exec('agent-1', 'sudo ufw status')).stdout).not.toContain(address)
  })

  it('finishes cleaning up a host after an interrupted removal', async () => {
    await lab.exec('server-3', 'sudo mkdir -p /etc/rancher/k3s /var/lib/rancher/k3s/agent')
    // Without the marker of an interrupted removal, tsplay cannot know that it owns these files, and leaves them alone.
    expect(changes(await scale('pool=gpu', 'replicas=1'))['server-3']).toBe(0)
    await lab.exec('server-3', 'echo /var/lib/rancher/k3s | sudo tee /etc/rancher/.tsplay-reset')
    expect(errorsOf(await scale('pool=gpu', 'replicas=1'))).toBe('')
    expect((await lab.exec('server-3', 'ls -d /etc/rancher /var/lib/rancher')).code).not.toBe(0)
  })
})

describe('a pool that takes over from another', () => {
  const sizes = (general: number, gpu: number) => JSON.stringify({ cluster_pool_sizes: { general, gpu } })

  it('keeps the old node while the new host fails, and joins first', async () => {
    const k3s = k3sHosts(lab)
    const dropIn = '/etc/systemd/system/k3s-agent.service.d/fails.conf'
    k3s.write('server-3', dropIn, '[Service]\nExecStartPre=/bin/false\nRestart=no\n', 0o644)
    expect((await scale(sizes(0, 2), 'k3s_start_timeout=5')).code).toBe(2)
    await k3s.sh('server-3', `rm ${dropIn}; systemctl daemon-reload`)
    expect(await nodeStatuses()).toEqual(['agent-1 Ready', 'agent-2 Ready', 'server-1 Ready'])
    const plan = await play(inventory, 'tsplay scale', '-e', sizes(0, 2), '--check', '--output', 'plain')
    expect(plan.output).toMatch(/1\. (join|start) gpu-2.*2\. drain and remove agent-1/s)
    expect(errorsOf(await play(inventory, 'tsplay scale', '-e', sizes(0, 2), '--yes'))).toBe('')
    expect(await nodeStatuses()).toEqual(['agent-2 Ready', 'gpu-2 Ready', 'server-1 Ready'])
    expect((await lab.exec('agent-1', 'ls -d /etc/rancher')).code).not.toBe(0)
  })

  it('removes a node that is down before the joins, and a working one after them', async () => {
    await k3sHosts(lab).sh('server-3', 'systemctl stop k3s-agent')
    await expect.poll(nodeStatuses, { timeout: 120_000, interval: 1000 }).toContain('gpu-2 NotReady')
    const plan = await play(inventory, 'tsplay scale', '-e', sizes(1, 0), '--check', '--output', 'plain')
    expect(plan.output).toMatch(/1\. remove gpu-2.*3\. join agent-1.*4\. drain and remove agent-2/s)
    expect(errorsOf(await play(inventory, 'tsplay scale', '-e', sizes(1, 0), '--yes'))).toBe('')
    expect(await nodeStatuses()).toEqual(['agent-1 Ready', 'server-1 Ready'])
    expect(errorsOf(await scale('pool=gpu', 'replicas=1'))).toBe('')
  })
})

describe('a node that is missing from the inventory', () => {
  it('prevents a new host from using its name', async () => {
    const data = readInventory(lab)
    const { server, agent } = data.k3s_cluster.children
    agent.hosts = { 'agent-1': agent.hosts['agent-1']!, spare: server.hosts['server-3']! }
    server.hosts = { 'server-1': server.hosts['server-1']! }
    inventory = writeInventory(lab, 'fewer', data)
    await lab.exec('server-3', 'sudo hostname agent-2')
    expect(await expectRefusal()).toContain("hostname: the cluster already has a node 'agent-2'")
    await lab.exec('server-3', 'sudo hostname server-3')
  })

  it('is reported, and removed only with prune=true', async () => {
    const data = readInventory(lab)
    const { server, agent } = data.k3s_cluster.children
    server.hosts = { 'server-1': server.hosts['server-1']! }
    agent.hosts = { 'agent-1': agent.hosts['agent-1']! }
    inventory = writeInventory(lab, 'fewer', data)
    await lab.cut('agent-2')
    const unprunedRun = await scale()
    expect(errorsOf(unprunedRun)).toBe('')
    expect(unprunedRun.output).toContain('not in the inventory: agent-2; to remove them, add -e prune=true')
    expect(await nodeStatuses()).toHaveLength(3)
    expect(errorsOf(await scale('prune=true', 'cluster_drain_timeout=10'))).toBe('')
    expect(await nodeStatuses()).toEqual(['agent-1 Ready', 'server-1 Ready'])
  })
})

describe('replace.yaml', () => {
  function replace(old: string): Promise<PlayResult> {
    const data = readInventory(lab)
    const { server, agent } = data.k3s_cluster.children
    agent.hosts['server-3'] = server.hosts['server-3']!
    server.hosts = { 'server-1': server.hosts['server-1']! }
    const words = ['pool=agent', `old=${old}`, 'replicas=1'].flatMap((word) => ['-e', word])
    return play(writeInventory(lab, 'replaced', data), 'tsplay replace', '--yes', ...words)
  }

  it('joins the new host before the old node leaves, and skips an old host that is down', async () => {
    const run = await replace('agent-1,agent-2')
    expect(errorsOf(run)).toBe('')
    expect(await nodeStatuses()).toEqual(['server-1 Ready', 'server-3 Ready'])
    expect(run.output).toMatch(/2 of 2 nodes Ready: agent-1, server-3/)
    expect((await lab.exec('agent-1', 'ls -d /etc/rancher')).code).not.toBe(0)
  })

  it('replaces a node that is down, and updates the firewall', async () => {
    await lab.cut('server-3')
    await expect.poll(nodeStatuses, { timeout: 120_000, interval: 1000 }).toContain('server-3 NotReady')
    expect(errorsOf(await replace('server-3,agent-2'))).toBe('')
    expect(await nodeStatuses()).toEqual(['agent-1 Ready', 'server-1 Ready'])
    const { stdout: rules } = await lab.exec('server-1', 'sudo ufw status')
    expect(['agent-1', 'server-3'].map((host) => rules.includes(k3sHosts(lab).address(host)))).toEqual([
      true,
      false,
    ])
  })
})
