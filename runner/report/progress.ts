import type { HostTaskResult, RunEvent } from '../events.js'
import { hostList } from '../host-ranges.js'
import { playbookVariables } from '../run-names.js'
import { isFailure, oneLine, seconds } from './format.js'
import { type Checklist, createChecklist, type PlannedStep } from './steps.js'

export interface FinishedStep {
  readonly name: string
  readonly hasFailed: boolean
  readonly duration: string
}

export interface Progress {
  handle(event: RunEvent): void
  /** Follows steps that the run has planned itself. They are not all that it changes, so later plays are named again. */
  follow(steps: readonly PlannedStep[]): void
  step(): string
  /** Names the current task, or what it waits for, and, once it takes long, its pending hosts. */
  task(): string
}

const newBatch = (hosts: readonly string[]) => ({
  hosts,
  /** The subjects of each action. */
  actions: new Map<string, Set<string>>(),
  hasRun: false,
  changed: new Set<string>(),
  hasFailed: false,
})

const checklistOf = (steps: readonly PlannedStep[]): Checklist | undefined =>
  steps.some(({ turns }) => turns.length > 0) ? createChecklist(steps) : undefined

/**
 * Follows the steps of a run: those of its plan, or else each play or batch that changes something. That has the name of the
 * play, unless its hosts set the variable `tsplay_step` to an action and its subjects, such as `[restart, web-1]`.
 */
export function createProgress(
  planned: readonly PlannedStep[],
  onFinished: (step: FinishedStep) => void,
): Progress {
  let checklist = checklistOf(planned)
  let isComplete = true
  let play = { name: '', phase: '', isRolling: false }
  let batch = newBatch([])
  let started = performance.now()
  let task = { name: '', started: 0, pending: new Set<string>() }

  const proofOf = (subject: string): 'name' | 'change' | undefined => {
    // A failure belongs to the step, even before the step has begun.
    if (batch.hasFailed || [...batch.actions.values()].some((subjects) => subjects.has(subject)))
      return 'name'
    return batch.changed.has(subject) ? 'change' : undefined
  }

  const turns = (): PlannedStep['turns'] =>
    [[play.phase, batch.hosts] as const, ...batch.actions].flatMap(([phase, subjects]) =>
      [...subjects].map((subject) => ({ phase, subject, proof: proofOf(subject) })),
    )

  const batchName = (): string =>
    [...batch.actions].map(([action, subjects]) => `${action} ${hostList([...subjects])}`).join('; ') ||
    `${play.name}${play.isRolling ? ` (${hostList(batch.hosts)})` : ''}`

  const report = (): void => {
    const { actions, changed, hasFailed } = batch
    const names = checklist?.tick(turns()) ?? (changed.size + actions.size > 0 ? [batchName()] : [])
    for (const name of names)
      onFinished({ name: oneLine(name), hasFailed, duration: seconds(performance.now() - started) })
    // The time of a planned step includes its preparation.
    if (!checklist || names.length > 0) started = performance.now()
    if (!isComplete && checklist?.isDone()) checklist = undefined
  }

  const finishBatch = (): void => {
    if (batch.hasRun && !batch.hasFailed) report()
    batch = newBatch([])
  }

  const record = (result: HostTaskResult): void => {
    task.pending.delete(result.host)
    batch.hasRun ||= result.status !== 'skipped'
    if (result.status === 'changed') batch.changed.add(result.host)
    if (!batch.hasFailed && isFailure(result) && !result.ignored && !result.rescued) {
      // The error and its remedy follow the step.
      batch.hasFailed = true
      report()
    }
    const named: unknown = Object(result.items[0]?.result.ansible_facts)[playbookVariables.step]
    const [action, ...subjects] = Array.isArray(named) ? named.map(String) : []
    if (action !== undefined)
      batch.actions.set(action, new Set([...(batch.actions.get(action) ?? []), ...subjects]))
  }

  return {
    handle(event) {
      if (event.type === 'play_finished' || event.type === 'batch_started') finishBatch()
      if (event.type === 'play_started' || event.type === 'batch_started') batch = newBatch(event.hosts)
      if (event.type === 'play_started')
        play = { name: event.play, phase: event.phase ?? '', isRolling: false }
      else if (event.type === 'batch_started') play.isRolling = true
      else if (event.type === 'host_finished') record(event.result)
      else if (event.type === 'waiting') task.name = `waiting for ${event.subject}`
      else if (event.type === 'task_started' && event.task.includes === undefined)
        task = { name: event.task.name, started: performance.now(), pending: new Set(event.hosts) }
    },
    follow(steps) {
      checklist = checklistOf(steps)
      isComplete = false
    },
    step: () => oneLine(checklist?.current(turns()) ?? batchName()),
    task() {
      const waited = performance.now() - task.started
      const isSlow = waited > 2000 && task.pending.size > 0
      return oneLine(
        isSlow ? `${task.name} (${hostList([...task.pending])}; ${Math.round(waited / 1000)} s)` : task.name,
      )
    },
  }
}
