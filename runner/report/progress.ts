import type { HostTaskResult, RunEvent } from '../events.js'
import { hostRanges } from '../host-ranges.js'
import { isFailure, oneLine, seconds } from './format.js'
import { hostCount } from './host-list.js'

export interface FinishedStep {
  readonly name: string
  readonly hasFailed: boolean
  readonly duration: string
}

export interface Progress {
  handle(event: RunEvent): void
  step(): string
  /** Names the current task and, once it takes long, its pending hosts. */
  task(): string
}

function shortList(names: readonly string[]): string {
  const shown = names.length > 3 ? hostRanges(names.toSorted()) : names.toSorted()
  return shown.length > 3 ? hostCount(names) : shown.join(', ')
}

const newStep = () => ({
  started: performance.now(),
  /** The subjects of each action. */
  actions: new Map<string, Set<string>>(),
  hasChanged: false,
  hasFailed: false,
})

/**
 * Follows the steps of a run. A step is a play or a batch that changes something. It has the name of the play, unless its hosts
 * set the variable `tsplay_step` to an action and its subjects, such as `[restart, web-1]`.
 */
export function createProgress(onFinished: (step: FinishedStep) => void): Progress {
  let [play, batch] = ['', '']
  let step = newStep()
  let task = { name: '', started: 0, pending: new Set<string>() }

  const stepName = (): string =>
    oneLine(
      [...step.actions].map(([action, subjects]) => `${action} ${shortList([...subjects])}`).join('; ') ||
        `${play}${batch}`,
    )

  const finishStep = (): void => {
    const { actions, hasChanged, hasFailed, started } = step
    if (hasChanged || actions.size > 0)
      onFinished({ name: stepName(), hasFailed, duration: seconds(performance.now() - started) })
    step = newStep()
  }

  const record = (result: HostTaskResult): void => {
    task.pending.delete(result.host)
    step.hasChanged ||= result.status === 'changed'
    step.hasFailed ||= isFailure(result) && !result.ignored && !result.rescued
    const { tsplay_step: named } = Object(result.items[0]?.result.ansible_facts) as { tsplay_step?: unknown }
    const [action, ...subjects] = Array.isArray(named) ? named.map(String) : []
    if (action !== undefined)
      step.actions.set(action, new Set([...(step.actions.get(action) ?? []), ...subjects]))
  }

  return {
    handle(event) {
      if (event.type === 'play_finished' || event.type === 'batch_started') finishStep()
      if (event.type === 'play_started') [play, batch] = [event.play, '']
      else if (event.type === 'batch_started') batch = ` (${shortList(event.hosts)})`
      else if (event.type === 'host_finished') record(event.result)
      else if (event.type === 'task_started' && event.task.includes === undefined)
        task = { name: event.task.name, started: performance.now(), pending: new Set(event.hosts) }
    },
    step: stepName,
    task() {
      const waited = performance.now() - task.started
      const isSlow = waited > 2000 && task.pending.size > 0
      return oneLine(
        isSlow ? `${task.name} (${shortList([...task.pending])}; ${Math.round(waited / 1000)} s)` : task.name,
      )
    },
  }
}
