import type { PredictedChange } from '../../events.js'
import { findModule } from '../../modules/registry.js'
import type { Task } from '../../playbook/plays.js'
import { maskLogins, maskText } from '../../secrets/rule/in-text.js'
import { mayChange } from '../resume/rules.js'
import { publicPaths } from './hidden.js'
import type { ItemOutcome } from './task-run.js'

/** Of a `no_log` task, only a verb with a public path is shown. */
function visiblePhrases(task: Task, { summary, planned }: ItemOutcome): string[] {
  const paths = publicPaths(task, planned?.args)
  return summary.filter((phrase) => paths.includes(phrase.replace(/^(?:create|change|remove) /, '')))
}

/** The arguments of the modules of shipped roles include the state of the cluster, which varies without a change. */
function contentOf({ isShipped, action: { module } }: Task, { planned, differences }: ItemOutcome): unknown {
  if (planned?.change?.content !== undefined) return planned.change.content
  return isShipped && findModule(module.name) !== module ? undefined : [planned?.args, differences]
}

/** Returns the changes that a task would make, or that check mode cannot rule out. */
export function predictedChanges(
  task: Task,
  outcomes: readonly ItemOutcome[],
  noLog: boolean,
): PredictedChange[] {
  return outcomes
    .filter(({ status }) => status === 'changed' || (status === 'unknown' && mayChange(task)))
    .map((outcome) => ({
      isUnknown: outcome.status === 'unknown',
      isShipped: task.isShipped === true,
      delegate: outcome.effective?.delegate,
      label: noLog ? undefined : outcome.label && maskText(outcome.label),
      phrases: noLog ? visiblePhrases(task, outcome) : outcome.summary.map(maskLogins),
      content: contentOf(task, outcome),
      writes: noLog || task.keywords.diff ? [] : outcome.differences.map(({ after }) => after),
    }))
}
