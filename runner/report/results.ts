import type { HostTaskResult, ItemResult } from '../events.js'
import { asWords, hostList } from '../host-ranges.js'
import {
  colours,
  itemLines,
  marks,
  notableItems,
  oneLine,
  type Paint,
  sanitize,
  shortLocation,
  unifiedDiff,
} from './format.js'

export interface ResultOptions {
  /** 0 shows changes and failures, 1 shows every host's messages, and 2 adds the results. */
  readonly verbosity: number
  /** Whether to show each host's return value: a command's output, or the result fields of other modules. */
  readonly showsResults?: boolean | undefined
  /** The task's source position, which is shown for failures. */
  readonly at?: string | undefined
  /** The failures that were already printed in full. A repeat is shortened to one line. */
  readonly reported?: Set<string>
  readonly paint: Paint
}

/** The placeholder for host names, so that the lines of different hosts can be compared. */
const hostsPlaceholder = '\u0000'

/** The formatted lines of one item, with a placeholder for the names of its hosts. */
interface Entry {
  readonly lines: readonly string[]
  readonly hosts: readonly string[]
  readonly isFailure: boolean
}

/**
 * Formats the results of one task. Hosts with identical output share an entry, so the same change on a hundred hosts takes
 * one line, and a failure that they all share is printed once.
 */
export function resultLines(results: readonly HostTaskResult[], options: ResultOptions): string[] {
  const hostEntries = results.flatMap((result) => entriesOf(result, options))
  const same = merge(hostEntries, ({ lines }) => lines.join('\n'))
  return merge(same, withoutHost).flatMap((entry) => {
    const head = entry.lines[0]!.replace(hostsPlaceholder, () => hostList([...new Set(entry.hosts)], asWords))
    const key = withoutHost(entry)
    const wasReported = entry.isFailure && options.reported?.has(key)
    if (entry.isFailure) options.reported?.add(key)
    return wasReported ? [head] : [head, ...entry.lines.slice(1)]
  })
}

/** Merges entries with the same key. A merged entry uses the key as its text. */
function merge(entries: readonly Entry[], keyOf: (entry: Entry) => string): Entry[] {
  return [...Map.groupBy(entries, keyOf)].map(([key, group]) => ({
    ...group[0]!,
    lines: group.length === 1 ? group[0]!.lines : key.split('\n'),
    hosts: group.flatMap(({ hosts }) => hosts),
  }))
}

/** Returns an entry's text, with the host's name and addresses masked in failures, which often differ only in those. */
function withoutHost({ lines, hosts, isFailure }: Entry): string {
  if (!isFailure) return lines.join('\n')
  const name = RegExp.escape(hosts[0]!)
  const host = new RegExp(`(?<![\\w.-])(?:${name}|\\d+\\.\\d+\\.\\d+\\.\\d+)(?![\\w-])`, 'g')
  // Leave indented lines of a message intact, because users copy them.
  return lines.map((line) => (line.startsWith('      ') ? line : line.replace(host, '…'))).join('\n')
}

/** Returns an entry for each item that should be shown. */
function entriesOf(result: HostTaskResult, options: ResultOptions): Entry[] {
  const items = options.verbosity > 0 || options.showsResults ? result.items : notableItems(result)
  const isDelegated = result.delegate !== undefined && result.delegate !== result.host
  const hosts = [isDelegated ? `${result.host} -> ${result.delegate}` : result.host]
  return items.map((item) => {
    const hasSucceeded = item.status === 'ok' || item.status === 'changed'
    const lines =
      options.showsResults && hasSucceeded
        ? returnValueLines(item, options)
        : linesOf(item, result.ignored, options)
    return { lines, hosts, isFailure: !hasSucceeded }
  })
}

/** Formats a module's return value: the output of a command, or else the summary and the result fields. */
function returnValueLines(item: ItemResult, { paint }: ResultOptions): string[] {
  const { stdout, stderr, ...fields } = item.result
  const isCommand = typeof stdout === 'string' && typeof stderr === 'string'
  const text = isCommand ? [stdout, stderr].filter(Boolean).join('\n') : valueText(fields)
  const head = `${paint(colours[item.status], `${marks[item.status]} ${item.status}`)} ${hostsPlaceholder}`
  const summary = isCommand ? [] : item.summary.map(oneLine)
  const differences = item.differences.flatMap((difference) => unifiedDiff(difference, paint))
  const lines = text === '' ? [] : sanitize(text.trimEnd()).split('\n')
  return [head, ...[...summary, ...differences, ...lines].map((line) => `    ${line}`)]
}

function valueText({ changed: _changed, ...fields }: Readonly<Record<string, unknown>>): string {
  const shown = (value: unknown): string =>
    typeof value === 'string' && !value.includes('\n') ? value : JSON.stringify(value, null, 2)
  return Object.entries(fields)
    .map(([name, value]) => `${name}: ${shown(value)}`)
    .join('\n')
}

function linesOf(item: ItemResult, isIgnored: boolean, { verbosity, at, paint }: ResultOptions): string[] {
  const textLines = itemLines(item).flatMap((text) => text.split('\n'))
  // A `no_log` task has only its placeholder to show.
  if (textLines.length === 0 && item.result.censored !== undefined)
    textLines.push(String(item.result.censored))
  const ignored = isIgnored ? ' (ignored)' : ''
  const status = paint(colours[item.status], `${marks[item.status]} ${item.status}${ignored}`)
  const head = `${status} ${hostsPlaceholder}${textLines[0] ? `  ${textLines[0]}` : ''}`
  const differences = item.differences.flatMap((difference) => unifiedDiff(difference, paint))
  const value = verbosity > 1 ? sanitize(JSON.stringify(item.result, null, 2)).split('\n') : []
  const isFailure = item.status === 'failed' && !isIgnored
  const command = verbosity === 1 || isFailure ? commandLines(item) : []
  if (isFailure && at !== undefined && (verbosity > 0 || !item.problems))
    command.push(`task: ${shortLocation(at)}`)
  return [head, ...[...textLines.slice(1), ...command, ...differences, ...value].map((line) => `    ${line}`)]
}

/** Formats a command line, which the summary omits, with its exit code if that is nonzero. */
function commandLines({ result: { cmd, rc } }: ItemResult): string[] {
  if (typeof cmd !== 'string' && !Array.isArray(cmd)) return []
  const code = typeof rc === 'number' && rc !== 0 ? ` (exit code ${rc})` : ''
  return [`cmd: ${oneLine(typeof cmd === 'string' ? cmd : cmd.join(' '))}${code}`]
}
