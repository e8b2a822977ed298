import type { KubeObject } from 'tsplay/roles/kube_modules/lib/manifest.js'
import type { Request } from '../input/request.js'
import { isChart } from '../kinds.js'
import type { Write } from '../state/dry-run.js'
import { logAdvice } from '../state/jobs.js'
import type { AddonRecord, Entry } from '../state/record.js'
import { type ChartStep, isSuccessor, protectedObjects } from './charts.js'
import { inputProblems, inputWarnings } from './inputs.js'
import { type Entries, entriesOf, type Situation } from './ownership.js'
import { policyWarnings } from './policy.js'
import { type Deletion, planRemovals, type Removals } from './removals.js'
import { autoscalerWarnings, scalingLosses } from './replicas.js'
import { planWrites } from './writes.js'

/** A situation, with the changes that dry runs have predicted. */
export interface Forecast extends Situation {
  readonly objects: readonly KubeObject[]
  readonly writes: readonly Write[]
  readonly steps: readonly ChartStep[]
}

/** The steps of a run, in their order. */
export interface Plan {
  readonly entries: Entries
  /** Charts that are uninstalled before their successors are installed. */
  readonly replaced: readonly Deletion[]
  readonly bases: readonly Write[]
  readonly early: readonly Write[]
  /** Objects that the upgrades of the charts must not delete. */
  readonly protects: readonly KubeObject[]
  readonly charts: readonly ChartStep[]
  /** The files of extra_manifests that this run has changed. k3s applies them. */
  readonly awaited: Request['contents']
  readonly late: readonly Write[]
  readonly deleted: readonly Deletion[]
  readonly forgotten: Removals['forgotten']
  readonly files: readonly string[]
  readonly changesRecord: boolean
  /** Warnings about the steps, and those that still hold after them. */
  readonly warnings: readonly string[]
  readonly lasting: readonly string[]
  readonly refusals: readonly string[]
}

export const upgrades = ({ state }: ChartStep): boolean => state === 'changed' || state === 'failed'

function unfinishedText({ chart, state, host }: ChartStep, { cluster }: Situation): string {
  const release = cluster.releaseOf(chart)
  if (state === 'pending') return `${cluster.labelOf(chart)} is not installed yet: ${logAdvice(chart)}`
  return `${cluster.labelOf(chart)} has failed: ${host || release?.status === 'failed' ? release?.description : logAdvice(chart)}`
}

/** A new UID alone is no reason to write the record: the object counts as foreign either way. */
function recordKey({ entries, files }: AddonRecord, { cluster }: Situation): string {
  const keyOf = ({ object, source, file }: Entry): string => [cluster.idOf(object), source, file].join(' ')
  return [...new Set([...entries.map(keyOf), ...files])].sort().join('\n')
}

/** Plans all changes of objects and charts, for both distributions. */
export function planOf(forecast: Forecast): Plan {
  const { request, record, cluster, writes, steps } = forecast
  const entries = entriesOf(forecast)
  const removals = planRemovals(forecast, entries)
  const isRecorded = cluster.indexOf(record.entries.map(({ object }) => object))
  const awaited = request.contents.filter(({ checksum }) => checksum !== undefined)
  const { bases, early, late, refusals } = planWrites(forecast, writes, steps, awaited.length > 0)
  // An earlier failure must not stop an operation on nodes.
  const charts = steps.filter(({ state }) =>
    state === 'failed' ? !request.changes_nodes : state !== 'pending' || late.length > 0,
  )
  const skipped = steps.filter((step) => !charts.includes(step))
  const blocking = skipped.find(({ chart }) => isRecorded(chart))
  const replaced = removals.deleted.filter(
    ({ live }) => isChart(live) && charts.some((step) => isSuccessor(step, live, cluster)),
  )
  const others = removals.deleted.filter((deletion) => !replaced.includes(deletion))
  // A chart that is not installed yet may have the object.
  const deleted = others.filter(
    ({ live, isExplicit }) => !live.metadata.deletionTimestamp && (isExplicit || !blocking),
  )
  const postponed = others.filter((deletion) => !deleted.includes(deletion)).map(({ live }) => live)
  const isPostponed = cluster.indexOf(postponed)
  const staying = [
    ...entries.requested,
    ...removals.kept,
    ...entries.dropped.filter(({ object }) => isPostponed(object)),
  ]
  const losses = request.discard_data ? [] : writes.flatMap((write) => scalingLosses(write, cluster))
  const warnings = [
    ...inputWarnings(forecast, entries, removals, writes.length + charts.length + deleted.length > 0),
    ...replaced.map(
      ({ live }) =>
        `${cluster.labelOf(live)} is uninstalled first, so its objects are missing until its successor is installed`,
    ),
    ...removals.warnings,
    ...charts.filter(({ state }) => state === 'failed').map((step) => unfinishedText(step, forecast)),
    ...postponed.map((live) =>
      live.metadata.deletionTimestamp
        ? `the deletion of ${cluster.labelOf(live)} has not finished: check its finalizers`
        : `${cluster.labelOf(live)} is no longer requested, and is kept until ${cluster.labelOf(blocking!.chart)} is installed`,
    ),
  ]
  const lasting = [
    ...skipped.map((step) => unfinishedText(step, forecast)),
    ...policyWarnings(
      forecast,
      staying.map(({ object }) => object),
      forecast.objects,
    ),
    ...autoscalerWarnings(forecast),
  ]
  return {
    ...{ entries, replaced, bases, early, charts, awaited, late, deleted },
    protects: protectedObjects(
      forecast,
      entries,
      charts.filter(upgrades).map(({ chart }) => chart),
    ),
    forgotten: removals.forgotten,
    files: blocking ? [] : removals.files,
    changesRecord:
      record.needsMigration ||
      recordKey(record, forecast) !==
        recordKey({ entries: staying, files: [...request.files, ...record.files] }, forecast),
    warnings,
    lasting: [...new Set(lasting)],
    refusals: [
      ...inputProblems(forecast, entries),
      ...refusals,
      ...removals.refusals,
      ...(losses.length > 0
        ? [
            `scaling down would delete ${losses.join(', ')}. To accept that, run tsplay apply -e discard_data=true`,
          ]
        : []),
    ],
  }
}
