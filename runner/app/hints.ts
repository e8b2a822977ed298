import type { ItemResult, Reporter, RunEvent } from '../events.js'
import { maskProblem } from '../problems.js'

type Rewrite = (text: string) => string

function rewriteItem(item: ItemResult, rewrite: Rewrite): ItemResult {
  const { message, hint, says, problems, warnings } = item
  const line = (value: unknown): unknown => (typeof value === 'string' ? rewrite(value) : value)
  return {
    ...item,
    ...(message !== undefined && { message: rewrite(message) }),
    ...(hint !== undefined && { hint: rewrite(hint) }),
    ...(problems && { problems: problems.map((each) => maskProblem(each, rewrite)) }),
    ...(warnings && { warnings: warnings.map((each) => maskProblem(each, rewrite)) }),
    ...(says !== undefined && { says: Array.isArray(says) ? says.map(line) : line(says) }),
  }
}

function rewriteEvent(event: RunEvent, rewrite: Rewrite): RunEvent {
  if (event.type === 'host_finished') {
    const items = event.result.items.map((item) => rewriteItem(item, rewrite))
    return { ...event, result: { ...event.result, items } }
  }
  if (event.type === 'message' && !event.diagnostic) return { ...event, text: rewrite(event.text) }
  if (event.type !== 'run_finished' || !event.summaries) return event
  return { ...event, summaries: event.summaries.map((each) => ({ ...each, lines: each.lines.map(rewrite) })) }
}

/** Rewrites the messages that a reporter gets. Differences, results and the output of hosts stay as they are. */
export const withHints = (reporter: Reporter, rewrite: Rewrite | undefined): Reporter =>
  rewrite ? { handle: (event) => reporter.handle(rewriteEvent(event, rewrite)) } : reporter
