import type { Problem } from 'tsplay/kit'
import type { KubeObject } from 'tsplay/roles/kube_modules/lib/manifest.js'
import { isChart, isHelmChart, releaseOf } from '../kinds.js'
import { type ChartStep, isSuccessor, upgrades } from './charts.js'
import type { Entries } from './ownership.js'
import { Decisions, type Deletion, noRemovals, type Removals } from './removal/decide.js'
import { addEffects, isForgotten, mayTakeOver, type Operator, useOf } from './removal/in-use.js'
import { type Inquiry, inquiryOf } from './removal/inquiry.js'
import { type LeavingSource, leavingSources } from './removal/sources.js'
import type { Situation } from './situation.js'

/** Returns the HelmCharts whose release moves to another namespace. k3s would leave the former release running. */
export const movedCharts = ({ request, cluster }: Situation): KubeObject[] =>
  request.objects.filter(isHelmChart).flatMap((chart) => {
    const live = cluster.get(chart)
    return live && cluster.releaseOf(live) && cluster.idOf(releaseOf(live)) !== cluster.idOf(releaseOf(chart))
      ? live
      : []
  })

/** Decides about all sources. Those of the `held` operators are kept. */
type Decide = (held: readonly Operator[]) => Removals

/** Returns the objects that the steps will install. */
const incomingObjects = (steps: readonly ChartStep[]): KubeObject[] =>
  steps.filter(upgrades).flatMap(({ preview }) => [...(preview?.objects ?? []), ...(preview?.crds ?? [])])

/** Returns the sources that would stop running, with what uses them. A chart with a successor goes on running. */
function stoppingSources(
  sources: readonly LeavingSource[],
  steps: readonly ChartStep[],
  { cluster }: Situation,
  inquiry: Inquiry,
) {
  const hasSuccessor = (live: KubeObject): boolean =>
    isChart(live) && steps.some((step) => isSuccessor(step, live, cluster))
  return sources
    .filter((source) => !isForgotten(source, inquiry) && !source.members.some(hasSuccessor))
    .map((source) => ({ ...source, ...inquiry.usageOf(source) }))
}

/**
 * Keeps the operators that are in use, and returns the reason for each. The objects of a kept operator may need another
 * one, so it decides again until no further operator is in use.
 */
function keepUsed(
  candidates: readonly Operator[],
  decide: Decide,
  reasonToKeep: (operator: Operator, removals: Removals) => Problem | undefined,
): { removals: Removals; inUse: ReadonlyMap<Operator, Problem> } {
  const inUse = new Map<Operator, Problem>()
  while (true) {
    const removals = decide([...inUse.keys()])
    const known = inUse.size
    for (const operator of candidates.filter((each) => !inUse.has(each))) {
      const reason = reasonToKeep(operator, removals)
      if (reason) inUse.set(operator, reason)
    }
    if (inUse.size === known) return { removals, inUse }
  }
}

/** Returns the further deletions if new charts take over from kept operators. The run deletes only what the plan lists. */
function deletionsAfterTakeover(
  { deleted }: Removals,
  held: readonly Operator[],
  steps: readonly ChartStep[],
  decide: Decide,
  { cluster }: Situation,
): Deletion[] {
  const staying = held.filter((operator) => !steps.some((step) => mayTakeOver(step, operator)))
  if (staying.length === held.length) return []
  const isDecided = cluster.indexOf(deleted.map(({ live }) => live))
  return decide(staying)
    .deleted.filter(({ live }) => !isDecided(live))
    .map((deletion) => ({ ...deletion, needsSuccessor: true }))
}

const unusedConsents = ({ request }: Situation, sources: readonly LeavingSource[]): string[] =>
  request.discard_sources
    .filter((name) => !sources.some(({ consents }) => consents.includes(name)))
    .map(
      (name) =>
        `nothing is discarded for ${name}: no chart or manifest of that name was removed from the inventory`,
    )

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
  const sources = leavingSources(situation, entries)
  const files = record.files.filter((name) => !request.files.includes(name))
  const moved = movedCharts(situation)
  if (sources.length + files.length + moved.length + request.discard_sources.length === 0) return noRemovals()

  const inquiry = inquiryOf(situation, entries, incomingObjects(steps))
  const isOurs = cluster.indexOf(entries.requested.flatMap(({ object, ours }) => (ours ? object : [])))
  const decide: Decide = (held) => {
    const decisions = new Decisions(situation, inquiry, files)
    for (const source of sources)
      if (held.some((operator) => operator.entries === source.entries)) decisions.keep(source.entries)
      else decisions.decide(source)
    for (const name of files) decisions.decideFile(name)
    for (const live of moved) decisions.move(live, isOurs(live) !== undefined)
    return decisions.result
  }

  const stopping = stoppingSources(sources, steps, situation, inquiry)
  const { removals, inUse } = keepUsed(
    stopping.filter(({ isOperator, consents }) => isOperator || consents.length > 0),
    decide,
    (operator, decided) => useOf(operator, decided, situation, inquiry),
  )
  removals.deleted.push(...deletionsAfterTakeover(removals, [...inUse.keys()], steps, decide, situation))
  for (const operator of stopping)
    if (!inUse.has(operator)) addEffects(operator, removals, situation, inquiry)

  return {
    ...removals,
    warnings: [...removals.warnings, ...inUse.values(), ...unusedConsents(situation, sources)],
    deleted: removals.deleted.map((deletion) =>
      isChart(deletion.live) ? { ...deletion, leaves: inquiry.leftBy(deletion.live) } : deletion,
    ),
  }
}
