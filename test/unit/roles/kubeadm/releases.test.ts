import { describe, expect, it } from 'vitest'
import { kubeadmHostCheck } from '../../../../roles/kubeadm_cluster/functions/check.js'
import { kubeadmCalicoManifest } from '../../../../roles/kubeadm_node/functions/calico.js'
import { crashesOnSets, proxyConflicts } from '../../../../roles/lib/host/firewall/proxy-conflict.js'
import { obsoleteSettings } from '../../../../roles/lib/kubeadm/obsolete.js'

describe('settings that a release no longer accepts', () => {
  const etcd = (local: Record<string, unknown>) => ({ etcd: { local } })
  const experimental = { 'experimental-compact-hash-check-enabled': true }

  it.each([
    ['v1.34.3', 'v1.35.0', {}, { 'pod-infra-container-image': 'pause' }, 'remove pod-infra-container-image.'],
    [
      'v1.36.1',
      'v1.37.1',
      {},
      { containerd: '/run/c.sock', 'housekeeping-interval': '5s' },
      'remove containerd.',
    ],
    [
      'v1.36.1',
      'v1.37.1',
      { controllerManager: { extraArgs: [{ name: 'concurrent-service-syncs', value: '2' }] } },
      {},
      'remove concurrent-service-syncs.',
    ],
    [
      'v1.36.1',
      'v1.37.1',
      etcd({ extraArgs: experimental }),
      {},
      'remove experimental-compact-hash-check-enabled.',
    ],
    ['v1.35.2', 'v1.36.0', etcd({ imageTag: '3.5.26-0' }), {}, 'cannot start etcd 3.5.26-0'],
  ])('are accepted by %s and refused by %s: %j %j', (last, first, cluster, kubeletArgs, message) => {
    expect(obsoleteSettings(last, cluster, kubeletArgs)).toEqual([])
    expect(obsoleteSettings(first, cluster, kubeletArgs)).toEqual([expect.stringContaining(message)])
  })

  it('do not include experimental flags while etcd stays at 3.6', () => {
    expect(obsoleteSettings('v1.37.1', etcd({ imageTag: '3.6.11-0', extraArgs: experimental }), {})).toEqual(
      [],
    )
  })
})

describe('a host with cgroup v1', () => {
  const problemsOf = (release: string, ignored: string[], state = {}, version = 1) =>
    kubeadmHostCheck({
      facts: {
        cgroup: { version },
        init: 'systemd',
        memory: { swap_mb: 0 },
        kubeadm: { state, missing: [] },
      },
      kube_ports: { etcd: false },
      kubeadm_release: release,
      kubeadm_ignore_preflight_errors: ignored,
      kubeadm_kubelet_config: {},
      kubeadm_download_environment: {},
      kubeadm_registries: {},
      kube_endpoint_server: null,
      kubeadm_servers: [],
    } as never).problems

  it('is refused from v1.35 on, because the preflight of kubeadm would fail', () => {
    const refusal = [expect.stringMatching(/^cgroup: .*SystemVerification/)]
    expect(problemsOf('v1.35.0', [])).toEqual(refusal)
    expect(problemsOf('v1.35.0', [], { release: 'v1.34.3' })).toEqual(refusal)
    expect(problemsOf('v1.34.3', [])).toEqual([])
    expect(problemsOf('v1.35.0', [], {}, 2)).toEqual([])
  })

  it('is accepted if that check is ignored, or if the node already runs the release', () => {
    expect(problemsOf('v1.35.0', ['SystemVerification'])).toEqual([])
    expect(problemsOf('v1.35.0', ['all'])).toEqual([])
    expect(problemsOf('v1.35.0', [], { release: 'v1.35.0' })).toEqual([])
  })
})

it.each([
  ['v1.32.13', 'nftables', '1.1.3', 'v1.33.11'],
  ['v1.34.6', 'nftables', '1.1.5', 'v1.34.7'],
  ['v1.35.3', 'nftables', '1.1.3', 'v1.35.4'],
  ['v1.34.6', 'nftables', '1.0.6', undefined],
  ['v1.34.6', 'iptables', '1.1.3', undefined],
  ['v1.34.7', 'nftables', '1.1.3', undefined],
  ['v1.36.0', 'nftables', '1.1.3', undefined],
])(
  'kube-proxy %s in the mode %s, beside the sets of nft %s, needs the patch %s',
  (release, mode, nft, patch) => {
    const problems = crashesOnSets({ release, mode })
      ? proxyConflicts(release, `nftables v${nft} (Name)`)
      : []
    expect(problems.map(({ remedies }) => /v[\d.]+/.exec(remedies![0]!.text)![0])).toEqual(
      patch ? [patch] : [],
    )
  },
)

it.each([
  ['', 'v3.31.7'],
  ['quay.io/calico/node:v3.31.2', 'v3.31.2'],
  ['quay.io/calico/node:v3.31.7', 'v3.31.7'],
])("a cluster with the Calico '%s' gets %s", (image, version) => {
  expect(kubeadmCalicoManifest(image).url).toContain(`/${version}/`)
})
