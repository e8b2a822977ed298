import { writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { afterAll, beforeAll, describe, expect, it, vi } from 'vitest'
import { stringify } from 'yaml'
import { type Lab, openLab } from '../../lab/lab.js'
import { ourLabDir } from '../../lab/ours.js'
import { watchDisks } from '../../lab/roles/disks.js'
import { changes, failures, play, readInventory, root, writeInventory } from '../../lab/roles/play.js'

let lab: Lab

/** Writes a single-server inventory. The stand-in uses ~/.rancher as its root directory and creates no network interfaces. */
const inventory = (): string => {
  const singleServer = readInventory(lab)
  singleServer.k3s_cluster.children.server.hosts = {
    'server-1': singleServer.k3s_cluster.children.server.hosts['server-1']!,
  }
  singleServer.k3s_cluster.children.agent.hosts = {}
  Object.assign(singleServer.k3s_cluster.vars, {
    k3s_rootless_args: '--disable=traefik',
    k3s_rootless_environment: {
      K3S_ROOTLESS_MTU: 1400,
      TSPLAY_STANDIN_ROOT: '/home/debian/.rancher',
      TSPLAY_STANDIN_NO_LINKS: 1,
    },
    server_config_yaml: 'write-kubeconfig: /home/debian/.kube/k3s.yaml\n',
  })
  return writeInventory(lab, 'rootless', singleServer)
}

/** Writes a playbook that runs parts of the role without its initial check, because the lab cannot delegate cgroups. */
const playbookWith = (...parts: object[]): string => {
  const probeTask = {
    script: `${root}roles/k3s_rootless/files/probe.sh debian`,
    changed_when: false,
    register: 'k3s_rootless_probe',
  }
  const path = join(lab.dir, 'rootless-playbook.yaml')
  const tasks = [probeTask, ...parts]
  writeFileSync(path, stringify([{ hosts: 'server', become: true, roles: ['k3s_cluster'], tasks }]))
  return path
}
const userPlaybook = () => playbookWith({ include_role: { name: 'k3s_rootless', tasks_from: 'user' } })
const servicePlaybook = () =>
  playbookWith(
    { include_role: { name: 'k3s_service', tasks_from: 'binary' } },
    { include_role: { name: 'k3s_rootless', tasks_from: 'service' } },
  )
const exec = async (command: string): Promise<string> => (await lab.exec('server-1', command)).stdout.trim()

// On an idle machine, the tests take about a tenth of this timeout.
vi.setConfig({ testTimeout: 300_000 })

beforeAll(async () => {
  lab = openLab(ourLabDir())
  await lab.fresh('server-1')
})
afterAll(() => lab.fresh('server-1'))

describe('rootless k3s', () => {
  it('fails without changes if cgroups cannot be delegated', async () => {
    await lab.exec('server-1', 'mkdir .kube && echo mine >.kube/k3s.yaml')
    const touched = await watchDisks(lab, ['server-1'])
    const refused = await play(inventory(), 'rootless')
    expect([refused.code, changes(refused)]).toEqual([2, { 'server-1': 0 }])
    expect(failures(refused)).toMatch(/server-1 uses cgroup v1.*nothing was changed/)
    expect(failures(refused)).toContain('tsplay did not write /home/debian/.kube/k3s.yaml')
    expect(await touched()).toEqual([])
    await lab.exec('server-1', 'rm -r .kube')
  })

  it('changes nothing in check mode', async () => {
    const touched = await watchDisks(lab, ['server-1'])
    for (const part of [userPlaybook(), servicePlaybook()])
      expect(failures(await play(inventory(), part, '--check', '--diff'))).toBe('')
    expect(await touched()).toEqual([])
  })

  it('does the setup that requires root, and reports controllers that systemd does not delegate', async () => {
    const applied = await play(inventory(), userPlaybook())
    expect(failures(applied)).toMatch(
      /systemd does not delegate cpu, cpuset, memory, pids to debian yet.*Reboot the host/,
    )
    expect(await exec('cat /etc/subuid /etc/subgid')).toMatch(/^debian:\d+:65536\ndebian:\d+:65536$/)
    expect(await exec('cat /etc/systemd/system/user@.service.d/delegate.conf')).toBe(
      '[Service]\nDelegate=cpu cpuset io memory pids',
    )
    expect(await exec('cat /etc/sysctl.d/90-k3s-rootless.conf')).toMatch(/^net.ipv4.ip_forward ?= ?1$/m)
    expect(
      await exec('command -v newuidmap; systemctl is-active user@1000.service; ls /var/lib/systemd/linger'),
    ).toBe('/usr/bin/newuidmap\nactive\ndebian')
    expect(changes(await play(inventory(), userPlaybook()))).toEqual({ 'server-1': 0 })
  })

  it('runs as a user service that starts at boot', async () => {
    const applied = await play(inventory(), servicePlaybook())
    expect(failures(applied)).toBe('')
    expect(await exec('KUBECONFIG=~/.kube/k3s.yaml k3s kubectl get nodes')).toMatch(/server-1 +Ready/)
    const ctl = 'XDG_RUNTIME_DIR=/run/user/$(id -u) systemctl --user'
    expect(await exec(`ps -o user= -p $(${ctl} show -P MainPID k3s-rootless)`)).toBe('debian')
    expect(await exec(`${ctl} is-enabled k3s-rootless`)).toBe('enabled')
    expect(await exec('stat -c %a ~/.config/k3s/config.yaml')).toBe('600')
    expect(changes(await play(inventory(), servicePlaybook()))).toEqual({ 'server-1': 0 })
  })

  it('uses the unit from the k3s documentation', async () => {
    const unit = await exec('cat ~/.config/systemd/user/k3s-rootless.service')
    expect(
      unit
        .split('\n')
        .filter((line) => /^[A-Z]/.test(line))
        .sort(),
    ).toEqual(
      [
        'Description=k3s (Rootless)',
        'StartLimitBurst=3',
        'StartLimitIntervalSec=60s',
        'Type=simple',
        'Environment=PATH=/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin',
        'Environment=K3S_CONFIG_FILE=%h/.config/k3s/config.yaml',
        'Environment="K3S_ROOTLESS_MTU=1400"',
        'Environment="TSPLAY_STANDIN_ROOT=/home/debian/.rancher"',
        'Environment="TSPLAY_STANDIN_NO_LINKS=1"',
        'ExecStart=/usr/local/bin/k3s server --rootless --snapshotter=fuse-overlayfs --disable=traefik',
        'ExecReload=/bin/kill -s HUP $MAINPID',
        'Delegate=yes',
        'KillMode=mixed',
        'TimeoutSec=0',
        'Restart=always',
        'RestartSec=2',
        'LimitNOFILE=infinity',
        'LimitNPROC=infinity',
        'LimitCORE=infinity',
        'TasksMax=infinity',
        'WantedBy=default.target',
      ].sort(),
    )
  })
})
