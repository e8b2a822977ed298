import { didYouMean, type Report } from '../../errors.js'
import type { Compiled } from '../../expression/compiled.js'
import { becomeMethods } from '../../inventory/target.js'
import type { Span } from '../../source.js'
import { type KeywordName, wantedInstead } from '../keyword-values.js'
import type { Keywords, Play, Task } from '../plays.js'
import { overridableKeywords } from '../read/inherit.js'

/** Validates a keyword's value. Returns a description of the expected value, or undefined if it is valid. */
type Rule = (value: unknown) => { readonly wanted: string; readonly hint?: string | undefined } | undefined

const port: Rule = (value) => {
  const isPort = /^\d+$/.test(String(value)) && Number(value) >= 1 && Number(value) <= 65_535
  return isPort ? undefined : { wanted: 'a port from 1 to 65535' }
}

const batch: Rule = (value) =>
  (Array.isArray(value) && value.every(Array.isArray)) ||
  (Array.isArray(value) ? value : [value]).every((size) =>
    /^(?:-?\d+|\d+(?:\.\d+)?%)$/.test(String(size).trim()),
  )
    ? undefined
    : { wanted: 'a number or a percentage' }

function oneOf(...known: readonly string[]): Rule {
  return (value) => {
    if (known.includes(String(value))) return undefined
    const guess = didYouMean(String(value), known)
    return { wanted: `one of ${known.join(', ')}`, hint: guess && `did you mean '${guess}'?` }
  }
}

/** The rules that are narrower than the type of a keyword. */
const keywordRules: Partial<Record<KeywordName, Rule>> = {
  become_method: oneOf(
    ...becomeMethods,
    'ansible.builtin.sudo',
    'ansible.builtin.su',
    'community.general.doas',
  ),
  connection: oneOf(
    'ssh',
    'local',
    'smart',
    'paramiko',
    'paramiko_ssh',
    'ansible.builtin.ssh',
    'ansible.builtin.local',
  ),
  port,
  serial: batch,
}

/** Reports invalid constant values in a task's keywords. `seen` avoids checking shared keywords twice. */
export function checkTaskValues(task: Task, seen: Set<Keywords>, report: Report): void {
  const { keywords, loopControl } = task
  if (!seen.has(keywords)) for (const name of overridableKeywords) check(name, keywords[name], report)
  seen.add(keywords)
  check('retries', task.retries, report)
  check('delay', task.delay, report)
  check('async', task.async, report)
  check('poll', task.poll, report)
  check('pause', loopControl.pause, report)
  check('extended', loopControl.extended, report)
  check('extended_allitems', loopControl.extendedAllItems, report)
}

export function checkPlayValues(play: Play, report: Report): void {
  for (const size of play.serial) check('serial', size, report)
  check('max_fail_percentage', play.maxFailPercentage, report)
  check('force_handlers', play.forceHandlers, report)
}

/** Rejects `run_once` and `max_fail_percentage` outside the linear strategy, since both need hosts to run in lockstep. */
export function checkStrategy(play: Play, tasks: readonly Task[], report: Report): void {
  if (play.strategy === 'linear') return
  const reportUnsupported = (name: string, { span }: { readonly span?: Span | undefined }): void =>
    report({
      code: 'unsupported-key',
      message: `'${name}' cannot be used with 'strategy: ${play.strategy}', because hosts do not wait for each other`,
      span,
      hint: "use 'strategy: linear' for the play",
    })
  if (play.maxFailPercentage) reportUnsupported('max_fail_percentage', play.maxFailPercentage)
  const runOnceValues = new Set(tasks.flatMap(({ keywords }) => keywords.run_once ?? []))
  for (const each of runOnceValues) if (each.constant?.value === true) reportUnsupported('run_once', each)
  for (const { action, span } of tasks)
    if (action.kind === 'control' && action.module.once) reportUnsupported(action.module.name, { span })
}

function check(name: KeywordName, compiled: Compiled | undefined, report: Report): void {
  const value = compiled?.constant?.value
  if (value === undefined || value === null) return
  const wanted = wantedInstead(name, compiled!)
  const problem: ReturnType<Rule> = wanted ? { wanted } : keywordRules[name]?.(value)
  if (problem)
    report({
      code: 'structure',
      message: `'${name}' must be ${problem.wanted}, not ${JSON.stringify(value)}`,
      span: compiled!.span,
      hint: problem.hint,
    })
}
