import { type Problem, type Reason, refusal, withCode } from 'tsplay/kit'
import type { KubeObject } from '../../kubernetes/manifest.js'
import { detachedCharts, lateDetachRisks, revertRisks } from '../handover/detached.js'
import { mismatchProblems } from '../handover/recorded.js'
import type { Request } from '../input/request.js'
import { isChart } from '../kinds.js'
import { exposureProblems } from '../secrets/recognized.js'
import type { Write } from '../state/dry-run.js'
import type { AddonRecord, Entry } from '../state/record.js'
import { checkCharts } from './chart-checks.js'
import { type ChartCrds, planCrds } from './chart-crds.js'
import { type ChartStep, isSuccessor, protectedObjects, runsHelm } from './charts.js'
import { assumedRuns, rerunProblems } from './expiring-jobs.js'
import { ciphertextWarnings } from './former-ciphertext.js'
import { fieldProblems, inputProblems, inputWarnings } from './inputs.js'
import { uninstallWarnings } from './leaving-charts.js'
import { someOf } from './names.js'
import { unenforcedProblems } from './network-policies.js'
import { type Entries, entriesOf } from './ownership.js'
import { policyWarnings } from './policy-warnings.js'
import type { Deletion, Removals } from './removal/decide.js'
import { discardAdvice } from './removal/verdict.js'
import { planRemovals } from './removals.js'
import { autoscalerWarnings, type Hold, holdsOf, scalingLosses } from './replicas.js'
import type { Situation } from './situation.js'
import { planWaits, type Waits, waitFailures } from './waits.js'
import { planWrites } from './writes.js'

/** A situation, with the changes that dry runs have predicted. */
export interface Forecast extends Situation {
  readonly objects: readonly KubeObject[]
  readonly writes: readonly Write[]
  readonly steps: readonly ChartStep[]
  readonly crds?: readonly ChartCrds[]
  /** The images of the DaemonSets, if a new NetworkPolicy depends on them. */
  readonly daemonImages?: readonly string[]
}

/** The steps of a run, in their order. */
export interface Plan {
  readonly entries: Entries
  /** HelmCharts that are deleted without an uninstall, so that k3s never runs Helm for them again. */
  readonly detached: readonly KubeObject[]
  /** Charts that are uninstalled before their successors are installed. */
  readonly replaced: readonly Deletion[]
  readonly bases: readonly Write[]
  /** The updates of the `crds/` of charts. */
  readonly crds: readonly ChartCrds[]
  readonly early: readonly Write[]
  /** Objects that the upgrades of the charts must not delete. */
  readonly protects: readonly KubeObject[]
  readonly holds: readonly Hold[]
  readonly charts: readonly ChartStep[]
  /** The files of extra_manifests that this run has changed. k3s applies them. */
  readonly awaited: Request['contents']
  readonly late: readonly Write[]
  readonly deleted: readonly Deletion[]
  readonly forgotten: Removals['forgotten']
  readonly files: readonly string[]
  readonly waits: Waits
  readonly changesRecord: boolean
  /** Warnings about the steps, and those that still hold after them. */
  readonly warnings: readonly Reason[]
  readonly lasting: readonly Reason[]
  /** What the run leaves undone, so that it can change the nodes. It fails for these at its end. */
  readonly failures: readonly Problem[]
  readonly risks: readonly string[]
  readonly refusals: readonly Problem[]
}

/** A new UID alone is no reason to write the record: the object counts as foreign either way. */
function recordKey({ entries, files, initialized = [] }: AddonRecord, { cluster }: Situation): string {
  const keyOf = ({ object, source, file, origin, ran, hasCrds, isEncrypted, isInitial }: Entry): string =>
    [cluster.idOf(object), source, file, origin, ran, hasCrds, isEncrypted, isInitial].join(' ')
  return [...new Set([...entries.map(keyOf), ...files, ...initialized])].sort().join('\n')
}

const asInvalid = (step: ChartStep): ChartStep => ({
  ...step,
  preview: { obstacle: { ...step.preview!.obstacle!, kind: 'invalid' } },
})

function postponedWarnings(
  postponed: readonly KubeObject[],
  blocking: ChartStep | undefined,
  { cluster }: Situation,
): string[] {
  const names = (isHanging: boolean): string =>
    someOf(
      postponed
        .filter(({ metadata }) => Boolean(metadata.deletionTimestamp) === isHanging)
        .map(cluster.labelOf),
    )
  return [
    names(true) && `the deletion of ${names(true)} has not finished: check its finalizers`,
    names(false) &&
      `no longer requested, but kept until ${cluster.labelOf(blocking!.chart)} is installed: ${names(false)}`,
  ].filter(Boolean)
}

