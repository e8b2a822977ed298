import { afterAll, beforeAll, describe, expect, it } from 'vitest'
import { lab, noChanges, nodes, readyNodes, resetHosts, runOnAll } from '../roles/all-nodes.js'
import { watchDisks } from '../roles/disks.js'
import { changes, failures, play, readInventory, writeInventory } from '../roles/play.js'
import { showCluster } from '../roles/shown.js'
import { playCounted } from '../roles/work.js'

let token: string

const addressOf = (name: string): string => lab.hosts.find((host) => host.name === name)!.address
const canConnect = async (from: string, to: string, port: number): Promise<boolean> =>
  (await lab.exec(from, `timeout 2 bash -c '</dev/tcp/${addressOf(to)}/${port}'`)).code === 0

beforeAll(async () => {
  await resetHosts()
  await Promise.all(nodes.map((name) => lab.install(name, 'ufw')))
  await runOnAll('sudo sh -c "ufw allow 22/tcp; ufw allow 8080/tcp comment mine; ufw --force enable"')
})

afterAll(resetHosts)

describe('a new cluster', () => {
  it('is predicted in check mode without writing to the hosts', async () => {
    const touched = await watchDisks(lab, nodes)
    const predicted = await play(
      lab.inventoryPath,
      'cluster',
      '--check',
      '--diff',
      '-e',
      'token=a-given-token',
    )
    expect(failures(predicted)).toBe('')
    for (const name of nodes) expect(predicted.stats[name]).toMatchObject({ failed: 0, unreachable: 0 })
    expect(Math.min(...Object.values(changes(predicted)))).toBeGreaterThan(5)
    expect(predicted.output).not.toContain('a-given-token')
    expect(await touched()).toEqual([])
  })

  it('comes up with every node Ready', async () => {
    const installed = await play(lab.inventoryPath, 'cluster')
    expect(failures(installed)).toBe('')
    expect(installed.code).toBe(0)
    expect(await readyNodes()).toEqual([...nodes].sort())
    token = (await lab.exec('server-1', 'sudo cut -d : -f 4 /var/lib/rancher/k3s/server/token')).stdout.trim()
    expect(installed.output).not.toContain(token)
    const starts = installed.events.flatMap((event) =>
      event.type === 'task_started' && event.task.name === 'Start k3s in the background' ? [event.hosts] : [],
    )
    expect(starts).toEqual([['server-1'], ['server-2'], ['server-3'], ['agent-1', 'agent-2']])
  })

  it('does not change on a second run', async () => {
    const again = await play(lab.inventoryPath, 'cluster')
    expect(failures(again)).toBe('')
    expect(changes(again)).toEqual(noChanges)
    const check = await play(lab.inventoryPath, 'cluster', '--check', '--fail-on-change')
    expect([check.code, changes(check)]).toEqual([0, noChanges])
  })

  it.each(['pipe', 'terminal'] as const)(
    'reports only the nodes and the result without changes, in a %s',
    async (place) => {
      const { code, lines } = await showCluster(place, lab.inventoryPath)
      expect([code, lines.length], lines.join('\n')).toEqual([0, 7])
      expect(lines.at(-1)).toMatch(/^no changes on 5 hosts, /)
    },
  )

  it('stays within the limits for files, tasks, scripts and round trips on a run without changes', async () => {
    const { code, work } = await playCounted(lab.inventoryPath, 'cluster')
    expect(code).toBe(0)
    // Higher counts slow down every run, so raise these limits only deliberately.
    const bounds = { files: 208, tasks: 1085, scripts: 85, kubectl: 6, roundTrips: 13 }
    for (const name of Object.keys(bounds) as (keyof typeof bounds)[]) {
      expect(work[name], name).toBeGreaterThan(0)
      expect.soft(work[name], name).toBeLessThanOrEqual(bounds[name])
    }
  })

  it('restores a release file that was modified on a host', async () => {
    await lab.exec(
      'agent-1',
      "sudo sh -c 'printf X | dd conv=notrunc of=$(ls /var/lib/rancher/k3s/agent/images/*)'",
    )
    expect(changes(await play(lab.inventoryPath, 'cluster'))).toEqual({ ...noChanges, 'agent-1': 1 })
  })

  it('is started again when all servers are stopped', async () => {
    await runOnAll('sudo systemctl stop k3s k3s-agent 2>/dev/null')
    const started = await play(lab.inventoryPath, 'cluster')
    expect(failures(started)).toBe('')
    expect(await readyNodes()).toEqual([...nodes].sort())
  })

  it('keeps the token off agents, out of command lines and readable only by root', async () => {
    const readable = `sudo grep -rls ${token} /etc /usr/local /home /var/lib/rancher/k3s/server/token | xargs -r sudo stat -c %a | sort -u`
    expect(await runOnAll(readable)).toEqual(
      Object.fromEntries(nodes.map((name) => [name, name.startsWith('server') ? '600' : ''])),
    )
    const argv = await runOnAll('for p in /proc/[0-9]*; do tr "\\0" " " <$p/cmdline; done | grep "k3s [sa]"')
    for (const name of nodes) expect(argv[name]).toMatch(/k3s (server|agent)/)
    for (const name of nodes) expect(argv[name]).not.toContain(token)
  })

  it('gives joining nodes the secure token with the CA hash', async () => {
    const { stdout } = await lab.exec('server-2', 'sudo grep ^token: /etc/rancher/k3s/config.yaml')
    expect(stdout).toMatch(/^token: K10[0-9a-f]{64}::server:/)
  })

  it('lets the login user run kubectl on a server', async () => {
    const { stdout } = await lab.exec('server-1', 'KUBECONFIG=~/.kube/config kubectl get nodes --no-headers')
    expect(stdout.trim().split('\n')).toHaveLength(5)
  })
})

