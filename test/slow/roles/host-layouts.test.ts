import { createHash } from 'node:crypto'
import { once } from 'node:events'
import { createServer } from 'node:http'
import type { AddressInfo } from 'node:net'
import { afterAll, beforeAll, expect, it, onTestFinished } from 'vitest'
import { k3sHosts } from '../../lab/k3s/hosts.js'
import { host, lab, runRole, sh, tryPlay, tryRole, version } from '../../lab/roles/one-host.js'
import { failures } from '../../lab/roles/play.js'
import { temporaryFolder } from '../../support/playbook.js'

const binary = `#!/bin/sh\necho k3s version ${version}\n`

beforeAll(() => lab.fresh(host))
afterAll(() => lab.fresh(host))

it('enabling IPv6 forwarding preserves router advertisements, and reset restores the settings', async () => {
  const printIpv6Settings =
    'cd /proc/sys/net/ipv6/conf; cat up.7/accept_ra managed/accept_ra all/forwarding | xargs'
  await sh(`sysctl -qw net.ipv6.conf.all.forwarding=0; ip link add up.7 type veth peer name managed
    sysctl -qw net.ipv6.conf.up/7.accept_ra=1 net.ipv6.conf.managed.accept_ra=0`)
  const vars = { server_config_yaml: { 'cluster-cidr': '10.42.0.0/16,fd00:42::/56' } }
  await runRole('node_prep', vars)
  expect(await sh(printIpv6Settings)).toBe('2 0 1')
  expect(await sh('cat /etc/sysctl.d/90-tsplay-k3s.conf')).toMatch(
    /up\/7\.accept_ra = 2\n[\s\S]*all\.forwarding/,
  )
  expect(await runRole('node_prep', vars)).toBe(0)
  await runRole('k3s_reset')
  expect(await sh(printIpv6Settings)).toBe('1 0 0')
})

it('preflight rejects a read-only k3s_bin_dir and an IPv4-only node in a dual-stack cluster', async () => {
  await sh('mkdir /srv/usr; mount -t tmpfs -o ro none /srv/usr')
  const refused = await tryRole('preflight', {
    k3s_bin_dir: '/srv/usr/bin',
    server_config_yaml: {
      'cluster-cidr': '10.42.0.0/16,fd00:42::/56',
      'node-ip': k3sHosts(lab).address(host),
    },
  })
  expect(failures(refused)).toMatch(
    /add an IPv6 address.*service-cidr has IPv4.*\/srv\/usr\/bin is read-only/,
  )
})

it('airgap_dir uploads the custom images that match the architecture of the host', async () => {
  const folder = temporaryFolder({
    [`${version}/k3s`]: binary,
    [`${version}/app.tar`]: '',
    [`${version}/app-s390x.tar`]: '',
    'shared.tar.zst': '',
    'etcd-v3.5.21-linux-amd64.tar.gz': '',
  })
  await runRole('k3s_service/binary', { airgap_dir: folder, k3s_bin_dir: '/opt/airgap' })
  expect(await sh('ls /var/lib/rancher/k3s/agent/images')).toBe('app.tar\nshared.tar.zst')
})

it.each(['controller', 'host'])(
  'the %s retries an interrupted download from a mirror URL containing {tag}',
  async (downloader) => {
    let transfers = 0
    const mirror = createServer(({ url = '' }, response) => {
      if (!url.startsWith('/v1.34.2-k3s1/')) response.writeHead(404).end()
      else if (url.endsWith('.txt')) response.end(createHash('sha256').update(binary).digest('hex'))
      else if (transfers++ > 0) response.end(binary)
      else response.writeHead(200, { 'content-length': 999 }).write('#', () => response.destroy())
    })
    const address = k3sHosts(lab).address(host).replace(/\d+$/, '1')
    await once(mirror.listen(0, address), 'listening')
    onTestFinished(() => void mirror.close())
    if (downloader === 'host') await lab.install(host, 'curl')
    await runRole('k3s_service/binary', {
      airgap_dir: null,
      k3s_bin_dir: `/opt/${downloader}`,
      k3s_mirror: `http://${address}:${(mirror.address() as AddressInfo).port}/{tag}`,
      extra_install_envs: { no_proxy: address },
    })
    expect([await sh(`/opt/${downloader}/k3s`), transfers]).toEqual([`k3s version ${version}`, 2])
  },
)

it('firewall_enable starts nftables and adds allow rules to its existing tables in one run', async () => {
  await lab.install(host, 'nftables')
  await sh(
    `printf '%s\\n' 'flush ruleset' 'table inet filter {' 'chain forward { type filter hook forward priority 0; policy drop; }' '}' >/etc/nftables.conf`,
  )
  const vars = { firewall_enable: true, firewall_kind: 'nftables' }
  await runRole('firewall', vars)
  expect(await sh('nft list chain inet filter forward')).toContain('jump tsplay-k3s-forward')
  expect(await runRole('firewall', vars)).toBe(0)
})

it('Docker’s packages are kept when containerd is the runtime', async () => {
  await sh(`cd "$(mktemp -d)"; mkdir -p io/DEBIAN ce/DEBIAN
    about='Version: 1\\nArchitecture: all\\nMaintainer: test\\nDescription: empty\\n'
    printf "Package: containerd.io\\n$about"'Provides: containerd\\nConflicts: containerd\\n' >io/DEBIAN/control
    printf "Package: docker-ce\\n$about"'Depends: containerd.io\\n' >ce/DEBIAN/control
    dpkg-deb -b io; dpkg-deb -b ce; dpkg -i io.deb ce.deb`)
  const vars = { container_runtime: 'containerd' }
  // Without its binary, the package is not recognized as a runtime.
  expect(failures(await tryRole('container_runtime', vars))).toMatch(/remove/i)
  await sh(`ln -s /bin/true /usr/bin/containerd
    printf '[Service]\\nExecStart=/bin/sleep infinity\\n[Install]\\nWantedBy=multi-user.target\\n' >/etc/systemd/system/containerd.service`)
  await runRole('container_runtime', vars)
  expect(await sh('dpkg -l containerd.io docker-ce | grep -c ^ii')).toBe('2')
  await sh(
    'systemctl disable --now containerd; rm /usr/bin/containerd /etc/systemd/system/containerd.service; dpkg -P docker-ce containerd.io',
  )
})

it('node_prep_swap_off disables an fstab entry even if swap is already off', async () => {
  await sh("echo '/dev/sdz none swap sw 0 0' >>/etc/fstab")
  await runRole('node_prep', { node_prep_swap_off: true })
  expect(await sh('grep sdz /etc/fstab')).toBe('# /dev/sdz none swap sw 0 0')
})

it('an external containerd uses the pause image of the air-gap archive', async () => {
  // Mimic Ubuntu's package, which has no /etc/containerd.
  await sh("echo 'path-exclude=/etc/containerd*' >/etc/dpkg/dpkg.cfg.d/no-settings")
  for (const role of ['container_runtime', 'cgroup_driver'])
    await runRole(role, { container_runtime: 'containerd' })
  expect(await sh('containerd config dump')).toMatch(
    /sandbox(_image)? = .docker\.io\/rancher\/mirrored-pause:/,
  )
})

it.each([0, 1])(
  'reports an empty cgroup driver if the kubelet does not respond after %i retries',
  async (retries) => {
    const tasks = [
      { include_role: { name: 'cgroup_driver', tasks_from: 'effective' } },
      { assert: { that: "cgroup_effective.kubelet === ''" } },
    ]
    expect(failures(await tryPlay({ tasks }, { cgroup_kubelet_retries: retries }))).toBe('')
  },
)
