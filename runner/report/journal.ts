import { eventVersion, type ItemResult, type Reporter, type RunEvent } from '../events.js'
import { notableItems } from './format.js'

/** Texts are truncated to this many characters. */
const maxTextLength = 2000
/** The size limit of a run's journal (16 MiB). Beyond it, only the final event is recorded. */
const maxBytes = 16 * 1024 * 1024

/** A journal entry: an event with its format version and an ISO 8601 timestamp. */
export type JournalEvent = RunEvent & { readonly v: number; readonly time: string }

/**
 * Records a run as one JSON line per event: which tasks ran on which hosts, what changed, and what failed and why.
 * It omits live output, differences and module results, except for the stdout and stderr of failed tasks.
 */
export function createJournal(write: (line: string) => void): Reporter {
  let written = 0
  const line = (event: RunEvent): string =>
    `{"v":${eventVersion},"time":"${new Date().toISOString()}",${JSON.stringify(event).slice(1)}\n`
  return {
    handle(event) {
      const isEnd = event.type === 'run_finished'
      if (event.type === 'host_output' || (written > maxBytes && !isEnd)) return
      const text = line(trimEvent(event))
      written += Buffer.byteLength(text)
      write(
        written > maxBytes && !isEnd
          ? line({
              type: 'message',
              level: 'warning',
              text: 'the journal reached its maximum size: later events are not recorded',
            })
          : text,
      )
    },
  }
}

function trimEvent(event: RunEvent): RunEvent {
  if (event.type === 'host_finished')
    return { ...event, result: { ...event.result, items: notableItems(event.result).map(trimItem) } }
  if (event.type === 'message') return { ...event, text: truncate(event.text) }
  return event.type === 'run_finished' ? { ...event, custom: undefined } : event
}

function trimItem(item: ItemResult): ItemResult {
  const { label, message, says, summary, status, result } = item
  const output = ['stdout', 'stderr'].flatMap((stream) =>
    typeof result[stream] === 'string' ? [[stream, truncate(result[stream], 'end')] as const] : [],
  )
  return {
    ...item,
    label: label && truncate(label),
    message: message && truncate(message),
    summary: summary.slice(0, 100).map((text) => truncate(text)),
    differences: [],
    says:
      typeof says === 'string' || says === undefined
        ? says && truncate(says)
        : truncate(JSON.stringify(says)),
    result: status === 'failed' ? Object.fromEntries(output) : {},
  }
}

/** Truncates a long text, keeping its beginning or its end. */
function truncate(text: string, keep: 'begin' | 'end' = 'begin'): string {
  if (text.length <= maxTextLength) return text
  return keep === 'begin' ? `${text.slice(0, maxTextLength)}…` : `…${text.slice(-maxTextLength)}`
}
