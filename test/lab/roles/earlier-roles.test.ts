import { mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterAll, beforeAll, expect, it } from 'vitest'
import { isSlow } from '../../slow.js'
import { copyFromRelease, earlierReleases, hostRoles, lastRelease } from '../../support/releases.js'
import { k3sHosts } from '../k3s/hosts.js'
import { openLab } from '../lab.js'
import { ourLabDir } from '../ours.js'
import { changes, failures, play, playWatched, readInventory, root, writeInventory } from './play.js'

const lab = openLab(ourLabDir())
const projects = mkdtempSync(join(tmpdir(), 'tsplay-copies-'))
const hosts = ['server-1', 'agent-1']
const freshHosts = () => Promise.all(hosts.map((host) => lab.fresh(host)))
let inventory: string

beforeAll(() => {
  const data = readInventory(lab)
  const { server, agent } = data.k3s_cluster.children
  server.hosts = { 'server-1': server.hosts['server-1']! }
  agent.hosts = { 'agent-1': agent.hosts['agent-1']! }
  inventory = writeInventory(lab, 'earlier-roles', data)
})
afterAll(async () => {
  rmSync(projects, { recursive: true, force: true })
  await freshHosts()
})

type Copy = readonly [commit: string, paths: readonly string[]]
const eachRole = (commit: string, roles: readonly string[]) =>
  roles.map((role): Copy => [commit, [`roles/${role}`]])

const wholeTree = (commit: string): Copy => [commit, ['playbooks', 'roles']]

const usedHostRoles = hostRoles.filter((role) => !/api_vip|node_conformance/.test(role))

const copies: readonly Copy[] = [wholeTree(lastRelease), ['2eb7145b', usedHostRoles]]
const slowCopies: readonly Copy[] = [
  [lastRelease, ['playbooks']],
  wholeTree('21e45395'),
  ['21e45395', ['roles/k3s_service', 'roles/k3s_addons']],
  ...earlierReleases.slice(1, -1).map(wholeTree),
  ['2eb7145b', ['playbooks', ...usedHostRoles]],
  ['2eb7145b', ['playbooks']],
  ...eachRole('2eb7145b', ['k3s_distribution', 'k3s_service', 'kube_addons']),
  ...eachRole(lastRelease, ['k3s_distribution', 'k3s_service', 'kube_addons']),
  ['d93b57fd', ['playbooks']],
  ...eachRole('d93b57fd', ['k3s_distribution', 'k3s_service', 'kube_addons']),
  ['198d1ad6', ['playbooks']],
  ['768b2395', ['playbooks']],
  ...eachRole('21e45395', ['cgroup_driver', 'k3s_agent', 'k3s_server', 'node_prep', 'preflight']),
  ...eachRole('198d1ad6', ['k3s_addons', 'k3s_distribution', 'k3s_server', 'k3s_service', 'kube_cluster']),
  ...eachRole('768b2395', ['firewall', 'container_runtime', 'cgroup_driver', 'node_prep']),
  ...eachRole('768b2395', ['k3s_service', 'k3s_distribution', 'kube_distribution']),
  ['198d1ad6', ['roles/node_prep', 'roles/container_runtime']],
]

it.each(isSlow ? [...copies, ...slowCopies] : copies)(
  'a project with files copied from commit %s (%j) creates a cluster',
  async (commit, paths) => {
    await freshHosts()
    // The earlier roles need a firewall program.
    if (paths.includes('roles') || paths.includes('roles/firewall'))
      await Promise.all(hosts.map((host) => lab.install(host, 'nftables')))
    const cwd = copyFromRelease(commit, mkdtempSync(join(projects, 'project-')), paths)
    const playbook = join(paths.includes('playbooks') ? cwd : root, 'playbooks/cluster.yaml')
    const run = () => playWatched(inventory, playbook, [], { cwd })
    const created = await run()
    expect(failures(created)).toBe('')
    // kube_cluster has only variables and functions.
    for (const path of paths.filter((each) => each !== 'roles/kube_cluster'))
      expect(created.output, 'a task of the copy').toContain(`${cwd}/${path}/`)
    const nodes = await k3sHosts(lab).sh('server-1', 'k3s kubectl get nodes --no-headers')
    expect(nodes.text.match(/ Ready /g)).toHaveLength(2)
    if (['768b2395', '2eb7145b', 'd93b57fd', lastRelease].includes(commit) && paths.includes('roles')) {
      const pids = () =>
        Promise.all(hosts.map((host) => k3sHosts(lab).sh(host, 'systemctl show -P MainPID k3s k3s-agent')))
      const before = await pids()
      expect(failures(await play(inventory, 'cluster'))).toBe('')
      expect(await pids(), 'the current cluster.yaml restarts nothing').toEqual(before)
      return
    }
    expect(Object.values(changes(await run()))).toEqual([0, 0])
    const pid = () => k3sHosts(lab).sh('agent-1', 'systemctl show -P MainPID k3s-agent')
    const before = await pid()
    expect(
      failures(await playWatched(inventory, playbook, ['-e', 'extra_agent_args=--debug'], { cwd })),
    ).toBe('')
    expect(await pid(), 'a new setting restarts the agent').not.toEqual(before)
    // The role k3s_token of 21e45395 is faulty: it does not restart the first server, which then rejects the new token.
    if (paths.includes('playbooks') && commit !== '21e45395')
      expect(failures(await playWatched(inventory, join(cwd, 'playbooks/token.yaml'), [], { cwd }))).toBe('')
  },
)
