import type { Problem } from 'tsplay/kit'
import type { KubeObject } from 'tsplay/roles/kube_modules/lib/manifest.js'
import { isChart, isHelmChart, releaseOf } from '../kinds.js'
import { type ChartStep, isSuccessor, upgrades } from './charts.js'
import type { Entries } from './ownership.js'
import { Decisions, noRemovals, type Removals } from './removal/decide.js'
import { addEffects, isForgotten, mayTakeOver, type Operator, useOf } from './removal/in-use.js'
import { inquiryOf } from './removal/inquiry.js'
import { leavingSources } from './removal/sources.js'
import type { Situation } from './situation.js'

/** Returns the HelmCharts whose release moves to another namespace. k3s would leave the former release running. */
export const movedCharts = ({ request, cluster }: Situation): KubeObject[] =>
  request.objects.filter(isHelmChart).flatMap((chart) => {
    const live = cluster.get(chart)
    return live && cluster.releaseOf(live) && cluster.idOf(releaseOf(live)) !== cluster.idOf(releaseOf(chart))
      ? live
      : []
  })

/**
 * Decides which objects to delete, to keep and to forget. The survey must include their dependents.
 * @param steps the charts that the run installs first. After them, it decides again
 */
export function planRemovals(
  situation: Situation,
  entries: Entries,
  steps: readonly ChartStep[] = [],
): Removals {
  const { request, record, cluster } = situation
  const files = record.files.filter((name) => !request.files.includes(name))
  const [sources, moved] = [leavingSources(situation, entries), movedCharts(situation)]
  if (sources.length + files.length + moved.length + request.discard_sources.length === 0) return noRemovals()
  const previews = steps.filter(upgrades).flatMap(({ preview }) => preview ?? [])
  const inquiry = inquiryOf(
    situation,
    entries,
    previews.flatMap(({ objects = [], crds = [] }) => [...objects, ...crds]),
  )
  const isOurs = cluster.indexOf(entries.requested.flatMap(({ object, ours }) => (ours ? object : [])))
  const operators = sources
    .filter((source) => !isForgotten(source, inquiry))
    .filter(
      ({ members }) =>
        !members.some((live) => isChart(live) && steps.some((step) => isSuccessor(step, live, cluster))),
    )
    .map((source) => ({ ...source, ...inquiry.usageOf(source) }))
  const decide = (held: readonly Operator[]): Removals => {
    const decisions = new Decisions(situation, inquiry, files)
    for (const source of sources)
      if (held.some((operator) => operator.entries === source.entries)) decisions.keep(source.entries)
      else decisions.decide(source)
    for (const name of files) decisions.decideFile(name)
    for (const live of moved) decisions.move(live, isOurs(live) !== undefined)
    return decisions.result
  }
  // The objects of a kept operator may need another one.
  const uses = new Map<Operator, Problem>()
  let result = decide([])
  for (let count = -1; count < uses.size; ) {
    count = uses.size
    for (const operator of operators.filter(
      (each) => (each.isOperator || each.consents.length > 0) && !uses.has(each),
    )) {
      const use = useOf(operator, result, situation, inquiry)
      if (use) uses.set(operator, use)
    }
    if (uses.size > count) result = decide([...uses.keys()])
  }
  // The run deletes only what the plan lists.
  const staying = [...uses.keys()].filter((operator) => !steps.some((step) => mayTakeOver(step, operator)))
  if (staying.length < uses.size) {
    const isDecided = cluster.indexOf(result.deleted.map(({ live }) => live))
    result.deleted.push(
      ...decide(staying)
        .deleted.filter(({ live }) => !isDecided(live))
        .map((deletion) => ({ ...deletion, needsSuccessor: true })),
    )
  }
  for (const operator of operators.filter((each) => !uses.has(each)))
    addEffects(operator, result, situation, inquiry)
  const unknown = request.discard_sources.filter(
    (name) => !sources.some(({ consents }) => consents.includes(name)),
  )
  result.warnings.push(
    ...uses.values(),
    ...unknown.map(
      (name) =>
        `nothing is discarded for ${name}: no chart or manifest of that name was removed from the inventory`,
    ),
  )
  return {
    ...result,
    deleted: result.deleted.map((deletion) =>
      isChart(deletion.live) ? { ...deletion, leaves: inquiry.leftBy(deletion.live) } : deletion,
    ),
  }
}
