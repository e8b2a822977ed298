import { pure } from 'tsplay'
import type { TaskResult, Text } from 'tsplay/roles/k3s_cluster/lib/types.js'

/** The sandbox image of containerd and CRI-O; empty: it is not changed. The images of a release lack their default. */
export const k3sPauseImage = pure(
  (input: { cgroup_containerd_file?: TaskResult; k3s_pause_image?: Text; airgap_dir?: Text }): string => {
    const configured = /^\s*sandbox(?:_image)?\s*=\s*["']([^"']+)/m.exec(
      input.cgroup_containerd_file?.text ?? '',
    )?.[1]
    const isDefault = configured === undefined || /^(registry\.k8s\.io|k8s\.gcr\.io)\//.test(configured)
    return (
      input.k3s_pause_image ?? (input.airgap_dir && isDefault ? 'docker.io/rancher/mirrored-pause:3.6' : '')
    )
  },
)