describe('a configuration change', () => {
  it('restarts only the node whose files changed since k3s started', async () => {
    const startTimeCommand = 'systemctl show -P ActiveEnterTimestampMonotonic k3s k3s-agent | tr "\\n" " "'
    const before = await runOnAll(startTimeCommand)
    await lab.exec(
      'agent-1',
      'sudo mkdir -p /etc/rancher/k3s/config.yaml.d && echo "node-label+: [a=b]" | sudo tee /etc/rancher/k3s/config.yaml.d/a.yaml',
    )
    const { code, lines, steps, ticked } = await showCluster('terminal', lab.inventoryPath)
    expect(code, lines.join('\n')).toBe(0)
    expect(lines.length, lines.join('\n')).toBeLessThanOrEqual(30)
    expect(steps).toEqual([expect.stringMatching(/^1\. restart agent-1 /)])
    expect(ticked).toEqual(steps)
    const after = await runOnAll(startTimeCommand)
    expect(nodes.filter((name) => before[name] !== after[name])).toEqual(['agent-1'])
    expect(changes(await play(lab.inventoryPath, 'cluster'))).toEqual(noChanges)
  })
})

describe('the firewall', () => {
  it('opens the etcd ports only between servers', async () => {
    expect(await canConnect('server-2', 'server-1', 2380)).toBe(true)
    expect(await canConnect('agent-1', 'server-1', 2380)).toBe(false)
    expect(await canConnect('agent-1', 'server-1', 6443)).toBe(true)
    expect(await canConnect('agent-1', 'agent-2', 10250)).toBe(true)
  })

  it('removes the rules for a node that left the inventory and keeps user-defined rules', async () => {
    const inventory = readInventory(lab)
    delete inventory.k3s_cluster.children.agent.hosts['agent-2']
    const afterDeparture = await play(writeInventory(lab, 'left', inventory), 'cluster')
    expect(failures(afterDeparture)).toBe('')
    const rules = await lab.exec('server-1', 'sudo ufw status')
    expect(rules.stdout).not.toContain(addressOf('agent-2'))
    expect(rules.stdout).toContain(addressOf('agent-1'))
    expect(rules.stdout).toContain('# mine')
    // Without its rules, the node does not stay Ready.
    expect(failures(await play(lab.inventoryPath, 'cluster'))).toBe('')
    expect((await lab.exec('server-1', 'sudo ufw status')).stdout).toContain(addressOf('agent-2'))
  })

  it('removes no rules in a run with --limit', async () => {
    const limited = await play(lab.inventoryPath, 'cluster', '--limit', 'agent-1')
    expect(failures(limited)).toBe('')
    expect((await lab.exec('agent-1', 'sudo ufw status')).stdout).toContain(addressOf('server-3'))
  })
})

describe('reset.yaml', () => {
  it('stops if the confirmation is missing or wrong', async () => {
    const unconfirmed = await play(lab.inventoryPath, 'reset')
    expect([unconfirmed.code, unconfirmed.events.map(({ type }) => type)]).toEqual([1, ['message']])
    const wrongConfirm = await play(lab.inventoryPath, 'reset', '-e', 'confirm=another')
    expect(wrongConfirm.code).toBe(2)
    expect(await readyNodes()).toEqual([...nodes].sort())
  })

  it('removes all of k3s and nothing else', async () => {
    const foreign = [
      'mkdir -p /srv/data /var/lib/kubelet/pods/x/volume && echo precious >/srv/data/file',
      'mount --bind /srv/data /var/lib/kubelet/pods/x/volume',
      'iptables -N KUBE-LEFT && iptables -A INPUT -j KUBE-LEFT',
      'iptables -A INPUT -p tcp --dport 9999 -m comment --comment "not ours" -j ACCEPT',
      'mkdir -p /etc/init.d /etc/runlevels/default && echo >/var/log/k3s.log && echo >/etc/logrotate.d/k3s',
      'echo "#!/sbin/openrc-run" >/etc/init.d/k3s && ln -s /etc/init.d/k3s /etc/runlevels/default/k3s',
    ]
    expect((await lab.exec('agent-1', `sudo sh -c '${foreign.join(' && ')}'`)).stderr).toBe('')
    const reset = await play(lab.inventoryPath, 'reset', '-e', 'confirm=tsplay-lab')
    expect(failures(reset)).toBe('')
    expect(reset.code).toBe(0)
    const leftovers = await runOnAll(
      'ls -d /etc/rancher /var/lib/rancher /run/k3s /run/flannel /usr/local/bin/* /etc/systemd/system/k3s* ' +
        '/etc/init.d/k3s* /etc/runlevels/*/k3s* /etc/logrotate.d/k3s* /var/log/k3s* 2>/dev/null; ' +
        'ip -o link | grep -E "cni0|flannel"; sudo ufw status | grep k3s; pgrep -f "k3s [sa]"',
    )
    expect(leftovers).toEqual(Object.fromEntries(nodes.map((name) => [name, ''])))
    expect((await lab.exec('agent-1', 'cat /srv/data/file')).stdout).toBe('precious\n')
    expect((await lab.exec('agent-1', 'ls /var/lib/kubelet')).code).not.toBe(0)
    const tables = (await lab.exec('agent-1', 'sudo iptables-save')).stdout
    expect(tables).toContain('not ours')
    expect(tables).not.toContain('KUBE-')
    const rules = await runOnAll('sudo ufw status')
    for (const name of nodes) expect(rules[name]).toMatch(/Status: active[\s\S]*22\/tcp[\s\S]*# mine/)
    expect(changes(await play(lab.inventoryPath, 'reset', '-e', 'confirm=tsplay-lab'))).toEqual(noChanges)
  })
})
