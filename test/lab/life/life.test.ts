import { readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { afterAll, beforeAll, beforeEach, describe, expect, it, vi } from 'vitest'
import { type K3sHosts, k3sHosts } from '../k3s/hosts.js'
import { type Lab, openLab } from '../lab.js'
import { ourLabDir } from '../ours.js'
import { changes, failures, type PlayResult, play, readInventory, writeInventory } from '../roles/play.js'

// Each test runs several playbooks, and `play` applies a timeout to each.
vi.setConfig({ testTimeout: 400_000 })

const [from, to] = ['v1.33.10+k3s1', 'v1.34.2+k3s1'] as const
const servers = ['server-1', 'server-2', 'server-3']
const nodes = [...servers, 'agent-1', 'agent-2']
const absent = 'k3s is not installed'
/** Detects a dead node after 3 seconds instead of 40, and speeds up heartbeats and manifests. */
const knobs = { nodeGraceMs: 3000, heartbeatMs: 500, manifestsMs: 300 }

let lab: Lab
let k3s: K3sHosts
/** The current contents of the inventory. The tests edit it as an operator would. */
const desired = {
  servers: ['server-1'],
  workers: [] as string[],
  vars: { k3s_version: from as string, server_config_yaml: 'secrets-encryption: true\n' } as Record<
    string,
    unknown
  >,
}

/** The powered-off servers. They get a short timeout, because each run would otherwise wait 20 s for them. */
const dead = new Set<string>()

/** Writes the inventory, with the agents in a pool named `workers`. */
const inventory = (): string => {
  const data = readInventory(lab)
  const { server, agent } = data.k3s_cluster.children
  const pickHosts = (group: typeof server, names: string[]) =>
    Object.fromEntries(names.map((name) => [name, group.hosts[name]]))
  const workers = { hosts: pickHosts(agent, desired.workers) }
  Object.assign(data.k3s_cluster.children, {
    server: { hosts: pickHosts(server, desired.servers) },
    agent: { children: { workers } },
  })
  for (const name of dead) server.hosts[name]!.ansible_timeout = 1
  Object.assign(data.k3s_cluster.vars, desired.vars, {
    airgap_dir: join(lab.dir, 'k3s', String(desired.vars.k3s_version)),
  })
  return writeInventory(lab, 'life', data)
}

/** Runs a playbook and expects exit code 0. A powered-off host is fine if the playbook tolerates it. */
const expectSuccess = async (playbook: string, ...args: string[]): Promise<PlayResult> => {
  const ran = await play(inventory(), playbook, ...args)
  expect(ran.code === 0 ? '' : failures(ran), `${playbook}.yaml ${args.join(' ')}`).toBe('')
  return ran
}
/** Runs a playbook and expects no changes on any host. */
const expectNoChanges = async (playbook: string, ...args: string[]): Promise<void> => {
  const changed = Object.entries(changes(await expectSuccess(playbook, ...args))).filter(
    ([, count]) => count > 0,
  )
  expect(changed, `${playbook}.yaml ${args.join(' ')} once more`).toEqual([])
}
/** Runs a playbook twice, and expects no changes from the second run. */
const expectConverges = async (playbook: string, ...args: string[]): Promise<PlayResult> => {
  const ran = await expectSuccess(playbook, ...args)
  await expectNoChanges(playbook, ...args)
  return ran
}

interface Status {
  etcd: { members: number; voting: number; quorum: number } | null
  hosts: {
    host: string
    version?: string | null
    ready?: boolean | null
    problems: string[]
    drift: string[]
  }[]
  spare_hosts: string[]
  nodes_not_in_inventory: string[]
  pods_not_running: unknown[]
}
/** Expects status.yaml to report Ready hosts at the inventory's version and voting servers, apart from `expectedProblems`. */
const expectStatus = async (
  expectedProblems: Record<string, string[]> = {},
  spares: string[] = [],
): Promise<void> => {
  const file = join(lab.dir, 'life-status.json')
  rmSync(file, { force: true })
  await expectSuccess('status', '-e', `status_file=${file}`)
  const status = JSON.parse(readFileSync(file, 'utf8')) as Status
  const hosts = [...desired.servers, ...desired.workers.filter((host) => !spares.includes(host))]
  expect(status.spare_hosts).toEqual(spares)
  const version = desired.vars.k3s_version
  expect(
    status.hosts.map((each) =>
      expectedProblems[each.host] ? [each.host, each.problems] : [each.host, each],
    ),
  ).toEqual(
    hosts.map((host) => [
      host,
      expectedProblems[host] ?? expect.objectContaining({ version, ready: true, problems: [], drift: [] }),
    ]),
  )
  // A single server uses SQLite instead of etcd.
  const members =
    desired.servers.length === 1 ? 0 : desired.servers.filter((host) => !expectedProblems[host]).length
  expect(status.etcd).toEqual(
    members === 0 ? null : { members, voting: members, quorum: Math.floor(members / 2) + 1 },
  )
  expect([status.nodes_not_in_inventory, status.pods_not_running]).toEqual([[], []])
}

const shortenTimers = (name: string, faults = {}): void => k3s.setFaults(name, { knobs, faults })
/** Resets a host to its initial state, with short stand-in timers. */
const fresh = async (name: string): Promise<void> => {
  await lab.fresh(name)
  dead.delete(name)
  shortenTimers(name)
}
const powerOff = (name: string): Promise<void> => {
  dead.add(name)
  return lab.cut(name)
}
/** Powers off a server and waits until its node is NotReady. */
const powerOffAndWait = async (name: string): Promise<void> => {
  await powerOff(name)
  await expect
    .poll(() => k3s.kubectl('server-1', `get node ${name} --no-headers`), { timeout: 60_000, interval: 1000 })
    .toContain('NotReady')
}
const namespaces = async (): Promise<string[]> =>
  (await k3s.kubectl('server-1', 'get namespaces -o name'))
    .split('\n')
    .flatMap((line) => /^namespace\/((?:before|after)-.*)$/.exec(line)?.[1] ?? [])
const createNamespace = async (namespace: string): Promise<void> => {
  expect(await k3s.kubectl('server-1', `create namespace ${namespace}`)).toContain('created')
}

beforeAll(async () => {
  lab = openLab(ourLabDir())
  k3s = k3sHosts(lab)
  await Promise.all(nodes.map(fresh))
})
afterAll(() => Promise.all(nodes.map((name) => lab.fresh(name))))

let failedTestName: string | undefined
beforeEach((context) => {
  if (failedTestName !== undefined) context.skip(`the life of the cluster ended at: ${failedTestName}`)
  context.onTestFailed(() => {
    failedTestName = context.task.name
  })
})

describe('the life cycle of a cluster', () => {
  it('installs a single server', async () => {
    await expectConverges('cluster')
    await expectStatus()
    await createNamespace('before-backup')
  })

  it('expands to three servers and an agent', async () => {
    desired.servers = servers
    desired.workers = ['agent-1']
    await expectConverges('cluster')
    await expectStatus()
  })

  it('scales a pool up to two nodes', async () => {
    desired.workers = ['agent-1', 'agent-2']
    await expectConverges('scale', '-e', 'pool=workers', '-e', 'replicas=2')
    await expectStatus()
  })

  it('scales the pool down to one node', async () => {
    await expectConverges('scale', '-e', 'pool=workers', '-e', 'replicas=1')
    await expectStatus({}, ['agent-2'])
    desired.workers = ['agent-1']
  })

  it('upgrades to the next minor version', async () => {
    desired.vars.k3s_version = to
    await expectConverges('upgrade')
    await expectStatus()
  })

  it('removes the first server', async () => {
    await expectConverges('remove-node', '-e', 'node=server-1')
    await expectStatus({ 'server-1': [absent, 'not in the cluster'] })
  })

  it('adds the first server back', async () => {
    await expectConverges('scale')
    await expectStatus()
    await expectNoChanges('cluster')
  })

  it('replaces a powered-off server', async () => {
    await powerOffAndWait('server-2')
    await expectConverges('remove-node', '-e', 'node=server-2')
    await fresh('server-2')
    await expectConverges('scale')
    await expectStatus()
    await expectNoChanges('cluster')
    expect(await namespaces()).toEqual(['before-backup'])
  })

  it('restores a backup after losing a majority of the servers', async () => {
    const folder = join(lab.dir, 'life-backups')
    rmSync(folder, { recursive: true, force: true })
    await expectSuccess('backup', '-e', `backup_dir=${folder}`)
    const [backupName = ''] = readdirSync(join(folder, 'tsplay-lab'))
    const backup = join(folder, 'tsplay-lab', backupName)
    await createNamespace('after-backup')
    await Promise.all(['server-2', 'server-3'].map(powerOff))
    await expectSuccess(
      'restore',
      '-e',
      `backup=${backup}`,
      '-e',
      'lost=server-2,server-3',
      '-e',
      'delete_stale=true confirm=tsplay-lab',
    )
    expect(await namespaces()).toEqual(['before-backup'])
    await Promise.all(['server-2', 'server-3'].map(fresh))
    await expectConverges('scale')
    await expectStatus()
    await expectConverges('cluster')
  })

  it('rotates the certificates', async () => {
    const certificateHashes = () =>
      Promise.all(
        ['server-1', 'agent-1'].map(async (name) => {
          const { text } = await k3s.sh(name, 'sha256sum </var/lib/rancher/k3s/agent/client-kubelet.crt')
          return text
        }),
      )
    const before = await certificateHashes()
    shortenTimers('server-2', { 'cert-rotate': { mode: 'fail', message: 'not today' } })
    const failed = await play(inventory(), 'certificates', '-e', 'rotate=true')
    expect(failures(failed)).toContain('Rotate the certificates on server-2')
    const midwayHashes = await certificateHashes()
    expect([midwayHashes[0] === before[0], midwayHashes[1] === before[1]]).toEqual([false, true])
    shortenTimers('server-2')
    await expectSuccess('certificates', '-e', 'rotate=true')
    const after = await certificateHashes()
    // A host that was already rotated keeps its certificates.
    expect([after[0] === midwayHashes[0], after[1] === midwayHashes[1]]).toEqual([true, false])
    await expectNoChanges('certificates')
    await expectConverges('cluster')
    await expectStatus()
  })

  it('rotates the token', async () => {
    const file = join(lab.dir, 'life-token')
    const token = 'the-token-of-its-second-half'
    writeFileSync(file, `${token}\n`, { mode: 0o600 })
    const ran = await expectSuccess('token', '-e', `new_token_file=${file}`)
    expect(ran.output).not.toContain(token)
    desired.vars.token = token
    await expectConverges('cluster')
    await expectStatus()
  })

  it('rotates the secrets encryption key', async () => {
    await expectSuccess('secrets-encryption', '-e', 'rotate=true')
    await expectNoChanges('secrets-encryption')
    await expectConverges('cluster')
    await expectStatus()
    expect(await namespaces()).toEqual(['before-backup'])
  })

  it('resets the cluster', async () => {
    await expectConverges('reset', '-e', 'confirm=tsplay-lab')
    await expectStatus(
      Object.fromEntries([...desired.servers, ...desired.workers].map((host) => [host, [absent]])),
    )
  })
})
