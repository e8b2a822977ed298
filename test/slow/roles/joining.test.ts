import { writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { afterAll, beforeAll, describe, expect, it } from 'vitest'
import { stringify } from 'yaml'
import { type K3sHosts, k3sHosts } from '../../lab/k3s/hosts.js'
import { type Lab, openLab } from '../../lab/lab.js'
import { ourLabDir } from '../../lab/ours.js'
import {
  changes,
  failures,
  type PlayResult,
  play,
  readInventory,
  writeInventory,
} from '../../lab/roles/play.js'

let lab: Lab
let k3s: K3sHosts
const used = ['server-1', 'server-2', 'agent-1']
const resetHosts = () => Promise.all(used.map((name) => lab.fresh(name)))

/** Writes an inventory with some of the lab's hosts and extra variables. */
const inventoryOf = (
  { servers = ['server-1'], agents = ['agent-1'] } = {},
  vars: Record<string, unknown> = {},
  file = 'joining',
): string => {
  const inventory = readInventory(lab)
  const { server, agent } = inventory.k3s_cluster.children
  const all = { ...server.hosts, ...agent.hosts }
  const groupOf = (names: string[]) => ({
    hosts: Object.fromEntries(names.map((name) => [name, all[name]!])),
  })
  inventory.k3s_cluster.children = { server: groupOf(servers), agent: groupOf(agents) }
  Object.assign(inventory.k3s_cluster.vars, vars)
  return writeInventory(lab, file, inventory)
}
const expectSuccess = (ran: PlayResult): void => expect(failures(ran)).toBe('')
/** Returns the duration of a run in seconds, its exit code and its failures. */
const timed = async (run: Promise<PlayResult>) => {
  const start = Date.now()
  const ran = await run
  return { seconds: (Date.now() - start) / 1000, code: ran.code, text: failures(ran) }
}

beforeAll(async () => {
  lab = openLab(ourLabDir())
  k3s = k3sHosts(lab)
  await resetHosts()
})
afterAll(resetHosts)

describe('an inventory that works with k3s-ansible', () => {
  it('works without ansible_user, with server-only variables and with multi-line arguments', async () => {
    const inventory = readInventory(lab)
    const { server, agent } = inventory.k3s_cluster.children
    const { ansible_user: _, ...vars } = inventory.k3s_cluster.vars
    const path = join(lab.dir, 'users.yaml')
    const cluster = {
      children: {
        server: { hosts: { 'server-1': server.hosts['server-1'] }, vars: { disk: 'fast' } },
        agent: { hosts: { 'agent-1': agent.hosts['agent-1'] }, vars: { rack: 'r7' } },
      },
      vars: {
        ...vars,
        extra_server_args: '--node-label disk={{ disk }} \\\n--disable traefik \\\n--disable servicelb\n',
        agent_config_yaml: 'node-label: ["rack={{ rack }}"]\n',
      },
    }
    writeFileSync(path, stringify({ k3s_cluster: cluster }), { mode: 0o600 })
    expectSuccess(await play(path, 'cluster', '-u', 'debian'))
    const again = await play(path, 'cluster', '-u', 'debian')
    expectSuccess(again)
    expect(changes(again)).toEqual({ 'server-1': 0, 'agent-1': 0 })
    const labels = await k3s.kubectl('server-1', 'get nodes --show-labels --no-headers')
    expect(labels).toMatch(/server-1 .*disk=fast/)
    expect(labels).toMatch(/agent-1 .*rack=r7/)
    const argv = (await k3s.sh('server-1', 'tr "\\0" " " </proc/$(systemctl show -P MainPID k3s)/cmdline'))
      .text
    expect(argv).toContain('--disable traefik --disable servicelb')
    expect((await lab.exec('server-1', 'test -s ~/.kube/config')).code).toBe(0)
  })

  it('treats a host that is in both the server and agent groups as a server', async () => {
    const both = inventoryOf({ servers: ['server-1'], agents: ['agent-1', 'server-1'] })
    expectSuccess(await play(both, 'cluster'))
    expect(await k3s.sh('server-1', 'systemctl is-active k3s')).toMatchObject({ text: 'active\n' })
    expect((await k3s.sh('server-1', 'cat /etc/rancher/k3s/config.yaml')).text).not.toMatch(/^server:/m)
    expectSuccess(await play(both, 'status', '-e', 'strict=true'))
  })
})

describe('an agent that another playbook installed as k3s-node.service', () => {
  it('is adopted and keeps its Node object', async () => {
    const unit = `[Service]
Type=notify
ExecStart=/usr/local/bin/k3s agent --server https://${k3s.address('server-1')}:6443 --token ${(await k3s.sh('server-1', 'cat /var/lib/rancher/k3s/server/token')).text.trim()}
KillMode=process
Delegate=yes
Restart=always
[Install]
WantedBy=multi-user.target
`
    const uid = () => k3s.kubectl('server-1', "get node agent-1 -o jsonpath='{.metadata.uid}'")
    const before = await uid()
    await k3s.sh(
      'agent-1',
      'systemctl disable --now k3s-agent; rm -rf /etc/systemd/system/k3s-agent* /etc/rancher/k3s',
    )
    k3s.write('agent-1', '/etc/systemd/system/k3s-node.service', unit, 0o644)
    expect(await k3s.sh('agent-1', 'systemctl daemon-reload; systemctl enable --now k3s-node')).toMatchObject(
      { code: 0 },
    )
    expectSuccess(await play(inventoryOf(), 'cluster'))
    const units = await k3s.sh('agent-1', 'systemctl is-active k3s-agent k3s-node; ls /etc/systemd/system')
    expect(units.text).toMatch(/^active\ninactive\n/)
    expect(units.text).not.toContain('k3s-node')
    expect([before.length > 10, await uid()]).toEqual([true, before])
    expect(changes(await play(inventoryOf(), 'cluster'))).toEqual({ 'server-1': 0, 'agent-1': 0 })
  })
})

describe('a join that cannot succeed fails fast', () => {
  it('when nothing responds at api_endpoint', async () => {
    const unusedAddress = `${k3s.address('server-1').replace(/\d+$/, '')}250`
    const inventory = inventoryOf(
      { agents: ['agent-1', 'server-2'] },
      { api_endpoint: unusedAddress, k3s_endpoint_timeout: 3 },
    )
    const failed = await timed(play(inventory, 'cluster', '--limit', 'server-2'))
    expect(failed.text).toMatch(
      new RegExp(`nothing responds at ${unusedAddress}:6443.*its k3s was not started.*api_endpoint`, 's'),
    )
    expect(failed.seconds).toBeLessThan(60)
    expect((await k3s.sh('server-2', 'systemctl is-active k3s-agent')).text).toBe('inactive\n')
    await lab.fresh('server-2')
  })

  it('when the node name is already registered in the cluster', async () => {
    await k3s.sh('agent-1', 'systemctl stop k3s-agent; rm -rf /etc/rancher/node')
    const failed = await timed(play(inventoryOf(), 'cluster'))
    expect(failed.text).toMatch(/could not (re)?start k3s-agent\.service because it.*remove-node\.yaml/s)
    expect(failed.text).toContain('Node password rejected')
    expect(failed.seconds).toBeLessThan(90)
  })

  it('when the agent has the token of another cluster', async () => {
    // Reset the host first, or its running agent would register the node again.
    await lab.fresh('agent-1')
    await k3s.kubectl('server-1', 'delete node agent-1')
    const wrongTokenVars = { agent_config_yaml: 'token: K10000::node:wrong\n' }
    const failed = await timed(play(inventoryOf({}, wrongTokenVars), 'cluster'))
    expect(failed.text).toMatch(
      /could not (re)?start k3s-agent\.service because it.*likely: the cluster rejects the token/s,
    )
    expect(failed.seconds).toBeLessThan(90)
    const repaired = await play(inventoryOf(), 'cluster')
    expectSuccess(repaired)
  })
})
