import { isAnsibleTask } from '../../kit/ansible-task.js'

/** The lines of a text and their endings: '\n', '\r\n', or '' for an unterminated last line. */
export interface Lines {
  readonly lines: readonly string[]
  readonly endings: readonly string[]
}

export function splitLines(text: string): Lines {
  const found = text.match(/[^\n]*\n|[^\n]+$/g) ?? []
  const endings = found.map((line) => /\r?\n$/.exec(line)?.[0] ?? '')
  return { lines: found.map((line, at) => line.slice(0, line.length - endings[at]!.length)), endings }
}

/** Returns the lines with their endings. */
export const rawLines = ({ lines, endings }: Lines): string[] => lines.map((line, at) => line + endings[at])

/** Ends every line with LF. */
export const withLf = (lines: readonly string[]): string => lines.map((line) => `${line}\n`).join('')

export const areSameLines = (left: readonly string[], right: readonly string[]): boolean =>
  left.length === right.length && left.every((line, at) => line === right[at])

/** Replaces `count` lines at an index. Ansible ends the given lines with LF, also those that were there. */
export function spliceLines(
  task: object,
  before: Lines,
  at: number,
  count: number,
  lines: readonly string[],
): string {
  if (!isAnsibleTask(task)) return joinLines(before, before.lines.toSpliced(at, count, ...lines))
  const raw = rawLines(before)
  return (
    raw
      .slice(0, at)
      .join('')
      .replace(/(?<=[^\n])$/, '\n') +
    withLf(lines) +
    raw.slice(at + count).join('')
  )
}

/**
 * Joins edited lines into text. Existing lines keep their line endings. New lines use the file's line ending, or LF if the
 * endings are mixed or the task is Ansible's.
 */
export function joinLines(before: Lines, after: readonly string[], task: object = {}): string {
  const { endings } = before
  const newline = endings.includes('\r\n') && !endings.includes('\n') && !isAnsibleTask(task) ? '\r\n' : '\n'
  const origins = originsOf(before.lines, after)
  return after
    .map((line, at) => {
      const origin = origins[at]
      const ending = origin === undefined ? newline : endings[origin]!
      return line + (ending === '' && at < after.length - 1 ? newline : ending)
    })
    .join('')
}

/** Maps each new line to its old index, if any. Matches the common prefix and suffix first, then the rest in order. */
function originsOf(before: readonly string[], after: readonly string[]): (number | undefined)[] {
  const maxCommon = Math.min(before.length, after.length)
  let head = 0
  while (head < maxCommon && before[head] === after[head]) head++
  let tail = 0
  while (tail < maxCommon - head && before.at(-1 - tail) === after.at(-1 - tail)) tail++
  const end = before.length - tail
  let next = head
  return after.map((line, at) => {
    if (at < head) return at
    if (at >= after.length - tail) return at - after.length + before.length
    const found = before.indexOf(line, next)
    if (found < 0 || found >= end) return undefined
    next = found + 1
    return found
  })
}
