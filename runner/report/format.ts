import { stripVTControlCharacters, styleText } from 'node:util'
import { createTwoFilesPatch } from 'diff'
import type { Difference, HostTaskResult, ItemResult, TaskInfo, TaskStatus } from '../events.js'
import { withoutCwd } from '../source.js'

/** Colours text, or returns it unchanged if colour is disabled. */
export type Paint = (style: Parameters<typeof styleText>[0], text: string) => string

export function createPaint(colour: boolean): Paint {
  return colour ? (style, text) => styleText(style, text, { validateStream: false }) : (_, text) => text
}

/**
 * Makes text from a host safe for terminals and logs. Removes escape sequences, and replaces carriage returns and other
 * control characters that could move the cursor or forge a line.
 */
export function sanitize(text: string): string {
  return stripVTControlCharacters(text.replace(/\r\n/g, '\n')).replace(
    /[\u0000-\u0008\u000b-\u001f\u007f-\u009f\u2028\u2029]/g,
    '\ufffd',
  )
}

/** Sanitizes text and joins it into one line. */
export function oneLine(text: string): string {
  return sanitize(text)
    .replace(/\s*\n\s*/g, ' ⏎ ')
    .trim()
}

export const marks: Readonly<Record<TaskStatus, string>> = {
  ok: '✔',
  changed: '~',
  skipped: '-',
  failed: '✖',
  unreachable: '✖',
  locked: '✖',
  unknown: '?',
}

export const colours: Readonly<Record<TaskStatus, Parameters<typeof styleText>[0]>> = {
  ok: 'green',
  changed: 'yellow',
  skipped: 'gray',
  failed: 'red',
  unreachable: 'red',
  locked: 'red',
  unknown: 'magenta',
}

export function taskTitle(task: TaskInfo): string {
  const handler = task.handler ? 'handler: ' : ''
  const role = task.role ? `${task.role} : ` : ''
  // An unnamed include shows the file or role that it includes.
  const included = task.includes && task.name === task.module ? ` ${task.includes}` : ''
  return oneLine(`${handler}${role}${task.name}${included}`)
}

/** Whether the task failed or could not run on the host, even if the error is ignored. */
export const isFailure = ({ status }: Pick<ItemResult, 'status'>): boolean =>
  ['failed', 'unreachable', 'locked'].includes(status)

/** Makes a `file:line:col` position relative to the current directory, if it is inside it. */
export function shortLocation(at: string): string {
  return oneLine(withoutCwd(at))
}

export function seconds(ms: number): string {
  return `${(ms / 1000).toFixed(1)} s`
}

/** Formats an item's changes, messages and failure output. The result may be empty. */
export function itemLines(item: ItemResult): string[] {
  const label = item.label === undefined ? '' : `${truncate(oneLine(item.label))}: `
  // In a loop over files, omit the label if the summary already names the file.
  const labelled = (text: string): string =>
    item.label?.startsWith('/') && text.includes(item.label) ? oneLine(text) : `${label}${oneLine(text)}`
  const lines = [...debugLines(item), ...item.summary.map(labelled)]
  if (item.message && item.status !== 'skipped') lines.push(`${label}${sanitize(item.message)}`)
  for (const [at, frame] of new Map(item.problems?.map((each) => [each.at, each.frame])))
    if (at) lines.push(`setting: ${shortLocation(at)}`, sanitize(frame ?? ''))
  if (item.status === 'failed') lines.push(...outputLines(item.result))
  if (item.hint) lines.push(`hint: ${oneLine(item.hint)}`)
  return lines.length > 0 || item.label === undefined ? lines : [label.slice(0, -2)]
}

const maxLabelLength = 100
const truncate = (text: string): string =>
  text.length <= maxLabelLength ? text : `${text.slice(0, maxLabelLength - 1)}…`

function debugLines({ says }: ItemResult): string[] {
  if (says === undefined) return []
  if (Array.isArray(says) && says.every((line) => typeof line === 'string'))
    return ['', ...says.map(sanitize)]
  return [typeof says === 'string' ? says : JSON.stringify(says)].flatMap((text) =>
    sanitize(text).split('\n'),
  )
}

/** Returns the lines that an item prints, without its warnings. */
export function messageLines(item: ItemResult): string[] {
  const lines = debugLines(item)
  return lines.slice(lines[0] === '' ? 1 : 0, lines.length - (item.warnings?.length ?? 0))
}

/** Returns each warning of an item as one message. */
export const warningTexts = ({ says, warnings }: ItemResult): string[] =>
  warnings?.length ? (says as string[]).slice(-warnings.length) : []

/** Returns the last 20 lines of a failed command's stdout and stderr. */
function outputLines(result: Readonly<Record<string, unknown>>): string[] {
  return ['stdout', 'stderr'].flatMap((stream) => {
    const text = result[stream]
    if (typeof text !== 'string' || text.trim() === '' || text.trim() === result.msg) return []
    return sanitize(text.trimEnd())
      .split('\n')
      .slice(-20)
      .map((line) => `${stream}: ${line}`)
  })
}

/** Returns the items worth reporting: those that are neither ok nor skipped, or that have output for the user. */
export function notableItems(result: HostTaskResult): readonly ItemResult[] {
  return result.items.filter(
    (item) => item.says !== undefined || (item.status !== 'ok' && item.status !== 'skipped'),
  )
}

/** The latest patches. Most hosts of a task have the same differences, and comparing texts is slow. */
const recentPatches: (Difference & { readonly lines: readonly string[] })[] = []
const maxRecentPatches = 32

function patchLines({ subject, before, after }: Difference): readonly string[] {
  const known = recentPatches.find(
    (each) => each.subject === subject && each.before === before && each.after === after,
  )
  if (known) return known.lines
  const patch = createTwoFilesPatch(`before: ${subject}`, `after: ${subject}`, before, after, '', '', {
    context: 3,
  })
  const lines = sanitize(patch)
    .split('\n')
    .filter((line) => line !== '' && !/^=+$/.test(line))
  if (recentPatches.unshift({ subject, before, after, lines }) > maxRecentPatches) recentPatches.pop()
  return lines
}

/** Formats a unified diff with three lines of context, as Ansible does. */
export function unifiedDiff(difference: Difference, paint: Paint): string[] {
  return patchLines(difference).map((line) => {
    if (line.startsWith('@@')) return paint('cyan', line)
    if (line.startsWith('+')) return paint('green', line)
    return line.startsWith('-') ? paint('red', line) : line
  })
}
