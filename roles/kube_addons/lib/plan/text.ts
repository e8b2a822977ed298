import type { KubeObject } from 'tsplay/roles/kube_modules/lib/manifest.js'
import type { PlannedObject } from 'tsplay/roles/kube_plan/lib/summary.js'
import { inlineOrigin, originOf } from '../input/origin.js'
import { objectsOf, type Request } from '../input/request.js'
import { chartSpec, hasFinalizers, isBase, isChart, isData, isHelmChart, releaseOf } from '../kinds.js'
import { Cluster } from '../state/cluster.js'
import type { Write } from '../state/dry-run.js'
import { type ChartStep, upgrades } from './charts.js'
import { changedImages, changedKeys, writtenKeys } from './keys.js'
import { someOf } from './names.js'
import type { Plan } from './plan.js'
import type { Deletion } from './removal/decide.js'
import { scalingLosses } from './replicas.js'

const line = (
  action: PlannedObject['action'],
  name: string,
  ...notes: (string | false | undefined)[]
): PlannedObject => {
  const note = notes.filter(Boolean).join('; ')
  return { action, name, ...(note && { note }) }
}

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
  const { chart, state, host, preview } = step
  if (state === 'failed') return 'Helm tries again'
  if (state === 'policy') return 'new failure policy; Helm runs once, with the installed version'
  const before = cluster.releaseOf(chart)?.chart.version
  const after = preview?.version ?? host?.args.chart_version ?? chartSpec(chart).version
  if (preview && !cluster.get(chart)) return `${after ? `${after} ` : ''}from ${placeOf(step)}`
  return before && after && before !== after ? `${before} → ${after}` : after
}

function chartLine(step: ChartStep, cluster: Cluster): PlannedObject {
  const { chart, host, preview, writes } = step
  const own = writes.find(({ object }) => isHelmChart(object))
  const keys = host?.values
    ? changedKeys({ values: host.values.before }, { values: host.values.after })
    : own
      ? writtenKeys(own)
      : []
  return {
    ...line(cluster.get(chart) ? 'change' : 'apply', cluster.labelOf(chart), chartNote(step, cluster)),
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

function deletionLine(deletion: Deletion, plan: Plan, cluster: Cluster): PlannedObject {
  const { live, losses, isExplicit, origin, operator, needsSuccessor, leaves = [] } = deletion
  const mayTake = ({ preview }: ChartStep): boolean =>
    !preview?.objects || cluster.indexOf(preview.objects)(live) !== undefined
  const mayMove =
    !isExplicit && !operator && !isChart(live) && !isBase(live) && plan.charts.filter(upgrades).some(mayTake)
  const isFinalized = operator !== undefined && hasFinalizers(live)
  return {
    ...line(
      'delete',
      cluster.labelOf(live),
      needsSuccessor && 'only if a new chart replaces its operator',
      lossNote(losses) || (mayMove && !needsSuccessor && 'unless a chart takes it over'),
      isFinalized && 'its finalizer may delete workloads or outside data',
      leaves.length > 0 && `Helm leaves its CRDs: ${someOf(leaves)}`,
    ),
    ...chartName(live),
    source: sourceOf(origin),
    loses: isData(live) || losses.length > 0 || operator !== undefined || plan.replaced.includes(deletion),
  }
}

/** Returns the lines of the plan, in the order of the run. */
export function plannedObjects(plan: Plan, cluster: Cluster): PlannedObject[] {
  const origins = new Map(plan.entries.requested.map(({ object, origin }) => [cluster.idOf(object), origin]))
  const written = (write: Write, note?: string): PlannedObject => {
    const [loss, keys] = [lossNote(scalingLosses(write, cluster)), writtenKeys(write)]
    return {
      ...line(write.live ? 'change' : 'apply', cluster.labelOf(write.object), note ?? loss),
      ...{ keys, images: changedImages(keys), source: sourceOf(origins.get(cluster.idOf(write.object))) },
      loses: loss !== false,
    }
  }
  const installed = (step: ChartStep): PlannedObject[] =>
    step.host || step.state === 'failed'
      ? [chartLine(step, cluster)]
      : step.writes.map((write) =>
          isHelmChart(write.object) ? chartLine(step, cluster) : written(write, chartNote(step, cluster)),
        )
  const removed = (deletion: Deletion): PlannedObject => deletionLine(deletion, plan, cluster)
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
    ...plan.forgotten.map(({ object, reason, origin }) => ({
      ...line('forget', cluster.labelOf(object), `it stays: ${reason}`),
      ...chartName(cluster.get(object) ?? object),
      source: sourceOf(origin),
    })),
  ]
}

/** Returns the lines of a plan without the API. The scope of most kinds is then unknown. */
export function requestedObjects({ sources }: Request, steps: readonly ChartStep[]): PlannedObject[] {
  const cluster = new Cluster()
  const lines = sources
    .filter(({ state }) => state === 'present')
    .flatMap((source) =>
      objectsOf(source)
        .filter((object) => !isHelmChart(object))
        .map((object) => ({
          ...line(
            'apply',
            isBase(object) ? `${object.kind} ${object.metadata.name}` : cluster.labelOf(object),
          ),
          source: sourceOf(source.origin),
        })),
    )
  return [...lines, ...steps.map((step) => chartLine(step, cluster))]
}
