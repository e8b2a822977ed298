import type { Run } from '../engine/context.js'
import { usage } from '../errors.js'
import type { Reporter, RunEvent } from '../events.js'
import { type ExitCode, exitCodes } from '../exit-codes.js'
import type { OutlinedSummary } from '../modules/control/outline.js'
import { rowLines } from '../report/rows.js'
import { engineVariables } from '../run-names.js'
import type { Redactor } from '../secrets/redact.js'
import type { AppOptions } from './options/options.js'
import type { Loaded } from './plan/predict.js'
import type { ProcessContext } from './process-context.js'

const title = 'Result'

/** Keeps a reporter from printing the result, and the empty plan of a command that only reads. */
export const withoutResult = (reporter: Reporter): Reporter => ({
  handle(event) {
    if (event.type !== 'run_finished' || !event.summaries?.some((each) => each.title === title))
      return reporter.handle(event)
    reporter.handle({
      ...event,
      summaries: event.summaries.filter((each) => ![title, 'Plan'].includes(each.title)),
    })
  },
})

function resultText(
  { lines, rows, data, secret }: OutlinedSummary,
  format: AppOptions['result'],
  redactor: Redactor,
  width: number | undefined,
): string {
  if (secret) return lines.join('\n')
  if (format === 'json') return JSON.stringify(redactor.clean(data ?? null), null, 2)
  const shown = rows ?? lines.map((text) => ({ text, isVerbatim: true }))
  return rowLines(
    shown.map((row) => ({ ...row, text: redactor.text(row.text) })),
    undefined,
    width,
  ).join('\n')
}

/** Collects the result of a run, and decides where its other output goes. */
function createOutput(format: AppOptions['result'], { stdout, stderr }: ProcessContext) {
  const held: string[] = []
  let result: string | undefined
  let target: ProcessContext['stderr'] = stdout
  /** A user's own playbook or role may set no result. Its messages then stay on stdout. */
  let mayBeOwn = false
  const aside = stdout.isTTY ? stdout : stderr
  return {
    stream: {
      isTTY: stdout.isTTY,
      columns: stdout.columns,
      write: (text: string) => (result !== undefined || mayBeOwn ? held.push(text) : aside.write(text)),
    },
    observe(event: RunEvent, run: Run): void {
      const summary = run.summaries.get(title)
      if (summary) result ??= resultText(summary, format, run.redactor, stdout.columns || undefined)
      if (summary?.empty && format === 'text') target = stderr
      mayBeOwn ||= format === 'text' && !stdout.isTTY && isOutput(event)
    },
    /** @returns whether there was a result */
    finish(): boolean {
      if (result === undefined) stdout.write(held.join(''))
      else {
        target.write(`${result}\n`)
        aside.write(held.join(''))
      }
      return result !== undefined
    },
  }
}

const isOutput = (event: RunEvent): boolean =>
  event.type === 'host_finished'
    ? event.result.items.some(({ says }) => says !== undefined)
    : event.type === 'run_finished' && event.exitCode === exitCodes.ok

/** Makes each run print the summary `Result` to stdout, and all else to stderr. */
export const withResult = (loaded: Loaded): Loaded => ({
  ...loaded,
  async run(options, context, intercept): Promise<ExitCode> {
    // A variable has requested a change, and the user has agreed.
    if (context.reviewed) return loaded.run({ ...options, result: undefined }, context, intercept)
    const output = createOutput(options.result, context)
    const extraVars = new Map([...options.extraVars, [engineVariables.result, true]])
    const exitCode = await loaded.run(
      { ...options, extraVars },
      { ...context, stdout: output.stream },
      (event, run) => {
        output.observe(event, run)
        return intercept?.(event, run) ?? event
      },
    )
    if (output.finish() || options.result === 'text' || exitCode !== exitCodes.ok) return exitCode
    throw usage(
      'the run has no result to print',
      'leave out options that change the cluster. If you have copied its playbook or a role, copy it again',
    )
  },
})