/** Plans all changes of objects and charts, for both distributions. */
export function planOf(forecast: Forecast): Plan {
  const { request, record, cluster, writes, steps } = forecast
  const entries = entriesOf(forecast)
  const awaited = request.contents.filter(({ checksum }) => checksum !== undefined)
  const updatesCrds = planCrds(forecast, forecast.crds ?? []).updates.some(
    (update) => update.writes.length > 0,
  )
  const { bases, early, late, refusals } = planWrites(
    forecast,
    writes,
    steps,
    awaited.length > 0 || updatesCrds,
  )
  const checked = checkCharts(forecast, steps, {
    writesObjects: bases.length + early.length + awaited.length > 0 || updatesCrds,
    hasLateWrites: late.length > 0,
    hasDropped: entries.dropped.length > 0,
  })
  const {
    charts,
    blocking: [blocking],
  } = checked
  const isTried = cluster.isAmong(charts.map(({ chart }) => chart))
  const isSkipped = cluster.isAmong(steps.flatMap(({ chart }) => (isTried(chart) ? [] : chart)))
  const crds = planCrds(
    forecast,
    (forecast.crds ?? []).filter(({ chart }) => !isSkipped(chart)),
  )
  const removals = planRemovals(forecast, entries, charts)
  const replaced = removals.deleted.filter(
    ({ live }) => isChart(live) && charts.some((step) => isSuccessor(step, live, cluster)),
  )
  // A chart is not uninstalled for a successor that cannot be downloaded.
  const stranded = checked.blocking.filter(
    (step) => isTried(step.chart) && replaced.some(({ live }) => isSuccessor(step, live, cluster)),
  )
  if (stranded.length > 0)
    return planOf({
      ...forecast,
      steps: steps.map((step) => (stranded.includes(step) ? asInvalid(step) : step)),
    })
  const others = removals.deleted.filter((deletion) => !replaced.includes(deletion))
  // A chart that is not installed yet may have the object.
  const deleted = others.filter(
    ({ live, isExplicit, operator }) =>
      (operator || !live.metadata.deletionTimestamp) && (isExplicit || !blocking),
  )
  const postponed = others.filter((deletion) => !deleted.includes(deletion)).map(({ live }) => live)
  const isPostponed = cluster.isAmong(postponed)
  const hasCrds = cluster.isAmong(crds.updates.map(({ chart }) => chart))
  const staying = [
    ...entries.requested.map((entry): Entry => (hasCrds(entry.object) ? { ...entry, hasCrds: true } : entry)),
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
    ...checked.warnings,
    ...postponedWarnings(postponed, blocking, forecast),
  ]
  const detached = detachedCharts(forecast, entries, removals)
  const upgraded = charts.filter(runsHelm).map(({ chart }) => chart)
  const waits = planWaits(forecast, entries)
  const lasting = [
    ...checked.lasting,
    ...crds.lasting,
    ...assumedRuns(forecast),
    ...ciphertextWarnings(forecast, entries),
    ...uninstallWarnings(forecast),
    ...policyWarnings(
      forecast,
      staying.map(({ object }) => object),
      forecast.objects,
    ),
    ...autoscalerWarnings(forecast),
  ]
  return {
    ...{ entries, replaced, bases, early, charts, awaited, late, deleted, waits, detached },
    protects: protectedObjects(forecast, entries, upgraded),
    holds: holdsOf(forecast, upgraded),
    forgotten: removals.forgotten,
    files: blocking ? [] : removals.files,
    changesRecord:
      record.needsMigration ||
      recordKey(record, forecast) !==
        recordKey(
          {
            entries: staying,
            files: [...request.files, ...record.files],
            initialized: request.handOver?.keys,
          },
          forecast,
        ),
    warnings,
    lasting,
    failures: [...waitFailures(forecast, waits), ...checked.failures, ...crds.failures],
    crds: crds.updates,
    risks: [
      ...(deleted.length > 0 ? removals.risks : []),
      ...lateDetachRisks(forecast, detached),
      ...revertRisks(forecast),
    ],
    refusals: [
      ...inputProblems(forecast, entries),
      ...fieldProblems(forecast),
      ...exposureProblems(request, cluster),
      ...unenforcedProblems(request, cluster, forecast.daemonImages ?? []),
      ...refusals,
      ...checked.refusals,
      ...crds.refusals,
      ...rerunProblems(forecast),
      ...removals.refusals,
      ...mismatchProblems(forecast, removals.deleted),
      ...(losses.length > 0
        ? [
            withCode(
              'data-loss',
              refusal(`scaling down would delete ${losses.join(', ')}`, `To accept that, ${discardAdvice()}`),
            ),
          ]
        : []),
    ],
  }
}
