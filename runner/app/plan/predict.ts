import type { Run } from '../../engine/context.js'
import type { Row, RunEvent, Summary } from '../../events.js'
import { type ExitCode, exitCodes, hasFailed } from '../../exit-codes.js'
import { hostList } from '../../host-ranges.js'
import type { Reviewed } from '../../report/brief.js'
import { rowLines } from '../../report/rows.js'
import { engineVariables, playbookVariables } from '../../run-names.js'
import type { Redactor } from '../../secrets/redact.js'
import type { AppOptions } from '../options/options.js'
import type { ProcessContext } from '../process-context.js'
import type { WatchedFiles } from '../resume/watch-files.js'
import { clockOf, type RunClock } from './clock.js'
import { allChanges, type CompletePlan, completePlan, emptyOutline } from './complete-plan.js'
import { type Finding, findingsOf } from './findings.js'
import { planRows } from './text.js'

/** Sees each event before its secrets are masked, and returns the event for the reporters. */
export type Interceptor = (event: RunEvent, run: Run) => RunEvent

/** The loaded playbooks of a command, which it can run several times on the same connections. */
export interface Loaded {
  run(options: AppOptions, context: ProcessContext, intercept?: Interceptor): Promise<ExitCode>
  /** The inventories, playbooks and roles. */
  readonly files: readonly string[]
  /** Returns the files that have changed since they were read. */
  editedFiles(): string[]
  readonly watch: WatchedFiles['watch']
}

/** The result of a run in check mode. */
export interface Prediction {
  readonly exitCode: ExitCode
  readonly isComplete: boolean
  readonly hasChanges: boolean
  readonly plan: CompletePlan
  readonly findings: readonly Finding[]
  /** The printed plan. */
  readonly rows: readonly Row[]
  readonly lines: string[]
  /** The summaries, as the playbook has set them. */
  readonly summaries: readonly Summary[]
  /** The secret of the hosts that the playbook has stored in `tsplay_plan_key`. */
  readonly key: string | undefined
  /** What the user must type instead of yes. */
  readonly confirmation?: string | undefined
  readonly redactor: Redactor
  readonly clock: RunClock
  readonly loadedFiles: readonly string[]
  readonly taskFiles: readonly string[]
}

export const planTitle = 'Plan'

export const redactedTexts = <T extends { readonly text: string }>(
  all: readonly T[],
  redactor: Redactor,
): T[] => all.map((each) => ({ ...each, text: redactor.text(each.text) }))

const usesFile = ({ planOut, planFile }: AppOptions): boolean => (planOut ?? planFile) !== undefined

const textOf = ({ hosts }: Run, variable: string): string | undefined =>
  [...hosts.values()]
    .map(({ variables }) => variables.get(variable)?.value.constant?.value)
    .find((value): value is string => typeof value === 'string' && value !== '')

function conclude(
  { exitCode, stats, summaries = [] }: Extract<RunEvent, { type: 'run_finished' }>,
  run: Run,
  findings: readonly Finding[],
  options: AppOptions,
  startMs: number,
): Omit<Prediction, 'loadedFiles' | 'taskFiles'> {
  const [own, key, { redactor }] = [run.summaries.get(planTitle), textOf(run, playbookVariables.planKey), run]
  const outline = own?.outline ?? emptyOutline
  const unkeyed = 'the saved plan does not compare secrets, because the hosts have no key yet'
  const warnings = [...outline.warnings, ...(usesFile(options) && key === undefined ? [unkeyed] : [])]
  const plan = completePlan({ ...outline, warnings }, findings)
  const isComplete = exitCode === exitCodes.ok || exitCode === exitCodes.wouldChange
  const failed = Object.keys(stats).filter((host) => hasFailed(stats[host]!))
  const all = planRows(plan, options.verbosity > 0)
  const incomplete = `Incomplete: the check ${failed.length > 0 ? `failed on ${hostList(failed)}` : 'has stopped'}.`
  const rows = redactedTexts(isComplete ? all : all.with(-1, { text: incomplete }), redactor)
  return {
    ...{ exitCode: exitCode as ExitCode, isComplete, plan, findings, summaries, key, redactor },
    confirmation: options.asksForName ? textOf(run, playbookVariables.confirmation) : undefined,
    hasChanges: allChanges(plan).length + plan.steps.length > 0,
    clock: clockOf(run, startMs),
    rows,
    lines: rowLines(rows),
  }
}

/** Returns the steps that the real run ticks, and the messages that it does not repeat. */
export function reviewedIn({ plan, findings, redactor }: Prediction): Reviewed {
  const messages = [
    ...plan.risks,
    ...plan.warnings.map(({ cause }) => cause),
    ...plan.notes.flatMap(({ text, isOwn }) => (isOwn ? [] : text)),
    ...findings.flatMap(({ text, topic, warning }) =>
      warning || topic === 'overview' ? text.split('\n') : [],
    ),
  ]
  return {
    steps: redactedTexts(plan.steps, redactor),
    messages: new Set(messages.map(redactor.text)),
  }
}

/** Runs in check mode. The reporters get the complete plan as the last summary. */
export async function predict(
  loaded: Loaded,
  options: AppOptions,
  context: ProcessContext,
): Promise<Prediction> {
  const startMs = Date.now()
  const findings: Finding[] = []
  const taskFiles: string[] = []
  let result: ReturnType<typeof conclude> | undefined
  const intercept: Interceptor = (event, run) => {
    if (event.type === 'host_finished') {
      findings.push(...findingsOf(event))
      return { type: event.type, task: event.task, result: event.result }
    }
    if (event.type !== 'run_finished') return event
    result = conclude(event, run, findings, options, startMs)
    const { summaries, lines, rows, isComplete } = result
    const own = summaries.find((summary) => summary.title === planTitle)
    if (!isComplete && !own) return event
    return {
      ...event,
      summaries: [
        ...summaries.filter((summary) => summary !== own),
        { ...own, title: planTitle, lines, rows },
      ],
    }
  }
  const extraVars = new Map([...options.extraVars, [engineVariables.needsKey, usesFile(options)]])
  const stopWatching = loaded.watch((path) => taskFiles.push(path))
  await loaded.run({ ...options, check: true, extraVars }, context, intercept).finally(stopWatching)
  return { ...result!, loadedFiles: loaded.files, taskFiles }
}
