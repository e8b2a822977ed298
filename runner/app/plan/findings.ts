import { type Phrase, phraseTexts } from '../../changes.js'
import type { PredictedChange, RunEvent, ShownProblem, TaskInfo } from '../../events.js'
import type { PlannedAction } from '../../modules/control/outline.js'
import { messageLines, taskTitle, warningTexts } from '../../report/format.js'

interface Line {
  readonly action: PlannedAction
  readonly text: string
  readonly loss?: string | undefined
}

/** A change, a message or a warning that a task of the check run gives for one host. */
export interface Finding {
  readonly task: TaskInfo
  readonly topic?: string | undefined
  /** The host of the task, and the host that it changes. */
  readonly host: string
  readonly target: string
  /** Whether the task has run for all hosts. */
  readonly once: boolean
  readonly text: string
  readonly change?: PredictedChange & Line
  readonly warning?: ShownProblem
}

/** The name of a task describes a command better than its program does. A refresh depends on the age of a cache. */
function lineOf(phrase: Phrase): Line[] {
  if (typeof phrase === 'string') return [{ action: 'change', text: phrase }]
  const { action, loss } = phrase
  return action === 'run' || action === 'refresh'
    ? []
    : [{ action, loss, text: phraseTexts([phrase]).join(', ') }]
}

/** Returns a line for each phrase. The names of shipped tasks mean nothing to the user, so a plan never has one. */
function shippedLines({ module }: TaskInfo, { phrases, label, isUnknown }: PredictedChange): Line[] {
  const subject = label ? ` (${label.replaceAll('\n', ', ')})` : ''
  if (isUnknown)
    return [{ action: 'unknown', text: `further changes${subject}, which depend on an earlier one` }]
  const described = phrases.flatMap(lineOf)
  if (described.length > 0) return described
  return [{ action: 'change', text: `${phraseTexts(phrases).join(', ') || `run ${module}`}${subject}` }]
}

/** A user's task that does not describe its change is shown by its name. */
function linesOf(task: TaskInfo, change: PredictedChange): Line[] {
  if (task.shipped) return shippedLines(task, task.includes === undefined ? change : unknownInclude)
  const { phrases, label, isUnknown } = change
  const name = taskTitle(task)
  const described = isUnknown ? [] : phrases.flatMap(lineOf)
  if (described.length > 0) return described.map((line) => ({ ...line, text: `${line.text} (${name})` }))
  return (label?.split('\n') ?? [phraseTexts(phrases).join(', ')]).map((subject) => ({
    action: isUnknown ? 'unknown' : 'change',
    text: subject ? `${name}: ${subject}` : name,
  }))
}

const unknownInclude: PredictedChange = { isUnknown: true, phrases: [], writes: [] }

/** Returns the changes, the messages and the warnings of a task on a host. */
export function findingsOf({
  task,
  result,
  prediction,
}: Extract<RunEvent, { type: 'host_finished' }>): Finding[] {
  const { host, items } = result
  const base = { task, topic: prediction?.topic, host, target: host, once: result.once === true }
  const changes = prediction?.changes ?? (result.status === 'unknown' ? [unknownInclude] : [])
  return [
    ...changes.flatMap((change) =>
      linesOf(task, change).map((line) => ({
        ...base,
        target: change.delegate ?? host,
        text: line.text,
        change: { ...change, ...line },
      })),
    ),
    ...items
      .map((item) => ({ ...base, text: messageLines(item).join('\n') }))
      .filter(({ text }) => text !== ''),
    ...items.flatMap((item) =>
      (item.warnings ?? []).map((warning, at) => ({
        ...base,
        text: warningTexts(item)[at]!,
        warning,
      })),
    ),
  ]
}
