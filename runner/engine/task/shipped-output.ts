import type { HostTaskResult, ItemResult } from '../../events.js'
import { maskProblem } from '../../problems.js'
import { maskSecrets } from '../../secrets/rule/in-data.js'
import { maskFile, maskLogins, maskText } from '../../secrets/rule/in-text.js'
import { readsOnly } from './keywords.js'
import type { TaskRun } from './task-run.js'

/** Objects of an API hold the secrets of others, in any field. Their size would also drown the output. */
const isDocument = (stdout: unknown): stdout is string =>
  typeof stdout === 'string' && /^\s*\{\s*"/.test(stdout)

function maskResult(result: ItemResult['result']): ItemResult['result'] {
  // The facts of roles mask their own secrets.
  const { facts, msg, stdout, stdout_lines: lines, ...others } = result
  const shown = isDocument(stdout) ? `(${stdout.length} characters of JSON)` : maskSecrets('', stdout)
  return {
    ...result,
    ...(typeof msg === 'string' && { msg: maskLogins(msg) }),
    ...(maskSecrets('', others) as object),
    ...(shown !== stdout && {
      stdout: shown,
      ...(lines !== undefined && { stdout_lines: String(shown).split('\n') }),
    }),
  }
}

function maskItem(item: ItemResult): ItemResult {
  if (item.status === 'skipped' && item.label === undefined) return item
  return {
    ...item,
    message: item.message && maskLogins(item.message),
    ...(item.problems && { problems: item.problems.map((each) => maskProblem(each, maskLogins)) }),
    summary: item.summary.map(maskLogins),
    label: item.label && maskText(item.label),
    differences: item.differences.map((each) => ({
      ...each,
      before: maskFile(each.before),
      after: maskFile(each.after),
    })),
    result: maskResult(item.result),
  }
}

/** Masks what looks like a secret in the result of a shipped task. It may come from a host, so no variable has its value. */
export const maskShipped = (result: HostTaskResult): HostTaskResult => ({
  ...result,
  items: result.items.map(maskItem),
})

/** A shipped task that only reads has no live output, because single lines do not show what is a secret. */
export function liveOutputOf({ task, onOutput }: TaskRun): TaskRun['onOutput'] {
  if (!onOutput || !task.isShipped) return onOutput
  return readsOnly(task) ? undefined : (stream, text) => onOutput(stream, maskText(text))
}
