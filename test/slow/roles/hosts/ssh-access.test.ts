import { writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { afterAll, beforeAll, describe, expect, it } from 'vitest'
import { k3sHosts } from '../../../lab/k3s/hosts.js'
import { openLab } from '../../../lab/lab.js'
import { ourLabDir } from '../../../lab/ours.js'
import {
  changes,
  failures,
  playWatched,
  type RunHooks,
  readInventory,
  writeInventory,
} from '../../../lab/roles/play.js'

// Each server has another firewall.
const kinds: Readonly<Record<string, string>> = {
  'server-1': 'ufw',
  'server-2': 'nftables',
  'server-3': 'firewalld',
}
const servers = Object.keys(kinds)
const agent = 'agent-1'
const lab = openLab(ourLabDir())
const { address } = k3sHosts(lab)
const controller = address(agent).replace(/\d+$/, '1')
const onAll = <T>(value: T) => Object.fromEntries(servers.map((name) => [name, value]))

async function sh(host: string, script: string): Promise<string> {
  const { code, text } = await k3sHosts(lab).sh(host, `set -e\n${script}`)
  expect(code, text).toBe(0)
  return text.trim()
}

const eachServer = async <T>(read: (name: string) => Promise<T>) =>
  Object.fromEntries(await Promise.all(servers.map(async (name) => [name, await read(name)] as const)))

/** Runs the script for its kind of firewall on each server. */
const byKind = (scripts: Readonly<Record<string, string>>) =>
  eachServer((name) => sh(name, scripts[kinds[name]!]!))

async function connects(from: string, to: string, port: number, prefix = ''): Promise<boolean> {
  const script = `${prefix} timeout 2 bash -c '</dev/tcp/${address(to)}/${port}'`
  return (await lab.exec(from, script, 'root')).code === 0
}

/** Runs a task file of the role. The inventory names no port. */
function runRole(tasks: string, vars: object, args: readonly string[] = [], hooks: RunHooks = {}) {
  const inventory = readInventory(lab)
  const { children, vars: given } = inventory.k3s_cluster
  children.server.hosts = Object.fromEntries(
    servers.map((name) => [name, { ansible_host: address(name), firewall_kind: kinds[name] }]),
  )
  children.agent.hosts = { [agent]: { ansible_host: address(agent), manage_firewall: false } }
  delete given.ansible_port
  Object.assign(given, vars)
  const path = join(lab.dir, 'ssh-access-play.yaml')
  const role = { import_role: { name: 'firewall', tasks_from: tasks } }
  writeFileSync(path, JSON.stringify([{ hosts: 'k3s_cluster', become: true, tasks: [role] }]))
  return playWatched(writeInventory(lab, 'ssh-access', inventory), path, args, hooks)
}

const nftablesConf = (rule: string) => `cat >/etc/nftables.conf <<'END'
flush ruleset
table inet filter {
  chain input {
    type filter hook input priority filter; policy drop;
    ct state established,related accept
    ${rule}
  }
}
END`

const installFirewalld =
  'systemctl mask firewalld; { apt-get update -q && apt-get install -qy --no-install-recommends firewalld; } </dev/null; systemctl unmask firewalld'

/** Makes new servers, with sshd on two ports and a program on the port of the kubelet. */
async function prepareServers(): Promise<void> {
  await Promise.all([...servers, agent].map((name) => lab.fresh(name)))
  await Promise.all([lab.install('server-1', 'ufw'), lab.install('server-2', 'nftables', 'iptables')])
  await eachServer((name) =>
    sh(
      name,
      `printf 'Port %s\\n' 22 2222 >/etc/ssh/sshd_config.d/ports.conf; systemctl restart ssh
      systemd-run --quiet /opt/tsplay-lab/node -e 'require("net").createServer(s => s.end()).listen(10250)'`,
    ),
  )
}

afterAll(() => Promise.all([...servers, agent].map((name) => lab.fresh(name))))

describe('an active firewall that admits SSH only from the controller', () => {
  const vars = { api_vip: controller.replace(/1$/, '200') }
  const pod = `ip netns add pod; ip link add cni0 type veth peer name eth0 netns pod
    ip addr add 10.42.0.1/24 dev cni0; ip link set cni0 up; ip -n pod addr add 10.42.0.2/24 dev eth0
    ip -n pod link set eth0 up; ip -n pod route add default via 10.42.0.1`
  /** Returns whether an agent, another server and a pod reach a port. */
  const reached = (port: number) =>
    eachServer((name) =>
      Promise.all([
        connects(agent, name, port),
        connects(servers.find((other) => other !== name)!, name, port),
        connects(name, name, port, 'ip netns exec pod'),
      ]),
    )

  beforeAll(async () => {
    await prepareServers()
    await eachServer((name) => sh(name, pod))
    await byKind({
      ufw: `ufw allow from ${controller}; ufw --force enable`,
      nftables: `${nftablesConf(`ip saddr ${controller} accept`)}\nsystemctl enable --now nftables`,
      firewalld: `${installFirewalld}
        firewall-offline-cmd --remove-service-from-zone=ssh --zone=public
        firewall-offline-cmd --zone=trusted --add-source=${controller}; systemctl start firewalld`,
    })
  })

  it('opens the cluster ports, but SSH to nobody', async () => {
    expect(failures(await runRole('main', vars))).toBe('')
    expect(await reached(10250)).toEqual(onAll([true, true, true]))
    for (const ssh of await Promise.all([reached(22), reached(2222)]))
      expect(ssh).toEqual(onAll([false, false, false]))
    expect(changes(await runRole('main', vars))).toMatchObject(onAll(0))
    expect(failures(await runRole('remove', vars))).toBe('')
    expect(await reached(22)).toEqual(onAll([false, false, false]))
    expect(await sh('server-1', 'ufw status')).not.toContain('tsplay')
  })
})

describe('firewall_enable', () => {
  const enable = { firewall_enable: true }
  const sshConfig = join(lab.dir, 'ssh-access.config')
  const viaConfig = [`--ssh-extra-args=-F ${sshConfig}`]
  const reachedByAgent = (port: number) => eachServer((name) => connects(agent, name, port))
  const dropSsh = '-A ufw-before-input -p tcp --dport 2222 -m conntrack --ctstate NEW -j DROP'

  beforeAll(async () => {
    await prepareServers()
    // server-1 is reached through a jump host.
    const lines = [
      `Host ${address('server-1')}`,
      `  ProxyJump debian@${address(agent)}`,
      `Host ${servers.map(address).join(' ')}`,
      '  Port 2222',
      ...servers.flatMap((name) => [`Host ${address(name)}`, `  HostKeyAlias ${address(name)}`]),
      'Host *',
      `  IdentityFile ${lab.dir}/id_ed25519`,
      `  UserKnownHostsFile ${lab.dir}/known_hosts`,
    ]
    writeFileSync(sshConfig, `${lines.join('\n')}\n`)
    await sh(
      'server-2',
      'iptables -t nat -N CNI-MINE; iptables -t nat -A CNI-MINE -m comment --comment mine -j RETURN',
    )
  })

  it('is predicted in check mode', async () => {
    expect(failures(await runRole('main', enable, [...viaConfig, '--check']))).toBe('')
  })

  describe('with stored rules that block the session', () => {
    const briefly = { ...enable, firewall_confirm_timeout: 4 }
    const limit = ['--limit', 'server-1,server-2']

    beforeAll(async () => {
      await sh('server-1', `sed -i '/^COMMIT/i ${dropSsh}' /etc/ufw/before.rules`)
      await sh('server-2', nftablesConf('ip saddr 192.0.2.1 tcp dport 2222 accept'))
    })

    it('is undone by the host after the controller has gone', async () => {
      const abort = new AbortController()
      const onEvent: RunHooks['onEvent'] = (event) => {
        if (event.type === 'host_finished' && event.task.name.endsWith('Start the firewall on trial'))
          abort.abort()
      }
      const vars = { ...enable, firewall_confirm_timeout: 10 }
      await runRole('main', vars, [...viaConfig, '--limit', 'server-1'], { onEvent, abort: abort.signal })
      expect(await connects(agent, 'server-1', 2222)).toBe(false)
      await expect.poll(() => connects(agent, 'server-1', 2222), { timeout: 120_000 }).toBe(true)
      await expect
        .poll(() => sh('server-1', 'ufw status; ls /run | grep -c tsplay-firewall || true'))
        .toBe('Status: inactive\n0')
    })

    it('is undone, and fails the run with the reason', async () => {
      const failed = failures(await runRole('main', briefly, [...viaConfig, ...limit]))
      for (const kind of ['ufw', 'nftables'])
        expect(failed).toContain(`${kind} admitted no new SSH login at port 2222 within 4 s`)
      expect(await reachedByAgent(2222)).toEqual(onAll(true))
      expect(await sh('server-2', 'systemctl is-enabled nftables || true')).toBe('disabled')
      await expect
        .poll(() => sh('server-2', 'iptables-save'))
        .toContain('-A CNI-MINE -m comment --comment mine')
    })
  })

  it('admits the port at which the session has arrived, also after a reset and a reboot', async () => {
    await sh('server-1', "sed -i '/--dport 2222/d' /etc/ufw/before.rules")
    await sh('server-2', nftablesConf('tcp dport 22 accept'))
    expect(failures(await runRole('main', enable, viaConfig))).toBe('')
    expect(await reachedByAgent(2222)).toEqual(onAll(true))
    expect(await connects(agent, 'server-1', 22)).toBe(false)
    expect(await sh('server-2', 'iptables-save')).toContain('-A CNI-MINE')
    expect(changes(await runRole('main', enable, viaConfig))).toMatchObject(onAll(0))
    expect(failures(await runRole('remove', enable, viaConfig))).toBe('')
    const path = join(lab.dir, 'ssh-access-reboot.yaml')
    writeFileSync(path, JSON.stringify([{ hosts: 'server', become: true, tasks: [{ reboot: {} }] }]))
    expect(failures(await playWatched(join(lab.dir, 'ssh-access.yaml'), path, viaConfig))).toBe('')
    const listen =
      'sudo systemd-run /opt/tsplay-lab/node -e \'require("net").createServer().listen(9999)\'; until ss -ltn | grep -q :9999; do sleep 0.1; done'
    writeFileSync(
      path,
      JSON.stringify([{ hosts: 'server', gather_facts: false, tasks: [{ shell: listen }] }]),
    )
    expect(failures(await playWatched(join(lab.dir, 'ssh-access.yaml'), path, viaConfig))).toBe('')
    expect(await Promise.all([reachedByAgent(2222), reachedByAgent(9999)])).toEqual([
      onAll(true),
      onAll(false),
    ])
  })
})
