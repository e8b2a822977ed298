import { afterAll, beforeAll, expect, it } from 'vitest'
import { k3sHosts } from '../../lab/k3s/hosts.js'
import { openLab } from '../../lab/lab.js'
import { ourLabDir } from '../../lab/ours.js'
import { failures, type PlayResult, play, readInventory, writeInventory } from '../../lab/roles/play.js'
import { waitFor } from '../../lab/run.js'

const lab = openLab(ourLabDir())
const hosts = ['server-1', 'agent-1', 'agent-2']
const { address, ...k3s } = k3sHosts(lab)
const sh = async (host: string, script: string) => (await k3s.sh(host, script)).text.trim()
const nodes = () => sh('server-1', "k3s kubectl get nodes --no-headers | awk '{ print $1, $2, $5 }'")
const resetHosts = () => Promise.all(hosts.map((name) => lab.fresh(name)))

const [first, next] = lab.releases
const inventory = readInventory(lab)
const { vars, children } = inventory.k3s_cluster
const hostsOf = (names: Record<string, string>) =>
  Object.fromEntries(Object.entries(names).map(([host, name]) => [host, { ansible_host: address(name) }]))

const tsplay = (command: string, ...args: string[]) =>
  play(writeInventory(lab, 'skip', inventory), `tsplay ${command}`, '--timeout=2', ...args)
const skipping = (command: string, ...args: string[]) => tsplay(command, '--skip-unreachable', ...args)

const summaryOf = ({ events }: PlayResult): string =>
  events
    .flatMap((event) => (event.type === 'run_finished' ? (event.summaries ?? []) : []))
    .flatMap(({ lines }) => lines)
    .join('\n')

const statusText = async (): Promise<string> => (await tsplay('status', '--output=plain')).output

beforeAll(async () => {
  await resetHosts()
  await Promise.all(hosts.map((host) => lab.install(host, 'ufw')))
  children.server.hosts = hostsOf({ 'server-1': 'server-1' })
  children.agent.hosts = hostsOf({ old: 'agent-1' })
  const configMap = { apiVersion: 'v1', kind: 'ConfigMap', metadata: { name: 'shop' } }
  Object.assign(vars, { firewall_enable: true, cluster_manifests: [configMap] })
  expect(failures(await tsplay('apply', '--yes'))).toBe('')
  await lab.cut('agent-1')
  await waitFor(async () => (await nodes()).includes('agent-1 NotReady'), 60_000)
})
afterAll(resetHosts)

it('stops without the option, and names it', async () => {
  const { code, output } = await tsplay('apply', '--yes')
  expect([code, output]).toEqual([4, expect.stringMatching(/or work without it.*cluster_skip_unreachable/)])
})

it('shows the node of the host in the status', async () => {
  const status = await statusText()
  expect(status).toMatch(/agent-1 +old +agent +NotReady +v1/)
  expect(status).not.toContain('not in the inventory')
})

it('passes a plan without changes, but not with --fail-on-change', async () => {
  const played = await skipping('apply', '--check', '--fail-on-change')
  expect([played.code, summaryOf(played)]).toEqual([
    3,
    expect.stringMatching(/No changes. Skipped: agent-1.$/),
  ])
  expect((await skipping('apply')).code).toBe(0)
})

it.each([
  ['token', [], 'a new token would lock it out'],
  ['apply', ['-e', 'api_endpoint=localhost'], 'a new address of the API would lock it out'],
  ['scale', ['--pool', 'agent', '--replicas', '0'], 'the pool agent cannot shrink'],
])('refuses %s %j', async (command, args, cause) => {
  expect(failures(await skipping(command, '--yes', ...args))).toContain(cause)
})

it('adds a node, upgrades and prunes objects without the agent', async () => {
  children.agent.hosts = hostsOf({ old: 'agent-1', new: 'agent-2' })
  Object.assign(vars, { k3s_version: next, cluster_manifests: undefined })
  const played = await skipping('apply', '--yes')
  expect(failures(played)).toBe('')
  expect(summaryOf(played)).toMatch(
    /agent-1 \(old\) does not respond.*misses v1.*blocks agent-2.*has left out agent-1/s,
  )
  expect(await nodes()).toBe(`agent-1 NotReady ${first}\nagent-2 Ready ${next}\nserver-1 Ready ${next}`)
  expect(await sh('server-1', 'k3s kubectl get configmaps')).not.toContain('shop')
  for (const host of ['server-1', 'agent-2'])
    expect(await sh(host, 'ufw status')).toContain(address('agent-1'))
})

it('catches the agent up once it is back', async () => {
  await lab.boot('agent-1')
  await expect.poll(nodes, { timeout: 60_000, interval: 1000 }).toContain('agent-1 Ready')
  expect(await statusText()).toMatch(/old lacks the upgrade.*the firewall rules/)
  expect(await sh('agent-1', 'ufw status')).not.toContain(address('agent-2'))
  expect(failures(await tsplay('apply', '--yes'))).toBe('')
  expect(await sh('agent-1', 'ufw status')).toContain(address('agent-2'))
  expect(await nodes()).toContain(`agent-1 Ready ${next}`)
  expect(failures(await tsplay('status', '--strict'))).toBe('')
})
