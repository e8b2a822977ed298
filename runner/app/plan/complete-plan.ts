import { shownProblem } from '../../engine/task/problems.js'
import type { ShownProblem } from '../../events.js'
import { hostList } from '../../host-ranges.js'
import { actionOf, type Outline, type PlannedAction } from '../../modules/control/outline.js'
import { problemText } from '../../problems.js'
import { coverFinder } from './covers.js'
import type { Finding } from './findings.js'

export interface PlannedChange {
  readonly action: PlannedAction
  readonly text: string
  readonly kind?: string | undefined
  readonly verb?: string | undefined
  readonly hosts: readonly string[]
  readonly details: readonly string[]
  readonly parts: readonly PlannedChange[]
  /** Set for the change of a user's task. */
  readonly isOwn?: boolean
}

/** The message of a task. It has no hosts if it concerns all. */
export type Note = Pick<PlannedChange, 'text' | 'hosts' | 'isOwn'>

/** Everything that a run would do: the outline of its playbook, and the changes that the outline does not cover. */
export interface CompletePlan
  extends Pick<Outline, 'steps' | 'risks' | 'estimates' | 'machines' | 'skipped'> {
  readonly changes: readonly PlannedChange[]
  /** The changes that a step stands for, by the name under which they are counted. */
  readonly counted: ReadonlyMap<string, readonly PlannedChange[]>
  readonly notes: readonly Note[]
  readonly warnings: readonly ShownProblem[]
}

export const emptyOutline: Outline = {
  changes: [],
  steps: [],
  warnings: [],
  risks: [],
  estimates: [],
  skipped: [],
  covers: [],
}

export const planMarks = { create: '+', change: '~', delete: '-', unknown: '?' } as const

/** Lists hosts by the names that the plan has for them. */
export const namesOf = (
  { machines }: Pick<Outline, 'machines'>,
  hosts: readonly string[],
  isWhole = false,
): string =>
  hostList(
    hosts.map((host) =>
      machines && Object.hasOwn(machines.names, host)
        ? machines.names[host]!
        : host === 'localhost' && machines
          ? 'your machine'
          : host,
    ),
    { noun: machines?.kind ?? 'host', isWhole },
  )

/** Gives equal findings of several hosts one line. */
const merged = (findings: readonly Finding[]): PlannedChange[] =>
  [...Map.groupBy(findings, ({ change, text }) => `${change?.action} ${text}`).values()].map((same) => ({
    action: same[0]!.change?.action ?? 'unknown',
    text: same[0]!.text,
    hosts: [...new Set(same.flatMap(({ target, once, change }) => (once && !change ? [] : target)))].sort(),
    details: [],
    parts: [],
    isOwn: !same[0]!.task.shipped,
  }))

function outlined({ parts, ...change }: Outline['changes'][number]): PlannedChange {
  const hosts = change.hosts.toSorted()
  return {
    ...change,
    action: actionOf(change),
    hosts,
    parts: parts.map((part) => outlined({ ...part, hosts, parts: [] })),
  }
}

export function completePlan({ covers, ...outline }: Outline, findings: readonly Finding[]): CompletePlan {
  const byCover = Map.groupBy(
    findings.filter(({ warning }) => !warning),
    coverFinder(covers),
  )
  const listed = byCover.get(undefined) ?? []
  const counted = new Map<string, PlannedChange[]>()
  for (const [{ counted_as: name } = { counted_as: undefined }, covered] of byCover)
    if (name !== undefined) counted.set(name, [...(counted.get(name) ?? []), ...merged(covered)])
  // No cover applies to a loss.
  const losses = merged(
    findings.flatMap((finding) => (finding.change?.loss ? { ...finding, text: finding.change.loss } : [])),
  )
  const risks = [
    ...outline.risks,
    ...losses.map(({ text, hosts }) => `${namesOf(outline, hosts, true)}: ${text}`),
  ]
  // A task knows the parts of a warning that the outline has as text.
  const warnings = new Map([
    ...outline.warnings.map((each) => [problemText(each), shownProblem(each)] as const),
    ...findings.flatMap(({ text, warning }) => (warning ? [[text, warning] as const] : [])),
  ])
  const messages = listed
    .filter(({ change, topic }) => !change && topic !== 'overview')
    .flatMap((finding) => finding.text.split('\n').map((text) => ({ ...finding, text })))
  return {
    ...outline,
    changes: [...outline.changes.map(outlined), ...merged(listed.filter(({ change }) => change))],
    counted,
    notes: merged(messages.filter(({ text }) => text !== '' && !warnings.has(text) && !risks.includes(text))),
    warnings: [...warnings].flatMap(([text, warning]) => (risks.includes(text) ? [] : warning)),
    risks,
  }
}

export const allChanges = ({ changes, counted }: CompletePlan): PlannedChange[] => [
  ...changes.flatMap((change) => [change, ...change.parts]),
  ...[...counted.values()].flat(),
]
