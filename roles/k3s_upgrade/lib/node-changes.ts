/** A node as the Kubernetes API has it, as far as it is compared and shown. */
export interface NodeObject {
  readonly metadata: { readonly name: string; readonly labels?: Readonly<Record<string, string>> }
  readonly spec?: { readonly taints?: readonly Taint[] }
  readonly status: {
    readonly conditions?: readonly { readonly type: string; readonly status: string }[]
    readonly nodeInfo: { readonly kubeletVersion: string }
  }
}

interface Taint {
  readonly key: string
  readonly value?: string
  readonly effect: string
}

/** Labels by name, null for one that has to go. */
export type Labels = Readonly<Record<string, string | null>>

export interface WantedNode {
  readonly labels: Labels
  /** As `key=value:effect`; undefined: they are not changed. */
  readonly taints?: readonly string[] | undefined
}

/** This label marks a node that an upgrade has cordoned. */
const cordonedBy = 'tsplay.dev/cordoned'

/** Taints that Kubernetes itself sets to report node conditions. */
const isWanted = ({ key }: Taint): boolean => !/^node(\.cloudprovider)?\.kubernetes\.io\//.test(key)

const asText = ({ key, value, effect }: Taint): string => `${key}${value ? `=${value}` : ''}:${effect}`

/** How a node differs from the inventory; also one that an interrupted upgrade has left cordoned. */
export function nodeChanges(
  node: NodeObject,
  wanted: WantedNode,
): { labels: Labels; schedulable: boolean; differs: boolean } {
  const { labels = {} } = node.metadata
  const isLeft = labels[cordonedBy] === 'upgrade'
  const changed = {
    ...Object.fromEntries(
      Object.entries(wanted.labels).filter(([key, value]) => (labels[key] ?? null) !== value),
    ),
    ...(isLeft ? { [cordonedBy]: null } : {}),
  }
  const taints = (node.spec?.taints ?? []).filter(isWanted).map(asText)
  const otherTaints = wanted.taints !== undefined && [...wanted.taints].sort().join() !== taints.sort().join()
  return {
    labels: changed,
    schedulable: isLeft,
    differs: otherTaints || Object.keys(changed).length > 0,
  }
}

/** A node in a line: its name, whether it is Ready, its roles and its release. */
export function nodeLine({ metadata: { name, labels = {} }, status }: NodeObject): string {
  const isReady = status.conditions?.some((each) => each.type === 'Ready' && each.status === 'True')
  const roles = Object.keys(labels).flatMap((key) => /^node-role\.kubernetes\.io\/(.*)/.exec(key)?.[1] ?? [])
  return [
    name,
    isReady ? 'Ready' : 'NotReady',
    roles.join(',') || 'agent',
    status.nodeInfo.kubeletVersion,
  ].join('  ')
}
