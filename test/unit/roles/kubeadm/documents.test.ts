import { expect, it } from 'vitest'
import { parse } from 'yaml'
import { kubeadmRestorePod } from '../../../../roles/kubeadm_backup/functions/restore.js'
import {
  kubeadmBridgeFiles,
  kubeadmDefaultManifest,
  kubeadmNetworkObjects,
} from '../../../../roles/kubeadm_node/functions/network.js'
import {
  argumentList,
  initDocuments,
  joinDocument,
  kubeletFiles,
} from '../../../../roles/lib/kubeadm/documents.js'
import { temporaryFolder } from '../../../support/playbook.js'
import { settings } from './given.js'

it('each server advertises its configured address, not that of its default route', () => {
  const node = settings('s2', { addresses: '10.9.0.2,fd00::2' })
  const localAPIEndpoint = { advertiseAddress: '10.9.0.2', bindPort: 6443 }
  expect(initDocuments(node)[0]).toMatchObject({ localAPIEndpoint })
  expect(joinDocument(node)).toMatchObject({ controlPlane: { localAPIEndpoint } })
  expect(joinDocument(settings('a1'))).not.toHaveProperty('controlPlane')
})

it("a longer kubeadm_timeout also stretches kubeadm's requests, discovery and TLS bootstrap", () => {
  expect(joinDocument(settings('a1')).timeouts).not.toHaveProperty('discovery')
  expect(joinDocument(settings('a1', { timeout: 900 })).timeouts).toMatchObject({
    kubeletHealthCheck: '900s',
    kubernetesAPICall: '180s',
    tlsBootstrap: '900s',
    discovery: '900s',
  })
})

it('converts arguments from a mapping or a list to a list of string values', () => {
  const expected = [
    { name: 'v', value: '2' },
    { name: 'key', value: 'a' },
    { name: 'key', value: 'b' },
  ]
  expect(argumentList({ v: 2, key: ['a', 'b'] })).toEqual(expected)
  expect(argumentList(expected)).toEqual(expected)
})

it('escapes kubelet flags so that systemd does not expand them', () => {
  const [unit] = kubeletFiles(
    settings('a1', { kubeletArgs: { 'eviction-hard': 'nodefs.available<5% $HOME' } }),
  )
  expect(unit!.content).toContain('"--eviction-hard=nodefs.available<5%% $$HOME"')
})

it.each([
  ['3.5.21-0', 'etcdctl'],
  ['3.6.5-0', 'etcdutl'],
])('a restore with etcd %s uses %s and bumps the revision', (tag, program) => {
  const images = { stdout_lines: [`localhost:5000/etcd:${tag}`] }
  const pod = parse(
    kubeadmRestorePod({
      kubeadm_settings: settings('s1'),
      kubeadm_restore_members: 's1=x',
      kubeadm_images: images,
    }),
  )
  expect(pod.spec.containers[0].command).toEqual(
    expect.arrayContaining([program, '--mark-compacted', '--bump-revision=1000000000']),
  )
})

it('configures flannel with the pod subnet and the node address', () => {
  const text = `---
kind: ConfigMap
data: { net-conf.json: '{"Network":"10.244.0.0/16","Backend":{"Type":"vxlan"}}' }
---
kind: DaemonSet
spec: { template: { spec: { containers: [{ name: kube-flannel, args: [--ip-masq] }] } } }
`
  const [map, daemonSet] = kubeadmNetworkObjects(text, '10.1.0.0/16')
  expect(JSON.parse(map!.data!['net-conf.json']!)).toEqual({
    Network: '10.1.0.0/16',
    Backend: { Type: 'vxlan' },
  })
  expect(daemonSet!.spec!.template!.spec.containers[0]!.args).toEqual(['--ip-masq', '--iface=$(NODE_IP)'])
  expect(() => kubeadmNetworkObjects('kind: ConfigMap', '10.1.0.0/16')).toThrow(/no container/)
})

it.each([
  ['CrossSubnet', 'Always', 'Always'],
  ['CrossSubnet', '', 'CrossSubnet'],
  ['Never', 'Always', 'Never'],
])('Calico VXLAN mode: %s in the manifest and %j in the request result in %s', (given, wanted, value) => {
  const text = `spec: { template: { spec: { containers: [{ name: calico-node, env: [{ name: CALICO_IPV4POOL_VXLAN, value: ${given} }] }] } } }`
  const [daemonSet] = kubeadmNetworkObjects(text, '10.1.0.0/16', wanted)
  expect(daemonSet!.spec!.template!.spec.containers[0]!.env![0]!.value).toBe(value)
})

it.each([
  ['{"cniVersion":"0.4.0","supportedVersions":["0.3.1","0.4.0"]}', '0.4.0'],
  ['{"cniVersion":"1.0.0","supportedVersions":["0.4.0","1.0.0"]}', '1.0.0'],
])('the bridge config picks a supported CNI version if the plugin reports %s', (answer, version) => {
  const files = kubeadmBridgeFiles(
    [{ kind: 'Node', metadata: { name: 'a' }, spec: { podCIDR: '10.1.0.0/24' } }],
    'a',
    '10.1.0.0/16',
    answer,
  )
  expect(JSON.parse(files[1]!.content).cniVersion).toBe(version)
})

it('uses the manifest in airgap_dir if it exists', () => {
  const dir = temporaryFolder({ 'files/kube-flannel.yml': '' })
  const url = 'https://example.com/v1/kube-flannel.yml'
  expect(kubeadmDefaultManifest(url, 'files', dir)).toBe(`${dir}/files/kube-flannel.yml`)
  expect(kubeadmDefaultManifest(url, '.', dir)).toBe(url)
})
