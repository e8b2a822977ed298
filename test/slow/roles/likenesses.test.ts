import { writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { afterAll, beforeEach, expect, it, vi } from 'vitest'
import { parse, stringify } from 'yaml'
import { k3sHosts } from '../../lab/k3s/hosts.js'
import { openLab } from '../../lab/lab.js'
import { ourLabDir } from '../../lab/ours.js'
import { watchDisks } from '../../lab/roles/disks.js'
import {
  changedTasks,
  failures,
  play,
  playWatched,
  readInventory,
  writeInventory,
} from '../../lab/roles/play.js'
import { install, osRelease, rocky } from '../../lab/traits/likenesses.js'

const host = 'server-1'
const lab = () => openLab(ourLabDir())

async function sh(script: string): Promise<string> {
  const { code, text } = await k3sHosts(lab()).sh(host, `set -e\n${script}`)
  expect(code, text).toBe(0)
  return text.trim()
}

function inventory(vars: object = {}): string {
  const { k3s_cluster: cluster } = readInventory(lab())
  cluster.children.server.hosts = { [host]: cluster.children.server.hosts[host]! }
  cluster.children.agent.hosts = {}
  const kubeadm = { distribution: 'kubeadm', kubeadm_version: 'v1.34.3', kubeadm_pod_network: 'bridge' }
  Object.assign(cluster.vars, { ...kubeadm, airgap_dir: null, api_endpoint: undefined, ...vars })
  return writeInventory(lab(), 'likeness', { k3s_cluster: cluster })
}

function playbookOf(...roles: string[]): string {
  const path = join(lab().dir, 'likeness-playbook.yaml')
  writeFileSync(path, stringify([{ hosts: host, become: true, gather_facts: true, roles }]))
  return path
}

vi.setConfig({ testTimeout: 400_000 })
beforeEach(() => lab().fresh(host))
afterAll(() => lab().fresh(host))

it.each(['9.6', '10.0'] as const)(
  'Rocky %s: preflight fails on missing packages and prints the settings that fix it',
  async (version) => {
    await sh(rocky(version))
    const touched = await watchDisks(lab(), [host])
    const failureText = failures(await play(inventory(), 'cluster'))
    expect(failureText.includes('containernetworking-plugins: set kubeadm_install: packages')).toBe(
      version === '10.0',
    )
    // Ignore /var and /root, where dnf updates its cache and its database.
    expect((await touched()).filter((path) => !/ \/(var|root)\b/.test(path))).toEqual([])
    const remedy = /set (containerd_packages: \S+) and (container_runtime_repository: \{.*?\})/.exec(
      failureText,
    )!
    const settings = {
      ...parse(remedy.slice(1).join('\n')),
      kubeadm_install: version === '10.0' ? 'packages' : 'binaries',
    }
    expect(failures(await play(inventory(settings), 'preflight'))).toBe('')
  },
)

it.each([
  ['rpm-ostree install', 'touch /run/ostree-booted'],
  ['transactional-update pkg install', 'ln -s /bin/false /usr/sbin/transactional-update'],
])('an immutable system: node_prep advises `%s`, and accepts the result', async (command, marker) => {
  await lab().install(host, 'curl', 'iptables')
  await sh(`${rocky('9.6')}\n${marker}\nmount --rbind /usr /usr; mount -o remount,bind,ro /usr`)
  const playbook = playbookOf('node_prep')
  expect(failures(await play(inventory(), playbook))).toContain(
    `reboot it: ${command} containernetworking-plugins`,
  )
  await sh('rpm -i --force-debian /srv/rpm/RPMS/*/*.rpm')
  expect(failures(await play(inventory(), playbook))).toBe('')
})

it('Ubuntu: the run waits for cloud-init and the dpkg lock, and creates /etc/containerd', async () => {
  await sh(`${osRelease('ubuntu', 'debian', '22.04')}
echo 'path-exclude=/etc/containerd*' >/etc/dpkg/dpkg.cfg.d/likeness
mkdir /run/cloud-init && touch /run/cloud-init/status.json`)
  const playbook = playbookOf('node_prep', 'container_runtime', 'cgroup_driver')
  const firstBoot = `systemd-run --quiet perl -MFcntl -e 'open F, ">/var/lib/dpkg/lock-frontend"; $l = pack("ssx28", F_WRLCK, 0);
    fcntl(F, F_SETLK, $l) or die; open R, ">/run/cloud-init/result.json"; sleep 15'`
  let booted: Promise<string> | undefined
  const played = await playWatched(inventory(), playbook, [], {
    onEvent(event) {
      if (event.type === 'task_started' && event.task.name === 'Wait for cloud-init') booted ??= sh(firstBoot)
    },
  })
  expect([failures(played), await booted]).toEqual(['', ''])
  expect(await sh('containerd config dump')).toContain('SystemdCgroup = true')
})

it('converts the unversioned containerd configuration that Docker ships', async () => {
  await sh(`${install('containerd')}
printf '#root = "/var/lib/containerd"\\ndisabled_plugins = ["cri"]\\n' >/etc/containerd/config.toml
systemctl restart containerd`)
  const playbook = playbookOf('container_runtime', 'cgroup_driver')
  expect(failures(await play(inventory(), playbook))).toBe('')
  expect(await sh('containerd config dump')).toMatch(/disabled_plugins = \[\]/)
  expect(changedTasks(await play(inventory(), playbook))).toEqual([])
})
