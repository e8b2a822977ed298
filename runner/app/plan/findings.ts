import type { PredictedChange, RunEvent, TaskInfo } from '../../events.js'
import type { Outline } from '../../modules/control/outline.js'
import { debugLines, oneLine, taskTitle } from '../../report/format.js'

export type Mark = Outline['changes'][number]['mark']

/** One line that a task of the check run gives for one host. */
export interface Finding {
  /** The host of the task, and the host that it changes. */
  readonly host: string
  readonly target: string
  /** `ROLE MODULE: TEXT`, which the covers of an outline match. */
  readonly key: string
  readonly text: string
  /** Undefined for a message. */
  readonly change?: PredictedChange & { readonly mark: Mark }
}

function markOf(phrase: string): Mark {
  if (/^(?:ufw )?(?:remove|delete|uninstall|purge|drop)\b/.test(phrase)) return '-'
  return /^(?:ufw )?(?:create|install|add|allow|download|clone)\b/.test(phrase) ? '+' : '~'
}

/** Appends each phrase without a subject, such as `mode 0644 → 0600`, to the one before it. */
function withSubjects(phrases: readonly string[]): string[] {
  const lines: string[] = []
  for (const phrase of phrases)
    lines.push(
      lines.length > 0 && /^(?:mode|owner|group) \S+(?: → \S+)?$/.test(phrase)
        ? `${lines.pop()}, ${phrase}`
        : phrase,
    )
  return lines
}

/** The name of a task describes a command better than its program does. The update of package lists depends on their age. */
const omittedPhrase = /^run |^update the package lists$/

/** Returns a line for each phrase, or else for each line of the label. */
function linesOf(
  task: TaskInfo,
  { phrases, label, isShipped, isUnknown }: PredictedChange,
): [Mark, string][] {
  const name = isShipped ? task.name : taskTitle(task)
  const described = isUnknown ? [] : phrases.filter((phrase) => !omittedPhrase.test(phrase))
  if (described.length > 0)
    return withSubjects(described).map((phrase) => [
      markOf(phrase),
      isShipped ? phrase : `${phrase} (${name})`,
    ])
  const subjects = label?.split('\n') ?? [isShipped ? '' : phrases.join(', ')]
  return subjects.map((subject) => [
    isUnknown ? '?' : markOf(subject),
    subject ? `${name}: ${subject}` : name,
  ])
}

const unknownInclude: PredictedChange = { isUnknown: true, isShipped: false, phrases: [], writes: [] }

/** Returns the changes and the messages of a task on a host. */
export function findingsOf({
  task,
  result,
  predicted,
}: Extract<RunEvent, { type: 'host_finished' }>): Finding[] {
  const { host } = result
  const keyOf = (text: string): string => `${task.role ?? ''} ${task.module}: ${text}`
  const changes = (predicted ?? (result.status === 'unknown' ? [unknownInclude] : [])).flatMap((change) =>
    linesOf(task, change).map(([mark, text]) => ({
      host,
      target: change.delegate ?? host,
      key: keyOf(oneLine(text)),
      text,
      change: { ...change, mark },
    })),
  )
  const messages = result.items.flatMap(debugLines).filter(Boolean)
  return [...changes, ...messages.map((text) => ({ host, target: host, key: keyOf(task.name), text }))]
}
