import { type Problem, refusal } from 'tsplay/kit'
import { groupOf, hasFinalizers, isChart, isKeptByHelm, isWorkload } from '../../kinds.js'
import type { ChartStep } from '../charts.js'
import { allOf, someOf } from '../names.js'
import type { Situation } from '../situation.js'
import { discardAdvice, isConsented, type Removals } from './decide.js'
import type { Inquiry, Usage } from './inquiry.js'
import type { LeavingSource } from './sources.js'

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
export function isForgotten({ entries, isExplicit }: LeavingSource, inquiry: Inquiry): boolean {
  const running = entries.filter(({ object }) => isWorkload(object) || isChart(object))
  return !isExplicit && (running.length > 0 ? running : entries).every(inquiry.reasonToForget)
}

/** Returns why an operator must stay, if these deletions leave something that needs it. */
export function useOf(
  operator: Operator,
  { deleted }: Removals,
  situation: Situation,
  inquiry: Inquiry,
): Problem | undefined {
  const { request, cluster } = situation
  const { label, name, instances, ownInstances, volumes, consents } = operator
  const isForced = isConsented(situation, operator)
  if (operator.isExplicit || (isForced && consents.length === 0)) return undefined
  // An object that is already being deleted waits for its operator.
  const goes = cluster.indexOf(
    deleted
      .flatMap(({ live }) => inquiry.cascade(live))
      .filter(({ metadata }) => !metadata.deletionTimestamp),
  )
  const requested = (isForced ? ownInstances : instances).flatMap(inquiry.cascade).filter(inquiry.isWanted)
  const users = isForced ? requested : [...volumes, ...instances].filter((live) => !goes(live))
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
  return refusal(
    cause,
    `Delete these first. Or, to delete it with its data and all objects of its CRDs, ${discardAdvice(name)}`,
  )
}

/** Adds the objects that go before their operator, and names what loses it. */
export function addEffects(
  operator: Operator,
  result: Removals,
  situation: Situation,
  inquiry: Inquiry,
): void {
  const { cluster } = situation
  const { label, instances, ownInstances, volumes, members, consents } = operator
  const lives = result.deleted.map(({ live }) => live)
  if (!lives.some((live) => members.includes(live))) return
  const [goes, isRendered] = [
    cluster.indexOf(lives.flatMap(inquiry.cascade)),
    cluster.indexOf(lives.filter(isChart).flatMap(cluster.renderedBy)),
  ]
  const isNamed = consents.length > 0 && isConsented(situation, operator)
  // Helm would delete the objects of a chart at the same time as their operator.
  const first = instances.filter(
    (live) =>
      (isNamed && ownInstances.includes(live)) ||
      (hasFinalizers(live) &&
        (lives.includes(live) || (isRendered(live) && !isKeptByHelm(live) && goes(live)))),
  )
  for (const live of first) {
    const at = result.deleted.findIndex((each) => each.live === live)
    const [own] = at < 0 ? [] : result.deleted.splice(at, 1)
    result.deleted.unshift({ live, losses: inquiry.losses(live), ...own, operator: label })
  }
  const risk = (text: string, names: readonly string[]): void =>
    void (names.length > 0 && result.risks.push(`${text}: ${allOf(names)}`))
  const others = instances.filter(
    (live) => !first.includes(live) && !lives.includes(live) && !isRendered(live),
  )
  const withCrd = others.filter((live) => goes(cluster.crdOf(live)))
  risk(`these volumes lose their driver with ${label}`, volumes.map(cluster.labelOf))
  risk(`these objects are deleted with the CRDs of ${label}`, withCrd.map(cluster.labelOf))
  risk(
    `the deletion hangs if only ${label} removes the finalizers of`,
    withCrd.filter(hasFinalizers).map(cluster.labelOf),
  )
  if (members.some(isWorkload))
    risk(`these objects lose their operator with ${label}`, [
      ...others.filter((live) => !goes(live)).map(cluster.labelOf),
      ...unlistedNames(operator),
    ])
}
