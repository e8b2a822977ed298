import type { Row } from '../../events.js'
import { amount } from '../../host-ranges.js'
import { indented, problemRows, rowLines } from '../../report/rows.js'
import { type CompletePlan, namesOf, type PlannedChange, planMarks } from './complete-plan.js'
import { countsLine } from './counts.js'

/** Without `-v`, longer lists are cut. */
const maxDetails = 12

const section = (title: string, rows: readonly Row[]): Row[] =>
  rows.length > 0 ? [...(title ? [{ text: title }] : []), ...indented(rows)] : []

function changeRows({ action, text, details, parts }: PlannedChange, isFull: boolean): Row[] {
  const hidden = isFull || action === 'delete' ? 0 : details.length - maxDetails
  const shown = hidden > 1 ? [...details.slice(0, maxDetails), `and ${hidden} more (-v lists them)`] : details
  const listed = parts.filter((part) => isFull || part.action === 'delete')
  return [
    { mark: planMarks[action], text },
    ...indented(
      [...shown.map((line) => ({ text: line })), ...listed.flatMap((part) => changeRows(part, isFull))],
      4,
    ),
  ]
}

/** Lists the changes without hosts first, then those that most hosts share. */
function changeSections(plan: CompletePlan, isFull: boolean): Row[] {
  const changes = [...plan.changes, ...(isFull ? [...plan.counted.values()].flat() : [])]
  const rank = ({ hosts }: PlannedChange): number => hosts.length || Number.MAX_SAFE_INTEGER
  return [...Map.groupBy(changes, ({ hosts }) => hosts.join(' ')).values()]
    .sort(([a], [b]) => rank(b!) - rank(a!) || (String(a!.hosts) < String(b!.hosts) ? -1 : 1))
    .flatMap((group) => {
      const isWhole = isFull || group.some(({ action }) => action === 'delete')
      return section(
        namesOf(plan, group[0]!.hosts, isWhole),
        group.flatMap((change) => changeRows(change, isFull)),
      )
    })
}

const foldedRows = ({ counted }: CompletePlan): Row[] =>
  [...counted].map(([name, { length }]) => ({
    indent: 2,
    text: `(-v lists ${amount(length, 'more change')} for ${name})`,
  }))

const noteSections = (plan: CompletePlan, isFull: boolean): Row[] =>
  [...Map.groupBy(plan.notes, ({ hosts }) => namesOf(plan, hosts, isFull))].flatMap(([hosts, notes]) =>
    section(
      hosts ? `Notes on ${hosts}` : 'Notes',
      notes.map(({ text }) => ({ text, isVerbatim: text.includes('  ') })),
    ),
  )

const skippedText = (plan: CompletePlan): string =>
  plan.skipped.length > 0 ? ` Skipped: ${namesOf(plan, plan.skipped)}.` : ''

/** Lays out a plan. Its risks come last, so that they are next to the question. */
export const planRows = (plan: CompletePlan, isFull: boolean): Row[] => [
  ...changeSections(plan, isFull),
  ...(isFull ? [] : foldedRows(plan)),
  ...section(
    'Steps',
    plan.steps.map(({ text }, at) => ({ text: `${at + 1}. ${text}` })),
  ),
  ...noteSections(plan, isFull),
  ...section(
    'Warnings',
    plan.warnings.flatMap((warning) => problemRows(warning)),
  ),
  ...section(
    'Losses and outages',
    [...plan.risks, ...plan.estimates].map((text) => ({ mark: '!', text })),
  ),
  { text: `${countsLine(plan)}${skippedText(plan)}` },
]

/** Formats a plan for a pull request. A `diff` block colours a line by its first column, so only marks go there. */
export function planMarkdown(rows: readonly Row[]): string {
  const body = rows
    .slice(0, -1)
    .flatMap(({ mark = ' ', ...row }) => rowLines([row]).map((line) => `${mark} ${line}\n`))
    .join('')
  const fence = (body.match(/`{3,}/g) ?? []).reduce(
    (longest, run) => (run < longest ? longest : `${run}\``),
    '```',
  )
  return `### Plan: ${rowLines(rows.slice(-1))[0]}\n${body && `\n${fence}diff\n${body}${fence}\n`}`
}
