import type { PhaseName } from '../state/phase-names.js'
import type { Change, Setting } from '../state/request.js'
import type { Batch, Turn } from './turns.js'

export interface Step {
  readonly action: Change['action']
  readonly nodes: readonly string[]
  readonly note: string | null
  /** Set if only the run can decide whether the step is needed. The note has the condition. */
  readonly conditional?: true
}

/** A step for an object or a chart. `apply` creates it, `forget` only removes it from the record, and `await` repeats a wait. */
export interface PlannedObject {
  readonly action: 'apply' | 'change' | 'delete' | 'forget' | 'await'
  readonly name: string
  readonly note?: string | undefined
  /** The keys that change, with secrets masked. */
  readonly keys?: readonly Setting[] | undefined
  /** Set if the step deletes data. */
  readonly loses?: boolean | undefined
  /** Set if the cluster exists, but its API has not answered. The object may be there already. */
  readonly unread?: boolean | undefined
  /** Its manifest, or the chart whose CRD it is. The plan sums up the objects of a large source. */
  readonly source?: string | undefined
  /** The images that change, such as `queue 2.1 → 2.2`. */
  readonly images?: readonly string[] | undefined
  /** For a chart: its name, and the version that the plan has resolved. */
  readonly chart?: string | undefined
  readonly version?: string | undefined
}

/** The parts of a plan that concern no step of a node. */
export interface Extras {
  readonly objects?: readonly PlannedObject[]
  /** A digest of the manifests. It is comparable only within one command. */
  readonly inputs?: string
  readonly warnings?: readonly string[]
  /** The warnings of a loss or an outage. */
  readonly risks?: readonly string[]
}

/** A plan, as `--check` prints it. */
export interface Summary {
  readonly settings: readonly (Setting & { readonly nodes: readonly string[] })[]
  readonly steps: readonly Step[]
  readonly objects?: Extras['objects']
  readonly inputs?: string
  readonly warnings: readonly string[]
  /** The agents that the run leaves out, because they do not answer. */
  readonly skipped?: readonly string[]
  /** Hosts that failed or were unreachable, so that their steps may be missing. */
  readonly failed: readonly string[]
}

/** One entry of the variable `kube_plan_steps` of a host: a step outside the plan. */
export interface Recorded extends Step {
  readonly settings: readonly Setting[]
  /** The timestamp that orders entries across hosts. */
  readonly time: number
  /** Identifies the batch. Entries with the same action and batch are merged into one step. */
  readonly batch: string
  /** The phase of the plan that it belongs to. */
  readonly phase?: PhaseName
}

/** Merges entries with equal keys, in the order of their first occurrence. */
function merge<T extends { readonly nodes: readonly string[] }>(
  all: readonly T[],
  keyOf: (entry: T) => unknown[],
): T[] {
  const groups = Map.groupBy(all, (entry) => JSON.stringify(keyOf(entry)))
  return [...groups.values()].map((same) => ({
    ...same[0]!,
    nodes: [...new Set(same.flatMap(({ nodes }) => nodes))],
  }))
}

function entryOf({ host, node, action, change }: Turn): Omit<Recorded, 'time' | 'batch'> {
  const { note, condition, exempt, settings = [] } = change
  const notes = [note, condition, exempt && `all at once: ${exempt}`].filter(Boolean)
  return {
    action,
    nodes: [action === 'leave' ? node : host],
    note: notes.join('; ') || null,
    settings,
    ...(condition !== undefined && { conditional: true }),
  }
}

/** Lists the turns of the batches as entries. The drains of a batch come first. */
export const entriesOf = (batches: readonly Batch[], time: number): Recorded[] =>
  batches.flatMap(({ phase, shown, turns: own }, at) => {
    const turns = shown ?? own
    const drains = turns
      .filter(({ drain }) => drain)
      .map((turn) => ({ action: 'drain' as const, nodes: entryOf(turn).nodes, note: null, settings: [] }))
    return [...drains, ...turns.map(entryOf)].map((entry) => ({
      ...entry,
      phase,
      time,
      batch: `${time} ${at}`,
    }))
  })

/** Merges the entries of each batch into steps. */
export const stepsOf = (entries: readonly Recorded[]): Recorded[] =>
  merge(
    entries
      .toSorted((a, b) => a.time - b.time)
      .filter(({ action, nodes }) => action !== 'none' && nodes.length > 0),
    ({ batch, action, note }) => [batch, action, note],
  )

/** Merges the entries of a batch into steps, and equal settings of several nodes. */
export function summaryOf(entries: readonly Recorded[]): Pick<Summary, 'settings' | 'steps'> {
  const inOrder = entries.toSorted((a, b) => a.time - b.time)
  const settings = inOrder.flatMap(({ nodes, settings }) =>
    settings.map((setting) => ({ ...setting, nodes })),
  )
  return {
    settings: merge(settings, ({ name, before, after }) => [name, before, after, before === undefined]),
    steps: stepsOf(entries).map(({ action, nodes, note, conditional }) => ({
      action,
      nodes,
      note,
      ...(conditional && { conditional }),
    })),
  }
}
