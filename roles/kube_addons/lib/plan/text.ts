import type { PlannedObject } from 'tsplay/roles/kube_plan/lib/summary.js'
import { chartSpec, isBase, isChart, isData, isHelmChart } from '../kinds.js'
import type { Cluster } from '../state/cluster.js'
import type { Write } from '../state/dry-run.js'
import type { ChartStep } from './charts.js'
import { changedKeys, writtenKeys } from './keys.js'
import { type Plan, upgrades } from './plan.js'
import type { Deletion } from './removals.js'
import { scalingLosses } from './replicas.js'

function chartNote({ chart, state, host }: ChartStep, cluster: Cluster): string | undefined {
  if (state === 'failed') return 'Helm tries again'
  if (state === 'policy') return 'new failure policy; Helm runs once, with the installed version'
  const before = cluster.releaseOf(chart)?.chart.version
  const after = host?.args.chart_version ?? chartSpec(chart).version
  return before && after && before !== after ? `${before} → ${after}` : after
}

/** Returns the lines of the plan, in the order of the run. */
export function plannedObjects(plan: Plan, cluster: Cluster): PlannedObject[] {
  const line = (action: PlannedObject['action'], name: string, note?: string | false): PlannedObject => ({
    action,
    name,
    ...(note && { note }),
  })
  const lossNote = (losses: readonly string[]): string | false =>
    losses.length > 0 && `deletes ${losses.join(', ')}`
  const written = (write: Write, note?: string): PlannedObject => {
    const loss = lossNote(scalingLosses(write, cluster))
    return {
      ...line(write.live ? 'change' : 'apply', cluster.labelOf(write.object), note ?? loss),
      keys: writtenKeys(write),
      loses: loss !== false,
    }
  }
  const removed = (deletion: Deletion): PlannedObject => {
    const { live, losses, isExplicit } = deletion
    const mayMove = !isExplicit && !isChart(live) && !isBase(live) && plan.charts.some(upgrades)
    return {
      ...line(
        'delete',
        cluster.labelOf(live),
        lossNote(losses) || (mayMove && 'unless a chart takes it over'),
      ),
      loses: isData(live) || losses.length > 0 || plan.replaced.includes(deletion),
    }
  }
  const installed = (step: ChartStep): PlannedObject[] => {
    const { chart, writes, state, host } = step
    const note = chartNote(step, cluster)
    if (isHelmChart(chart) && state !== 'failed') return writes.map((write) => written(write, note))
    const keys = host?.values
      ? changedKeys({ values: host.values.before }, { values: host.values.after })
      : []
    return [{ ...line(cluster.get(chart) ? 'change' : 'apply', cluster.labelOf(chart), note), keys }]
  }
  return [
    ...plan.replaced.map(removed),
    ...[...plan.bases, ...plan.early].map((write) => written(write)),
    ...plan.charts.flatMap(installed),
    ...plan.awaited.map(({ name, former, edited = [] }) => ({
      ...line(former.length > 0 ? 'change' : 'apply', `manifest ${name}`),
      keys: edited.map((label) => ({ name: label })),
    })),
    ...plan.late.map((write) => written(write)),
    ...plan.deleted.map(removed),
    ...plan.files.map((name) => line('delete', `manifest ${name}`)),
    ...plan.forgotten.map(({ object, reason }) =>
      line('forget', cluster.labelOf(object), `it stays: ${reason}`),
    ),
  ]
}
