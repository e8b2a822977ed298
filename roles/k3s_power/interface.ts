import type { Text } from 'tsplay/roles/lib/cluster/types.js'

export interface Params {
  /** The node must be Ready after this time. Default: the last start of k3s. */
  k3s_ready_since?: number
  /** The release that the node must report. Default: any. */
  k3s_ready_release?: Text
  /** The server to ask. Default: one that has answered the survey. */
  k3s_answering_api_host?: Text
}
