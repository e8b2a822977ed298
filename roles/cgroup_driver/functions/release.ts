import { pure } from 'tsplay'
import type { TaskResult, Text } from 'tsplay/roles/lib/cluster/types.js'
import { pauseImageOf } from 'tsplay/roles/lib/host/cgroup-driver/containerd-config.js'

const withoutTag = (image: string): string => image.replace(/:[^/]*$/, '')

/** Returns the sandbox image for containerd or CRI-O, or an empty string to keep the configured image. */
export const kubePauseImage = pure(
  (input: {
    cgroup_containerd_file?: TaskResult
    cluster_pause_image?: Text
    kube_runtime: { pause_image: string; pause_follows_release?: boolean }
  }): string => {
    const configured = pauseImageOf(input.cgroup_containerd_file?.text ?? '')
    const wanted = input.kube_runtime.pause_image
    const isReplaced =
      configured === undefined ||
      /^(registry\.k8s\.io|k8s\.gcr\.io)\//.test(configured) ||
      (input.kube_runtime.pause_follows_release === true && withoutTag(configured) === withoutTag(wanted))
    return input.cluster_pause_image ?? (isReplaced ? wanted : '')
  },
)
