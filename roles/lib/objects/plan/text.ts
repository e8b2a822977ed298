import type { KubeObject } from '../../kubernetes/manifest.js'
import type { PlannedObject } from '../../plan/summary.js'
import type { Setting } from '../../state/request.js'
import { inlineOrigin, originOf } from '../input/origin.js'
import { isApplied, objectsOf, type Request } from '../input/request.js'
import { chartSpec, configOf, isBase, isChart, isData, isHelmChart, releaseOf } from '../kinds.js'
import { hasSecretValues, secretsOfChart, withInlineValues } from '../secrets/chart-secrets.js'
import { type Hide, hidingOf } from '../secrets/hiding.js'
import { Cluster } from '../state/cluster.js'
import type { Write } from '../state/dry-run.js'
import { cascadeOf } from './cascade.js'
import { type ChartStep, upgrades } from './charts.js'
import { changedImages, changedKeys, writtenKeys } from './keys.js'
import { finalizerLoss, isFinalizedResource, overwriteLoss, upgradeLosses, wantedVersion } from './losses.js'
import { someOf } from './names.js'
import type { Plan } from './plan.js'
import type { Deletion } from './removal/decide.js'
import { scalingLosses } from './replicas.js'
import type { Situation } from './situation.js'

const line = (
  action: PlannedObject['action'],
  name: string,
  ...notes: (string | false | undefined)[]
): PlannedObject => {
  const note = notes.filter(Boolean).join('; ')
  return { action, name, ...(note && { note }) }
}

const withLosses = (planned: PlannedObject, losses: readonly string[]): PlannedObject =>
  losses.length === 0
    ? planned
    : { ...planned, ...line(planned.action, planned.name, planned.note, ...losses), loses: true }

/** A chart has the name of its release with both distributions. */
function chartName(chart: KubeObject): Pick<PlannedObject, 'chart'> {
  const { namespace, name } = releaseOf(chart).metadata
  return isChart(chart) ? { chart: `${namespace}/${name}` } : {}
}

function placeOf({ chart, host }: ChartStep): string {
  const { repo, chart: name = '', chartContent } = chartSpec(chart)
  if (chartContent || host?.args.content) return 'your machine'
  const place = (host ? (host.args.chart_repo_url ?? host.args.chart_ref) : repo) || name
  return /^https?:/.test(place)
    ? `${place.split(':')[0]}://${originOf(place).replace(/\/$/, '')}`
    : place.replace(/\/\/[^/]*@/, '//')
}

function chartNote(step: ChartStep, cluster: Cluster): string | undefined {
  const { chart, state, preview } = step
  if (state === 'failed') return 'Helm tries again'
  if (state === 'policy') return 'new failure policy; Helm runs once, with the installed version'
  const before = cluster.releaseOf(chart)?.chart.version
  const after = wantedVersion(step)
  if (preview && !cluster.get(chart)) return `${after ? `${after} ` : ''}from ${placeOf(step)}`
  return before && after && before !== after ? `${before} → ${after}` : after
}

/** Returns the keys that a step changes in its HelmChart or HelmChartConfig, and in the Secret with their values. */
function keysOf(
  object: KubeObject,
  { writes }: ChartStep,
  cluster: Cluster,
  hide: Hide | undefined,
): Setting[] {
  const unchanged = { live: cluster.get(object), predicted: cluster.get(object) }
  const { live, predicted } = writes.find((write) => write.object.kind === object.kind) ?? unchanged
  const findWritten = cluster.indexOf(writes.map((write) => write.object))
  return writtenKeys(
    {
      live: live && withInlineValues(live, cluster.get),
      predicted:
        predicted && withInlineValues(predicted, (secret) => findWritten(secret) ?? cluster.get(secret)),
    },
    hide,
  )
}

function chartKeys(step: ChartStep, cluster: Cluster, hide: Hide | undefined): Setting[] {
  const { chart, host } = step
  if (!host) return keysOf(chart, step, cluster, hide)
  return host.values ? changedKeys({ values: host.values.before }, { values: host.values.after }, hide) : []
}

/** Tells that the values of an object go from plain text into a Secret. */
const moveNote = (object: KubeObject, { writes }: ChartStep): string | false =>
  writes.some(
    ({ object: written, live }) =>
      written.kind === object.kind &&
      hasSecretValues(written) &&
      chartSpec(live).valuesContent &&
      !hasSecretValues(live!),
  ) && 'its values move into a Secret'

function chartLine(step: ChartStep, cluster: Cluster, hide?: Hide): PlannedObject {
  const { chart, preview } = step
  const keys = chartKeys(step, cluster, hide)
  return {
    ...line(
      cluster.get(chart) ? 'change' : 'apply',
      cluster.labelOf(chart),
      chartNote(step, cluster),
      moveNote(chart, step),
    ),
    ...chartName(chart),
    keys: keys.filter(({ name }) => name !== 'spec.version' || !cluster.releaseOf(chart)),
    version: preview?.version,
  }
}

const lossNote = (losses: readonly string[]): string | false =>
  losses.length > 0 && `deletes ${losses.join(', ')}`

/** Each object in the inventory is its own source. */
const sourceOf = (origin: string | undefined): string | undefined =>
  origin === inlineOrigin ? undefined : origin

