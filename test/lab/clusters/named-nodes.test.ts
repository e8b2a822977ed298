import { afterAll, beforeAll, expect, it } from 'vitest'
import { k3sHosts } from '../k3s/hosts.js'
import { openLab } from '../lab.js'
import { ourLabDir } from '../ours.js'
import { failures, play, readInventory, writeInventory } from '../roles/play.js'

// The host of the node NAME is called host-NAME. The tests build on each other.
const lab = openLab(ourLabDir())
const k3s = k3sHosts(lab)
const servers = ['server-1', 'server-2', 'server-3']
const machines = [...servers, 'agent-1', 'agent-2']
const freshHosts = () => Promise.all(machines.map((name) => lab.fresh(name)))

/** Runs a command. SSH does not reach the host of the node `silent`. */
function run(line: string, silent = '') {
  const data = readInventory(lab)
  for (const group of Object.values(data.k3s_cluster.children))
    group.hosts = Object.fromEntries(
      Object.entries(group.hosts).map(([name, vars]) => [
        `host-${name}`,
        { ...vars, ...(name === silent && { ansible_port: 1 }) },
      ]),
    )
  const [name, ...words] = line.split(' ')
  return play(writeInventory(lab, 'named-nodes', data), `tsplay ${name}`, '--yes', ...words)
}

const nodes = async () =>
  (await k3s.kubectl('server-1', 'get nodes --no-headers'))
    .match(/^\S+ +\S+/gm)!
    .map((line) => line.replace(/ +/, ' '))

async function rebooted(): Promise<string[]> {
  const marks = await Promise.all(machines.map((name) => k3s.sh(name, 'test -e /run/same-boot')))
  return machines.filter((_, at) => marks[at]!.code !== 0)
}

beforeAll(async () => {
  await freshHosts()
  expect(failures(await run('cluster'))).toBe('')
  await Promise.all(machines.map((name) => k3s.sh(name, 'touch /run/same-boot')))
  const pod = {
    apiVersion: 'v1',
    kind: 'Pod',
    metadata: { name: 'web' },
    spec: { nodeName: 'agent-1', containers: [{ name: 'web', image: 'web' }] },
  }
  await k3s.sh('server-1', `echo '${JSON.stringify(pod)}' | k3s kubectl apply -f -`)
  for (const name of servers)
    k3s.setFaults(name, { faults: { drain: { mode: 'fail', message: 'a pod stays' } } })
})
afterAll(freshHosts)

it.each([
  ['patch agent-1 agent-7', 'is called agent-7'],
  ['reboot agent-1 agent-2 --limit server,host-agent-1', '--limit excludes host-agent-2'],
  ['reboot agent-1 --drain', 'could not drain node agent-1'],
  ['remove-node agent-1', 'a pod stays'],
  ['remove-node agent-1 --force-drain --limit server', '--limit excludes host-agent-1'],
  ['remove-node server-1 server-2 host-server-3', 'are the last servers'],
])('tsplay %s changes no node', async (line, cause) => {
  expect(failures(await run(line))).toContain(cause)
  expect([await rebooted(), await nodes()]).toEqual([[], machines.toSorted().map((name) => `${name} Ready`)])
})

it('reboots only the named nodes, despite failed drains and another agent that does not respond', async () => {
  const result = await run('reboot agent-1 host-server-2 --force-drain', 'agent-2')
  expect(failures(result)).toBe('')
  expect(result.output).toContain('the drain of agent-1 has failed')
  expect([await rebooted(), await nodes()]).toEqual([
    ['server-2', 'agent-1'],
    machines.toSorted().map((name) => `${name} Ready`),
  ])
})

it('--force-drain does not remove a working node whose host is unreachable', async () => {
  const result = await run(
    'remove-node agent-1 agent-2 --force-drain -e cluster_not_ready_timeout=1',
    'agent-2',
  )
  expect(failures(result)).toContain('host-agent-2 cannot be reached')
  expect(await nodes()).toHaveLength(5)
})

it('judges the quorum without all named nodes, which --force-drain does not override', async () => {
  await k3s.sh('server-3', 'systemctl stop k3s')
  await expect.poll(nodes, { timeout: 60_000 }).toContain('server-3 NotReady')
  expect(failures(await run('reboot server-2 --force-drain'))).toContain('etcd also needs server-3')
  expect(failures(await run('remove-node agent-1 server-2 --force-drain'))).toContain('not working: server-3')
  expect(await nodes()).toHaveLength(5)
  expect(failures(await run('remove-node agent-1 server-2 host-server-2 server-3 --force-drain'))).toBe('')
  expect(await nodes()).toEqual(['agent-2 Ready', 'server-1 Ready'])
  for (const name of ['agent-1', 'server-2', 'server-3'])
    expect((await k3s.sh(name, 'test -e /usr/local/bin/k3s')).code).toBe(1)
})
