import { addressesOf, taintText } from './api/fields.js'
import type { Node } from './api/kinds.js'

/** A summary of a Node object. */
export interface NodeInfo {
  readonly name: string
  readonly ready: boolean
  /** The kubelet version. */
  readonly version: string
  /** The status of each condition, keyed by type, such as `Ready: 'True'`. */
  readonly conditions: Readonly<Record<string, string>>
  readonly unschedulable: boolean
  readonly labels: Readonly<Record<string, string>>
  readonly annotations: Readonly<Record<string, string>>
  /** Taints in kubectl's format, `key=value:Effect`. */
  readonly taints: readonly string[]
  /** Whether the node is a voting etcd member; null if it is not an etcd member. */
  readonly voter: boolean | null
  readonly addresses: readonly string[]
}

export function nodeInfoOf(node: Node): NodeInfo {
  const conditions = Object.fromEntries(
    (node.status?.conditions ?? []).map(({ type, status }) => [type, status]),
  )
  const voter = conditions.EtcdIsVoter
  return {
    name: node.metadata.name,
    ready: conditions.Ready === 'True',
    version: node.status?.nodeInfo?.kubeletVersion ?? '',
    conditions,
    unschedulable: node.spec?.unschedulable === true,
    labels: node.metadata.labels ?? {},
    annotations: node.metadata.annotations ?? {},
    taints: (node.spec?.taints ?? []).map(taintText),
    voter: voter === undefined ? null : voter === 'True',
    addresses: addressesOf(node),
  }
}
