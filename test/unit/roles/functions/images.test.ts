import { expect, it } from 'vitest'
import { kubePauseImage } from '../../../../roles/cgroup_driver/functions/release.js'
import { k3sVerifyImage } from '../../../../roles/k3s_cluster/functions/test-image.js'
import { vars } from './given.js'

const kube_runtime = { pause_image: 'docker.io/rancher/mirrored-pause:3.6' }

it.each([
  [{ kube_runtime: { pause_image: '' } }, '', ''],
  [{ kube_runtime }, '', 'docker.io/rancher/mirrored-pause:3.6'],
  [{ kube_runtime }, 'sandbox_image = "registry.k8s.io/pause:3.8"', 'docker.io/rancher/mirrored-pause:3.6'],
  [{ kube_runtime }, "  sandbox = 'example.com/pause:1'", ''],
  [
    { kube_runtime: { pause_image: 'lab:5/pause:2', pause_follows_release: true } },
    'sandbox = "lab:5/pause:1"',
    'lab:5/pause:2',
  ],
  [{ kube_runtime, cluster_pause_image: 'own' }, '', 'own'],
])('chooses the pause image for %j and the configuration %j', (given, text, image) => {
  expect(kubePauseImage(vars({ ...given, cgroup_containerd_file: { text } }))).toBe(image)
})

it('uses the busybox image already on the nodes for verification', () => {
  const image = 'docker.io/rancher/mirrored-library-busybox:1.36.1'
  const nodes = [{ status: { images: [{ names: ['other:1', image] }] } }]
  expect(k3sVerifyImage(vars({ k3s_server_settings: {}, kube_verify_nodes: { nodes } }))).toBe(image)
})
