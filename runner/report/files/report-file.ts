import type { HostTaskResult, ItemResult, RunEvent } from '../../events.js'
import { itemLines, notableItems, unifiedDiff } from '../format.js'

/** A report that collects the events of a run and renders them as a file at the end. */
export interface ReportFile {
  handle(event: RunEvent): void
  text(): string
}

/** Creates a report. `now` returns the current time in milliseconds since the epoch. */
export type CreateReport = (now: () => number) => ReportFile

/** Formats the messages, output and differences of a result as plain text. */
export function detailOf(result: HostTaskResult): string {
  return notableItems(result).flatMap(itemText).join('\n')
}

function itemText(item: ItemResult): string[] {
  const command = item.result.cmd
  const line = Array.isArray(command) ? command.join(' ') : command
  return [
    ...itemLines(item),
    ...(item.status === 'failed' && typeof line === 'string' ? [`cmd: ${line}`] : []),
    ...item.differences.flatMap((difference) => unifiedDiff(difference, (_, text) => text)),
  ]
}
