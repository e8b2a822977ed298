import type { TaskResult, Text } from 'tsplay/roles/kube_cluster/lib/types.js'

export interface Params {
  k3s_release_asked?: Text
  k3s_images?: readonly string[]
}

export interface Results {
  /** Set once the files of the release are on the host. */
  k3s_at_hand: boolean
  k3s_archive_manifest: TaskResult
}
