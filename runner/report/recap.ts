import type { CustomData, HostStats, Summary } from '../events.js'
import { hasFailed } from '../exit-codes.js'
import { hostCount } from '../host-ranges.js'
import { sumBy } from '../sum.js'
import { oneLine, type Paint, seconds } from './format.js'
import { rowLines } from './rows.js'

/**
 * Formats Ansible's recap, with one line per host, sorted by name. `locked` and `unknown` appear only if nonzero.
 * If the lines are wider than `maxWidth`, counters that are zero for all hosts are dropped, except `ok`, `changed` and `failed`.
 */
export function recapLines(
  stats: Readonly<Record<string, HostStats>>,
  paint: Paint,
  maxWidth = Number.POSITIVE_INFINITY,
): string[] {
  const width = Math.max(0, ...Object.keys(stats).map((name) => name.length))
  const hasCounts = (column: keyof HostStats) => Object.values(stats).some((host) => host[column])
  const always = ['ok', 'changed', 'unreachable', 'failed', 'skipped', 'rescued', 'ignored'] as const
  const all: (keyof HostStats)[] = [...always, ...(['locked', 'unknown'] as const).filter(hasCounts)]
  const isWide = width + 3 + sumBy(all, (column) => column.length + 6) > maxWidth
  const columns = isWide
    ? all.filter((column) => /^(ok|changed|failed)$/.test(column) || hasCounts(column))
    : all
  return Object.entries(stats)
    .sort(([a], [b]) => (a < b ? -1 : 1))
    .map(([name, host]) => {
      const style = hasFailed(host) ? 'red' : host.changed > 0 || host.unknown > 0 ? 'yellow' : 'green'
      const cells = columns.map((column) => `${column}=${host[column]}`.padEnd(column.length + 5))
      return `${paint(style, name.padEnd(width))} : ${cells.join(' ').trimEnd()}`
    })
}

/** Formats the `set_stats` data: first the run's, then each host's. */
export function customLines(custom: CustomData | undefined): string[] {
  const line = (name: string, values: Readonly<Record<string, unknown>>): string[] =>
    Object.entries(values).map(([key, value]) => oneLine(`${name}${key} = ${JSON.stringify(value)}`))
  if (!custom) return []
  return [
    ...line('', custom.run),
    ...Object.entries(custom.hosts).flatMap(([host, values]) => line(`${host}: `, values)),
  ]
}

/** Formats the `set_summary` sections, each preceded by an empty line. */
export function summaryLines(
  summaries: readonly Summary[] | undefined,
  paint: Paint,
  width?: number,
): string[] {
  return (summaries ?? []).flatMap(({ title, lines, rows }) => [
    '',
    paint('bold', oneLine(title).toUpperCase()),
    ...(rows ? rowLines(rows, paint, width) : lines.map(summaryLine)),
  ])
}

/** Sanitizes a summary line and keeps its indentation. */
export const summaryLine = (line: string): string => `${/^ */.exec(line)![0]}${oneLine(line)}`

/** Formats the one-line summary of a run. */
export function closingLine(event: {
  check: boolean
  durationMs: number
  stats: Readonly<Record<string, HostStats>>
}): string {
  const hosts = Object.values(event.stats)
  const all = hostCount(Object.keys(event.stats))
  const sum = (column: keyof HostStats): number => sumBy(hosts, (host) => host[column] ?? 0)
  const changedCount = hosts.filter((host) => host.changed > 0).length
  const changes =
    changedCount === 0
      ? 'no changes'
      : `${sum('changed')} ${sum('changed') === 1 ? 'change' : 'changes'} on ${changedCount} of ${all}`
  const unknown = sum('unknown') > 0 ? `, ${sum('unknown')} unknown until earlier changes are applied` : ''
  const failedCount = hosts.filter(hasFailed).length
  const failed =
    failedCount > 0 ? `, ${failedCount} of ${all} failed` : changedCount === 0 ? ` on ${all}` : ''
  const mode = event.check ? `check mode: would make ` : ''
  const applied = sum('applied') > 0 ? ` (${sum('applied')} made by check_mode: false)` : ''
  return `${mode}${changes}${applied}${unknown}${failed}, ${seconds(event.durationMs)}`
}

/** Formats the hint for continuing a run. Returns undefined if nothing is left to do. */
export function nextLine(event: {
  next?: string | undefined
  check?: boolean
  stats: Readonly<Record<string, HostStats>>
}): string | undefined {
  const { next, stats } = event
  if (next === undefined) return undefined
  const hasProgress =
    next.endsWith(' --resume') || (!event.check && Object.values(stats).some((host) => host.changed > 0))
  return `${hasProgress ? 'to continue from here' : 'to try again'}: ${oneLine(next)}`
}
