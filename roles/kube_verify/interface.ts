import type { Lists } from 'tsplay/roles/lib/kubernetes/api/kinds.js'

export interface Results {
  kube_verify_nodes: Lists
}
