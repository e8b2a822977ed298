import { type Problem, refusal, withCode } from 'tsplay/kit'
import type { KubeObject } from '../../../kubernetes/manifest.js'
import { groupOf, hasFinalizers, isChart, isKeptByHelm, isWorkload } from '../../kinds.js'
import type { ChartStep } from '../charts.js'
import { allOf, someOf } from '../names.js'
import type { Deletion, Removals } from './decide.js'
import type { Usage } from './dependencies.js'
import type { LeavingSource } from './sources.js'
import { discardAdvice, isConsented, type RemovalContext, reasonToForget } from './verdict.js'

/** A leaving source, with the custom resources (`instances`) and the volumes that it serves. */
export type Operator = LeavingSource & Usage

const unlistedNames = ({ unlisted }: Usage): string[] =>
  unlisted.map((name) => `any objects of ${name} (the API cannot list them)`)

/** A chart that is not rendered may be the operator's new source. */
export function mayTakeOver({ chart, host, preview }: ChartStep, { instances }: Usage): boolean {
  if (!preview || preview.objects) return false
  const values = JSON.stringify([chart.spec, host?.args.release_values])
  const groups = new Set(instances.map(({ apiVersion }) => groupOf(apiVersion)))
  return [...groups].every((group) => values.includes(group) || (preview.mentions?.(group) ?? true))
}

/** Whether the operator keeps running without tsplay. */
export function isForgotten({ entries, isExplicit }: LeavingSource, context: RemovalContext): boolean {
  const running = entries.filter(({ object }) => isWorkload(object) || isChart(object))
  return (
    !isExplicit && (running.length > 0 ? running : entries).every((entry) => reasonToForget(entry, context))
  )
}

/** Returns why an operator must stay, if these deletions leave something that needs it. */
export function reasonToKeepOperator(
  operator: Operator,
  { deleted }: Removals,
  context: RemovalContext,
): Problem | undefined {
  const { request, cluster, dependencies } = context
  const { label, name, instances, ownInstances, volumes, consents } = operator
  const isForced = isConsented(context, operator)
  const isDiscardedWithAll = isForced && consents.length === 0
  if (operator.isExplicit || isDiscardedWithAll) return undefined
  // An object that is already being deleted waits for its operator.
  const isDeleted = cluster.isAmong(
    deleted
      .flatMap(({ live }) => dependencies.cascade(live))
      .filter(({ metadata }) => !metadata.deletionTimestamp),
  )
  const requested = (isForced ? ownInstances : instances)
    .flatMap(dependencies.cascade)
    .filter(dependencies.isWanted)
  const users = isForced ? requested : [...volumes, ...instances].filter((live) => !isDeleted(live))
  const names = [
    ...users.map(cluster.labelOf),
    ...(isForced && request.discard_data ? [] : unlistedNames(operator)),
  ]
  if (names.length === 0) return undefined
  const cause = `${label} is no longer requested, and is kept, because it is in use: ${someOf(names, 8)}`
  if (requested.length > 0)
    return refusal(
      cause,
      `The inventory still requests ${someOf(requested.map(cluster.labelOf))}: remove that first`,
    )
  if (operator.unlisted.length > 0)
    return refusal(cause, 'Repair its webhook, or give its objects state: absent')
  return withCode(
    'data-loss',
    refusal(
      cause,
      `Delete these first. Or, to delete it with its data and all objects of its CRDs, ${discardAdvice(name)}`,
    ),
  )
}

const riskOf = (text: string, names: readonly string[]): string[] =>
  names.length > 0 ? [`${text}: ${allOf(names)}`] : []

/** Returns the removals with the objects that go before their operator, and with the names of what loses it. */
export function withOperatorEffects(
  removals: Removals,
  operator: Operator,
  context: RemovalContext,
): Removals {
  const { cluster, dependencies } = context
  const { label, instances, ownInstances, volumes, members, consents } = operator
  const listed = removals.deleted.map(({ live }) => live)
  if (!listed.some((live) => members.includes(live))) return removals
  const isDeleted = cluster.isAmong(listed.flatMap(dependencies.cascade))
  const isRendered = cluster.isAmong(listed.filter(isChart).flatMap(cluster.renderedBy))
  const isDiscarded = (live: KubeObject): boolean =>
    consents.length > 0 && isConsented(context, operator) && ownInstances.includes(live)
  // Helm would delete the objects of a chart at the same time as their operator.
  const isUninstalled = (live: KubeObject): boolean =>
    isRendered(live) && !isKeptByHelm(live) && isDeleted(live)
  const needsFinalizing = (live: KubeObject): boolean =>
    hasFinalizers(live) && (listed.includes(live) || isUninstalled(live))
  const first = instances.filter((live) => isDiscarded(live) || needsFinalizing(live))
  const deletionOf = (live: KubeObject): Deletion => ({
    live,
    losses: dependencies.losses(live),
    ...removals.deleted.find((each) => each.live === live),
    operator: label,
  })
  const others = instances.filter(
    (live) => !first.includes(live) && !listed.includes(live) && !isRendered(live),
  )
  const withCrd = others.filter((live) => isDeleted(cluster.crdOf(live)))
  const orphans = [
    ...others.filter((live) => !isDeleted(live)).map(cluster.labelOf),
    ...unlistedNames(operator),
  ]
  return {
    ...removals,
    deleted: [
      ...first.toReversed().map(deletionOf),
      ...removals.deleted.filter(({ live }) => !first.includes(live)),
    ],
    risks: [
      ...removals.risks,
      ...riskOf(`these volumes lose their driver with ${label}`, volumes.map(cluster.labelOf)),
      ...riskOf(`these objects are deleted with the CRDs of ${label}`, withCrd.map(cluster.labelOf)),
      ...riskOf(
        `the deletion hangs if only ${label} removes the finalizers of`,
        withCrd.filter(hasFinalizers).map(cluster.labelOf),
      ),
      ...riskOf(`these objects lose their operator with ${label}`, members.some(isWorkload) ? orphans : []),
    ],
  }
}
