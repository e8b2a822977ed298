import { pure } from 'tsplay'
import type { Settings, TaskResult } from 'tsplay/roles/lib/cluster/types.js'

/** Returns an image that needs no download: the helper image of local-path-provisioner, or the k3s busybox on a node. */
export const k3sVerifyImage = pure(
  (input: {
    k3s_server_settings: Settings
    k3s_verify_storage?: TaskResult
    kube_verify_nodes?: TaskResult
  }) => {
    const helper = /^\s*image:\s*["']?([^\s"']+)/m.exec(input.k3s_verify_storage?.stdout ?? '')?.[1]
    const present = /"([^"]*rancher\/mirrored-library-busybox:[^"]+)"/.exec(
      input.kube_verify_nodes?.stdout ?? '',
    )?.[1]
    const registry = input.k3s_server_settings['system-default-registry'] ?? 'docker.io'
    return helper ?? present ?? `${registry}/rancher/mirrored-library-busybox:1.37.0`
  },
)