/** @param taken the other objects that go with it */
function deletionLine(
  deletion: Deletion,
  taken: readonly KubeObject[],
  plan: Plan,
  cluster: Cluster,
): PlannedObject {
  const { live, losses, isExplicit, origin, operator, needsSuccessor, leaves = [] } = deletion
  const mayTake = ({ preview }: ChartStep): boolean =>
    !preview?.objects || cluster.indexOf(preview.objects)(live) !== undefined
  const mayMove =
    !isExplicit && !operator && !isChart(live) && !isBase(live) && plan.charts.filter(upgrades).some(mayTake)
  const isFinalized = isFinalizedResource(live, cluster)
  const finalized = finalizerLoss(taken, cluster)
  return {
    ...line(
      'delete',
      cluster.labelOf(live),
      needsSuccessor && 'only if a new chart replaces its operator',
      lossNote(losses) || (mayMove && !needsSuccessor && 'unless a chart takes it over'),
      isFinalized && 'its finalizer may delete workloads or outside data',
      finalized,
      leaves.length > 0 && `Helm leaves its CRDs: ${someOf(leaves)}`,
    ),
    ...chartName(live),
    source: sourceOf(origin),
    loses:
      isData(live) ||
      losses.length > 0 ||
      isFinalized ||
      finalized !== undefined ||
      operator !== undefined ||
      plan.replaced.includes(deletion),
  }
}

const detachNote = 'its HelmChart is deleted without an uninstall'

/** Returns the lines of the plan, in the order of the run. */
export function plannedObjects(plan: Plan, situation: Situation): PlannedObject[] {
  const { request, cluster } = situation
  const isDetached = cluster.isAmong(plan.detached)
  const isForgotten = cluster.isAmong(plan.forgotten.map(({ object }) => object))
  const hideOf = hidingOf(situation)
  const isChartSecret = cluster.isAmong(request.chartSecrets)
  const origins = new Map(plan.entries.requested.map(({ object, origin }) => [cluster.idOf(object), origin]))
  const written = (write: Write, note?: string): PlannedObject => {
    const loss = lossNote(scalingLosses(write, cluster))
    const overwrite = overwriteLoss(write)
    const keys = writtenKeys(write, hideOf(write.object))
    return {
      ...line(write.live ? 'change' : 'apply', cluster.labelOf(write.object), note ?? loss, overwrite),
      ...{ keys, images: changedImages(keys), source: sourceOf(origins.get(cluster.idOf(write.object))) },
      loses: loss !== false || overwrite !== undefined,
    }
  }
  const installed = (step: ChartStep): PlannedObject[] => {
    const config = request.objects.find(cluster.isAmong([configOf(step.chart)])) ?? configOf(step.chart)
    const ofConfig = hasSecretValues(config) ? [config, ...secretsOfChart(config)] : []
    const rest = step.writes.filter(({ object }) => !cluster.isAmong(ofConfig)(object))
    const others = rest.filter(({ object }) => !isHelmChart(object) && !isChartSecret(object))
    const hasOwnLine = step.host || step.state === 'failed' || others.length < rest.length
    const configLine = (): PlannedObject => ({
      ...line(
        cluster.get(config) ? 'change' : 'apply',
        cluster.labelOf(config),
        chartNote(step, cluster),
        moveNote(config, step),
      ),
      keys: keysOf(config, step, cluster, hideOf(config)),
      source: sourceOf(origins.get(cluster.idOf(config))),
    })
    return [
      ...(rest.length < step.writes.length ? [configLine()] : []),
      ...others.map((write) => written(write, chartNote(step, cluster))),
      ...(hasOwnLine ? [chartLine(step, cluster, hideOf(step.chart))] : []),
    ].map((planned) => withLosses(planned, upgradeLosses(step, cluster, plan.protects)))
  }
  const cascade = plan.replaced.length + plan.deleted.length > 0 ? cascadeOf(cluster) : () => []
  const removed = (deletion: Deletion): PlannedObject =>
    deletionLine(deletion, cascade(deletion.live).slice(1), plan, cluster)
  return [
    ...plan.replaced.map(removed),
    ...plan.bases.map((write) => written(write)),
    ...plan.crds.flatMap(({ chart, writes }) =>
      writes.map((write) => ({ ...written(write), source: `CRDs of the chart ${chart.metadata.name}` })),
    ),
    ...plan.early.map((write) => written(write)),
    ...plan.charts.flatMap(installed),
    ...plan.awaited.map(({ name, former, edited = [] }) => ({
      ...line(former.length > 0 ? 'change' : 'apply', `manifest ${name}`),
      keys: edited.map((label) => ({ name: label })),
    })),
    ...plan.late.map((write) => written(write)),
    ...plan.deleted.map(removed),
    ...plan.files.map((name) => line('delete', `manifest ${name}`)),
    ...plan.waits.due.map(({ object, deletedUid }) => ({
      ...line(
        'await',
        cluster.labelOf(object),
        deletedUid ? 'its deletion has not finished' : 'an earlier run has not seen it succeed',
      ),
      ...chartName(cluster.get(object)!),
    })),
    ...plan.detached
      .filter((chart) => !isForgotten(chart))
      .map((chart) => ({ ...line('forget', cluster.labelOf(chart), detachNote), ...chartName(chart) })),
    ...plan.forgotten.map(({ object, reason, origin }) => ({
      ...line('forget', cluster.labelOf(object), `it stays: ${reason}`, isDetached(object) && detachNote),
      ...chartName(cluster.get(object) ?? object),
      source: sourceOf(origin),
    })),
  ]
}

/** Returns the lines of a plan without the API. The scope of most kinds is then unknown. */
export function requestedObjects({ sources }: Request, steps: readonly ChartStep[]): PlannedObject[] {
  const cluster = new Cluster()
  const lines = sources.filter(isApplied).flatMap((source) =>
    objectsOf(source)
      .filter((object) => !isHelmChart(object))
      .map((object) => ({
        ...line('apply', isBase(object) ? `${object.kind} ${object.metadata.name}` : cluster.labelOf(object)),
        source: sourceOf(source.origin),
      })),
  )
  return [...lines, ...steps.map((step) => chartLine(step, cluster))]
}
