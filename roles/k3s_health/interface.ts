import type { NodeObject, Text } from 'tsplay/roles/kube_cluster/lib/types.js'

export interface Inputs {
  /** Copies of earlier playbooks set it. */
  k3s_health_skipped: boolean
}

export interface Variables {
  k3s_answering_api_host: Text
  k3s_known_node: NodeObject | null
  k3s_speaker: string
}
