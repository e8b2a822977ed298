import type { Problem } from 'tsplay/kit'
import type { KubeObject } from '../../kubernetes/manifest.js'
import { isChart, isHelmChart, releaseOf } from '../kinds.js'
import { type ChartStep, isSuccessor, upgrades } from './charts.js'
import type { Entries } from './ownership.js'
import {
  type Deletion,
  decideFile,
  decideMove,
  decideSource,
  joinRemovals,
  keepEntries,
  type Removals,
} from './removal/decide.js'
import { dependenciesOf } from './removal/dependencies.js'
import {
  isForgotten,
  mayTakeOver,
  type Operator,
  reasonToKeepOperator,
  withOperatorEffects,
} from './removal/in-use.js'
import { type LeavingSource, leavingSources } from './removal/sources.js'
import type { RemovalContext } from './removal/verdict.js'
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
  context: RemovalContext,
) {
  const { cluster, dependencies } = context
  const hasSuccessor = (live: KubeObject): boolean =>
    isChart(live) && steps.some((step) => isSuccessor(step, live, cluster))
  return sources
    .filter((source) => !isForgotten(source, context) && !source.members.some(hasSuccessor))
    .map((source) => ({ ...source, ...dependencies.usageOf(source) }))
}

/**
 * Keeps the operators that are in use, and returns the reason for each. The objects of a kept operator may need another
 * one, so it decides again until no further operator is in use.
 */
function keepUsed(
  candidates: readonly Operator[],
  decide: Decide,
  context: RemovalContext,
): { removals: Removals; inUse: ReadonlyMap<Operator, Problem> } {
  const inUse = new Map<Operator, Problem>()
  while (true) {
    const removals = decide([...inUse.keys()])
    const known = inUse.size
    for (const operator of candidates.filter((each) => !inUse.has(each))) {
      const reason = reasonToKeepOperator(operator, removals, context)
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
  const isDecided = cluster.isAmong(deleted.map(({ live }) => live))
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
  if (sources.length + files.length + moved.length + request.discard_sources.length === 0)
    return joinRemovals([])

  const dependencies = dependenciesOf(situation, entries, incomingObjects(steps))
  const context: RemovalContext = { ...situation, dependencies, droppedFiles: files }
  const isOurs = cluster.isAmong(entries.requested.flatMap(({ object, ours }) => (ours ? object : [])))
  const decide: Decide = (held) => {
    const isHeld = (source: LeavingSource): boolean =>
      held.some((operator) => operator.entries === source.entries)
    const ofSources = joinRemovals(
      sources.map((source) =>
        isHeld(source) ? keepEntries(source.entries, context) : decideSource(source, context),
      ),
    )
    const emptiedFiles = files.filter((name) => !ofSources.kept.some(({ file }) => file === name))
    return joinRemovals([
      ofSources,
      ...emptiedFiles.map((name) => decideFile(name, context)),
      ...moved.map((live) => decideMove(live, isOurs(live), context)),
    ])
  }

  const stopping = stoppingSources(sources, steps, context)
  const candidates = stopping.filter(({ isOperator, consents }) => isOperator || consents.length > 0)
  const { removals: certain, inUse } = keepUsed(candidates, decide, context)
  const conditional = deletionsAfterTakeover(certain, [...inUse.keys()], steps, decide, situation)
  const removals = stopping
    .filter((operator) => !inUse.has(operator))
    .reduce(
      (all, operator) => withOperatorEffects(all, operator, context),
      joinRemovals([certain, { deleted: conditional }]),
    )

  return {
    ...removals,
    warnings: [...removals.warnings, ...inUse.values(), ...unusedConsents(situation, sources)],
    deleted: removals.deleted.map((deletion) =>
      isChart(deletion.live) ? { ...deletion, leaves: dependencies.leftBy(deletion.live) } : deletion,
    ),
  }
}
