import { hostRanges } from '../../host-ranges.js'
import { groupBy } from '../../report/group-by.js'
import { summaryLine } from '../../report/recap.js'
import { allChanges, type CompletePlan, type PlannedChange } from './complete-plan.js'

/** Without `-v`, longer lists are cut. */
const [maxRanges, maxDetails] = [6, 12]

const amount = (count: number, noun: string): string => `${count} ${noun}${count === 1 ? '' : 's'}`

export function hostsText(hosts: readonly string[], isFull = false): string {
  if (hosts.length <= 3) return hosts.join(', ')
  const ranges = hostRanges(hosts)
  const shown = isFull || ranges.length <= maxRanges ? ranges : [...ranges.slice(0, maxRanges - 1), '…']
  return `${hosts.length} hosts: ${shown.join(', ')}`
}

const section = (title: string, lines: readonly string[]): string[] =>
  lines.length > 0 ? [title, ...lines.map((line) => `  ${line}`)] : []

function changeLines({ mark, text, details }: PlannedChange, isFull: boolean): string[] {
  const hidden = isFull ? 0 : details.length - maxDetails
  const shown = hidden > 1 ? [...details.slice(0, maxDetails), `and ${hidden} more (-v lists them)`] : details
  return [`${mark} ${text}`, ...shown.map((line) => `    ${line}`)]
}

const countedChanges = ({ counted }: CompletePlan): PlannedChange[] =>
  [...counted].map(([name, changes]) => ({
    mark: changes.find(({ mark }) => mark === '+' || mark === '-')?.mark ?? '~',
    text: `${name}: ${amount(changes.length, 'change')} (-v lists them)`,
    hosts: [...new Set(changes.flatMap(({ hosts }) => hosts))].sort(),
    details: [],
  }))

/** A change that several hosts share counts once. */
function countsLine(plan: CompletePlan): string {
  const all = allChanges(plan)
  if (all.length + plan.steps.length === 0) return 'No changes.'
  const count = (wanted: string): number => all.filter(({ mark }) => mark === wanted).length
  const unknown = count('?') > 0 ? `, ${count('?')} unknown` : ''
  const steps = plan.steps.length > 0 ? `; ${amount(plan.steps.length, 'step')}` : ''
  return `${count('+')} to create, ${count('~')} to change, ${count('-')} to delete${unknown}${steps}.`
}

/** Formats a plan. Its risks come last, so that they stand next to the question. */
export function planLines(plan: CompletePlan, isFull: boolean): string[] {
  const changes = isFull ? allChanges(plan) : [...plan.changes, ...countedChanges(plan)]
  const groups = [...groupBy(changes, ({ hosts }) => hosts.join(' ')).values()].sort(
    ([a], [b]) => b!.hosts.length - a!.hosts.length || (String(a!.hosts) < String(b!.hosts) ? -1 : 1),
  )
  return [
    ...groups.flatMap((group) =>
      section(
        hostsText(group[0]!.hosts, isFull) || 'Objects',
        group.flatMap((change) => changeLines(change, isFull)),
      ),
    ),
    ...section(
      'Steps',
      plan.steps.map((step, at) => `${at + 1}. ${step}`),
    ),
    ...[...groupBy(plan.notes, ({ hosts }) => hostsText(hosts, isFull))].flatMap(([hosts, notes]) =>
      section(
        `Messages of ${hosts}`,
        notes.map(({ text }) => text),
      ),
    ),
    ...section('Warnings', plan.warnings),
    ...section(
      'Losses and outages',
      plan.risks.map((risk) => `! ${risk}`),
    ),
    countsLine(plan),
  ]
}

/** Formats the lines of a plan for a pull request. A `diff` block colours the lines that begin with a mark. */
export function planMarkdown(lines: readonly string[]): string {
  const body = lines
    .slice(0, -1)
    .map((line) => `${summaryLine(line).replace(/^ {2}([-+~?!])/, '$1  ')}\n`)
    .join('')
  const fence = (body.match(/`{3,}/g) ?? []).reduce(
    (longest, run) => (run < longest ? longest : `${run}\``),
    '```',
  )
  return `### Plan: ${lines.at(-1)}\n${body && `\n${fence}diff\n${body}${fence}\n`}`
}
