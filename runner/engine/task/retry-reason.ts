import type { Compiled } from '../../expression/compiled.js'
import { conditionText } from './keywords.js'
import type { ItemOutcome } from './task-run.js'

const maxLength = 160

/** Returns a one-line retry reason: the failure and its last output line, the name of a wait, or the false `until` condition. */
export function retryReason(
  { status, message, result }: ItemOutcome,
  unmet: Compiled | undefined,
  title: string,
): string {
  if (status !== 'failed' && /^wait /i.test(title)) return truncate(title.replace(/^wait/i, 'waiting'))
  if (status !== 'failed') return unmet ? `\`${truncate(conditionText(unmet))}\` is false` : truncate(title)
  const lastOutput = lastLine(result.stderr) || lastLine(result.stdout)
  const isExit = typeof result.rc === 'number' && (!message || message === 'non-zero return code')
  const summary = isExit ? `exit code ${result.rc}` : (message ?? '')
  return truncate(isExit && lastOutput ? `${summary}: ${lastOutput}` : summary)
}

const lastLine = (text: unknown): string =>
  typeof text === 'string' ? (text.trimEnd().split('\n').at(-1) ?? '').trim() : ''

function truncate(text: string): string {
  const line = text.trim().replaceAll(/\s+/g, ' ')
  return line.length > maxLength ? `${line.slice(0, maxLength)}…` : line
}
