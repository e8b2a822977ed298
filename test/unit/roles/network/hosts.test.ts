import { describe, expect, it } from 'vitest'
import { k3sPauseImage } from '../../../../roles/k3s_cluster/functions/images.js'
import { k3sRunsTraefik } from '../../../../roles/k3s_cluster/functions/network.js'
import { podZoneOf } from '../../../../roles/lib/host/firewall/firewalld.js'
import { dropInPath, nftablesDropIn } from '../../../../roles/lib/host/firewall/service.js'
import { cniFindings } from '../../../../roles/lib/kubeadm/cni.js'
import { kubeNodeMac } from '../../../../roles/preflight/functions/identity.js'

describe('the zone of the pods', () => {
  const networks = ['10.42.0.0/16', '10.43.0.0/16']
  const zone = (name: string, sources: string) =>
    `${name} (active)\n  target: default\n  ingress-priority: 0\n  sources: ${sources}\n\n`

  it('is loaded once with firewalld 2', () => {
    expect(podZoneOf(networks, zone('public', ''))).toEqual({ sources: networks, reloads: true })
    expect(podZoneOf(networks, zone('tsplay-pods', networks.join(' ')))).toEqual({
      sources: networks,
      reloads: false,
    })
  })

  it("leaves a network in the user's zone", () => {
    expect(podZoneOf(networks, zone('trusted', 'ipset:a 10.42.0.0/16')).sources).toEqual(['10.43.0.0/16'])
  })

  it('is not needed with firewalld 1', () => {
    expect(podZoneOf(networks, 'public\n  target: default\n  sources: \n')).toEqual({
      sources: [],
      reloads: false,
    })
  })
})

it('the drop-in of nftables wraps the effective commands, and not its own', () => {
  const unit =
    '# /lib/nftables.service\nExecReload=old\nExecStop=stop\n\n# /etc/a.conf\nExecReload=\nExecReload=new \\\n-f\n'
  const text = nftablesDropIn(unit, (action) => action)
  expect(text.split('\n').slice(2, -1)).toEqual([
    'ExecStartPost=-restore',
    ...['ExecReload=', 'ExecReload=-save', 'ExecReload=new  -f', 'ExecReload=-restore'],
    ...['ExecStop=', 'ExecStop=-save', 'ExecStop=stop'],
  ])
  expect(nftablesDropIn(`${unit}\n# ${dropInPath}\n${text}`, (action) => action)).toBe(text)
})

it.each([
  [
    ['05-old.conflist'],
    'flannel',
    false,
    { problem: expect.stringContaining('/etc/cni/net.d/05-old.conflist') },
  ],
  [['05-old.conflist', '10-tsplay.conflist'], 'bridge', true, { warning: expect.stringContaining('05-old') }],
  [['10-flannel.conflist'], 'bridge', false, { problem: expect.stringContaining('10-flannel') }],
  [['87-podman.conflist'], 'calico', false, { warning: expect.stringContaining('87-podman') }],
  [['00-multus.conf', '10-flannel.conflist', '87-podman.conflist'], 'flannel', true, {}],
  [['05-cilium.conflist'], 'none', false, {}],
])('CNI files %j with %s, joined: %s', (files, network, isJoined, findings) => {
  expect(cniFindings(files, network, isJoined)).toEqual(findings)
})

it.each([
  [[], {}, true],
  [['servicelb'], {}, false],
  [[], { disable: 'metrics-server,traefik' }, false],
  [['local-storage'], { disable: ['metrics-server'] }, true],
])('Traefik takes host ports with %j and %j: %s', (disabled, settings, runs) => {
  expect(k3sRunsTraefik(disabled, settings)).toBe(runs)
})

it("the pause image has the tag in the release's archive", () => {
  const manifest =
    '[{"RepoTags":["rancher/klipper-lb:v0.4.13"]},{"RepoTags":["rancher/mirrored-pause:3.10.2"]}]'
  expect([k3sPauseImage(manifest), k3sPauseImage('')]).toEqual(
    ['3.10.2', '3.6'].map((tag) => `docker.io/rancher/mirrored-pause:${tag}`),
  )
})

it("preflight compares the MAC address of the node's card", () => {
  const card = (name: string, mac: string, address: string) => ({ name, mac, ipv4: [address], ipv6: [] })
  const interfaces = [
    card('nat', '08:00:27:00:00:01', '10.0.2.15'),
    card('lan', '08:00:27:00:00:02', '10.1.0.1'),
    card('wg0', '', '10.2.0.1'),
  ]
  const macOf = (...addresses: (string | null)[]) =>
    kubeNodeMac({ interfaces, default_ipv4: { interface: 'nat' } }, addresses)
  expect([macOf(null, '10.1.0.1'), macOf('a-name'), macOf('10.2.0.1')]).toEqual([
    interfaces[1]!.mac,
    interfaces[0]!.mac,
    null,
  ])
})
