import type { Phrase } from '../../changes.js'
import type { PredictedChange, PredictedTask } from '../../events.js'
import type { Scope } from '../../expression/compiled.js'
import { findModule } from '../../modules/registry.js'
import type { Task } from '../../playbook/plays.js'
import { playbookVariables } from '../../run-names.js'
import { maskLogins, maskText } from '../../secrets/rule/in-text.js'
import { mayChange } from '../resume/rules.js'
import { publicPaths } from './hidden.js'
import type { ItemOutcome } from './task-run.js'

function visiblePhrases(task: Task, { summary, planned }: ItemOutcome, noLog: boolean): Phrase[] {
  const phrases = summary.length > 0 ? (planned?.change?.summary ?? summary) : []
  if (!noLog)
    return phrases.map((each) =>
      typeof each === 'string' ? maskLogins(each) : { ...each, subject: maskLogins(each.subject) },
    )
  // Of a `no_log` task, only the action and a public path are shown.
  const paths = publicPaths(task, planned?.args)
  return phrases.flatMap((each): Phrase[] => {
    if (typeof each === 'string') return []
    const { action, subject } = each
    const loss = each.loss && 'data is deleted'
    if (paths.includes(subject)) return [{ action, subject, loss }]
    return action === 'delete' ? [{ action, subject: 'what no_log hides', loss }] : []
  })
}

/** The arguments of the modules of shipped roles include the state of the cluster, which varies without a change. */
function contentOf({ isShipped, action: { module } }: Task, { planned, differences }: ItemOutcome): unknown {
  if (planned?.change?.content !== undefined) return planned.change.content
  return isShipped && findModule(module.name) !== module ? undefined : [planned?.args, differences]
}

/** Returns the changes that a task would make, or that check mode cannot rule out. */
export function predictedTask(
  task: Task,
  outcomes: readonly ItemOutcome[],
  noLog: boolean,
  scope: () => Scope,
): PredictedTask {
  const changes = outcomes
    .filter(({ status }) => status === 'changed' || (status === 'unknown' && mayChange(task)))
    .map((outcome) => ({
      isUnknown: outcome.status === 'unknown',
      delegate: outcome.effective?.delegate,
      label: noLog ? undefined : outcome.label && maskText(outcome.label),
      phrases: visiblePhrases(task, outcome, noLog),
      content: contentOf(task, outcome),
      writes: noLog || task.keywords.diff ? [] : outcome.differences.map(({ after }) => after),
    }))
  const isListed = changes.length > 0 || outcomes.some(({ says }) => says !== undefined)
  if (!task.isShipped || !isListed) return { changes }
  const variables = scope()
  const topic = variables.lookup(playbookVariables.topic)?.value as string | undefined
  // A script cannot say what it changes, so its task may.
  const described = (change: PredictedChange): PredictedChange => {
    const phrases = change.isUnknown
      ? undefined
      : (variables.lookup(playbookVariables.changes)?.value as Phrase[] | undefined)
    return phrases ? { ...change, phrases } : change
  }
  return { topic, changes: changes.map(described) }
}
