import { amount } from '../../host-ranges.js'
import { allChanges, type CompletePlan, type PlannedChange } from './complete-plan.js'

const actions = ['create', 'change', 'delete', 'unknown'] as const

/** Formats one verb for each thing as `2 nodes to add, 1 to restart`. */
const tally = (kind: string, verbs: readonly string[]): string =>
  [...Map.groupBy(verbs, String)]
    .map(
      ([verb, { length }], at) =>
        `${at === 0 ? amount(length, kind) : length} ${verb === 'unknown' ? verb : `to ${verb}`}`,
    )
    .join(', ')

const verbsOf = (changes: readonly PlannedChange[]): string[] =>
  actions.flatMap((wanted) =>
    changes.filter(({ action }) => action === wanted).map(({ verb, action }) => verb ?? action),
  )

/** Counts the lines of a plan that says nothing about its subjects. A change that several hosts share counts once. */
function plainCounts(all: readonly PlannedChange[], steps: number): string {
  const [created, changed, deleted, unknown] = actions.map(
    (wanted) => all.filter(({ action }) => action === wanted).length,
  )
  const rest = `${unknown ? `, ${unknown} unknown` : ''}${steps > 0 ? `; ${amount(steps, 'step')}` : ''}`
  return `${created} to create, ${changed} to change, ${deleted} to delete${rest}.`
}

/** Returns the last line of a plan. A machine counts once, however many of its files and settings change. */
export function countsLine(plan: CompletePlan): string {
  const all = allChanges(plan).filter(({ parts }) => parts.length === 0)
  if (all.length + plan.steps.length === 0) return 'No changes.'
  if (!plan.machines && all.every(({ kind }) => kind === undefined))
    return plainCounts(all, plan.steps.length)
  const { kind: machine = '', names = {}, verbs = {} } = plan.machines ?? {}
  const kinds = Map.groupBy(
    all,
    ({ kind, isOwn, hosts }) =>
      kind ?? (!isOwn && hosts.some((host) => Object.hasOwn(names, host)) ? machine : undefined),
  )
  const ofHosts = new Map(Object.entries(verbs))
  for (const { hosts, action } of kinds.get(machine) ?? [])
    for (const host of hosts)
      if ((ofHosts.get(host) ?? 'unknown') === 'unknown')
        ofHosts.set(host, action === 'unknown' ? action : 'change')
  const counts = [
    tally(machine, [...ofHosts.values()]),
    ...[...kinds.keys()]
      .sort()
      .map((kind) => (kind === machine ? '' : tally(kind ?? 'other item', verbsOf(kinds.get(kind)!)))),
  ]
  return `${counts.filter(Boolean).join('; ') || amount(plan.steps.length, 'step')}.`
}
