import { ModuleFailure } from 'tsplay'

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

interface RawNode {
  readonly metadata?: {
    readonly name?: string
    readonly labels?: Record<string, string>
    readonly annotations?: Record<string, string>
  }
  readonly spec?: {
    readonly unschedulable?: boolean
    readonly taints?: readonly { readonly key: string; readonly value?: string; readonly effect: string }[]
  }
  readonly status?: {
    readonly conditions?: readonly { readonly type: string; readonly status: string }[]
    readonly nodeInfo?: { readonly kubeletVersion?: string }
    readonly addresses?: readonly { readonly address: string }[]
  }
}

/** Parses the output of `kubectl get node NAME -o json`. @throws ModuleFailure if the output is not a node */
export function readNode(json: string): NodeInfo {
  const raw = parseNode(json)
  const conditions = Object.fromEntries(
    (raw.status?.conditions ?? []).map(({ type, status }) => [type, status]),
  )
  const voter = conditions.EtcdIsVoter
  return {
    name: raw.metadata?.name ?? '',
    ready: conditions.Ready === 'True',
    version: raw.status?.nodeInfo?.kubeletVersion ?? '',
    conditions,
    unschedulable: raw.spec?.unschedulable === true,
    labels: raw.metadata?.labels ?? {},
    annotations: raw.metadata?.annotations ?? {},
    taints: (raw.spec?.taints ?? []).map(
      ({ key, value, effect }) => `${key}${value ? `=${value}` : ''}:${effect}`,
    ),
    voter: voter === undefined ? null : voter === 'True',
    addresses: (raw.status?.addresses ?? []).map(({ address }) => address),
  }
}

function parseNode(json: string): RawNode {
  try {
    const value: unknown = JSON.parse(json)
    if (typeof value === 'object' && value !== null && 'metadata' in value) return value as RawNode
  } catch {
    // Fall through to the error below, which quotes the output.
  }
  throw new ModuleFailure(`kubectl printed no node: ${json.slice(0, 200)}`)
}
