import { pure } from 'tsplay'
import type { Settings } from 'tsplay/roles/lib/cluster/types.js'
import type { Lists } from 'tsplay/roles/lib/kubernetes/api/kinds.js'

/** Returns an image that needs no download: the helper image of local-path-provisioner, or the k3s busybox on a node. */
export const k3sVerifyImage = pure(
  (input: { k3s_server_settings: Settings; k3s_verify_storage?: Lists; kube_verify_nodes?: Lists }) => {
    const helperPod = input.k3s_verify_storage?.configmaps?.[0]?.data?.['helperPod.yaml'] ?? ''
    const helper = /^\s*image:\s*["']?([^\s"']+)/m.exec(helperPod)?.[1]
    const present = (input.kube_verify_nodes?.nodes ?? [])
      .flatMap(({ status }) => status?.images ?? [])
      .flatMap(({ names = [] }) => names)
      .find((name) => name.includes('rancher/mirrored-library-busybox:'))
    const registry = input.k3s_server_settings['system-default-registry'] ?? 'docker.io'
    return helper ?? present ?? `${registry}/rancher/mirrored-library-busybox:1.37.0`
  },
)
