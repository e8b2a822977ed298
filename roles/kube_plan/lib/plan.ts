/** `none` records only settings. `unknown` is a placeholder for a decision that check mode may be unable to make. */
export const actions = [
  'create',
  'join',
  'adopt',
  'drain',
  'restart',
  'start',
  'reboot',
  'configure',
  'leave',
  'wipe',
  'unknown',
  'none',
] as const

/** A changed setting with its old and new value. Both are omitted for a file whose content is hidden. */
export interface Setting {
  readonly name: string
  readonly before?: string | null | undefined
  readonly after?: string | null | undefined
}

/** One entry of the variable `kube_plan_steps` of a host. */
export interface Recorded {
  readonly action: (typeof actions)[number]
  readonly nodes: readonly string[]
  readonly note: string | null
  readonly settings: readonly Setting[]
  /** The timestamp that orders entries across hosts. */
  readonly time: number
  /** Identifies the batch. Entries with the same action and batch are merged into one step. */
  readonly batch: string
}

export interface Plan {
  readonly settings: readonly (Setting & { readonly nodes: readonly string[] })[]
  readonly steps: readonly Pick<Recorded, 'action' | 'nodes' | 'note'>[]
  /** Hosts that failed or were unreachable, so that their steps may be missing. */
  readonly failed: readonly string[]
}

/** Merges entries with equal keys, in the order of their first occurrence. */
function merge<T extends { readonly nodes: readonly string[] }>(
  all: readonly T[],
  keyOf: (entry: T) => unknown[],
): T[] {
  const merged = new Map<string, { first: T; nodes: Set<string> }>()
  for (const entry of all) {
    const key = JSON.stringify(keyOf(entry))
    if (!merged.has(key)) merged.set(key, { first: entry, nodes: new Set() })
    for (const node of entry.nodes) merged.get(key)!.nodes.add(node)
  }
  return [...merged.values()].map(({ first, nodes }) => ({ ...first, nodes: [...nodes] }))
}

export function planOf(recorded: readonly Recorded[], failed: readonly string[]): Plan {
  const inOrder = recorded.toSorted((a, b) => a.time - b.time)
  const settings = inOrder.flatMap(({ nodes, settings }) =>
    settings.map((setting) => ({ ...setting, nodes })),
  )
  const steps = inOrder.filter(({ action, nodes }) => action !== 'none' && nodes.length > 0)
  return {
    settings: merge(settings, ({ name, before, after }) => [name, before, after, before === undefined]),
    steps: merge(steps, ({ batch, action, note }) => [batch, action, note]).map(
      ({ action, nodes, note }) => ({ action, nodes, note }),
    ),
    failed,
  }
}
