import type { Compiled } from '../../expression/compiled.js'
import { keywordValue } from '../../playbook/keyword-values.js'
import type { Task } from '../../playbook/plays.js'
import type { Layer } from '../../vars/layers.js'
import type { Batch, Run } from '../context.js'
import type { HostRun } from '../host/host.js'
import { skippedByCondition } from '../task/item.js'
import { firstFalse } from '../task/keywords.js'
import { loopItems } from '../task/loop.js'
import { beginTask, scopeOfTask } from '../task/task.js'
import type { TaskRun } from '../task/task-run.js'
import { taskScope } from '../variables/scope.js'
import type { Lookahead, Watch } from './prefetch.js'
import type { UpcomingTask } from './walk.js'

/**
 * Creates a `Lookahead` that evaluates the tasks after `current` on one host.
 * @param contextOf returns the context that an upcoming task would run in
 */
export function createLookahead(
  run: Run,
  batch: Batch,
  current: Task,
  host: HostRun,
  contextOf: (upcoming: UpcomingTask, run: Run) => TaskRun,
): Lookahead {
  const scopeOf = (
    { role, layers }: Pick<Task, 'role' | 'layers'>,
    extraLayers: readonly Layer[],
    watch: Watch,
  ) => taskScope({ ...run, ...watch }, batch, host, { role, layers, includeLayers: extraLayers })
  /** Returns the first false `when` condition of a task, if any. */
  const falseCondition = (task: Task, layers: readonly Layer[], watch: Watch) => {
    const { when } = task.keywords
    return when.length > 0 && firstFalse(when, scopeOf(task, layers, watch), 'when')
  }
  return {
    included({ task, children, exposes, load, applied }, layers, watch) {
      if (load && !load.summary) return undefined
      if (applied || task.loop || task.keywords.run_once || exposes.length > 0) return undefined
      const condition = falseCondition(task, layers, watch)
      if (condition) return skippedByCondition(condition)
      return load ? load.read({}).children : children
    },
    skipResult({ task, layers }, watch) {
      const condition = falseCondition(task, layers, watch)
      return condition ? skippedByCondition(condition) : undefined
    },
    isEmpty: ({ task, layers }, watch) => loopItems(task, scopeOf(task, layers, watch)).items.length === 0,
    executorOf({ task, layers }, watch) {
      const { run_once, delegate_to, throttle } = task.keywords
      if (throttle || (run_once && run_once.constant?.value !== true)) return 'unknown'
      if (run_once && host !== batch.hosts.find(({ state }) => state === 'active')) return 'another'
      // Never open a new connection just to prefetch.
      const targetHost =
        (delegate_to && keywordValue('delegate_to', delegate_to, scopeOf(task, layers, watch))) ?? host.name
      if (targetHost === 'localhost') return 'host'
      const isConnected = batch.hosts.some(({ name, state }) => name === targetHost && state === 'active')
      return isConnected && usesSameSession(current, task) ? 'host' : 'unknown'
    },
    begin(upcoming, watch) {
      const context = contextOf(upcoming, { ...run, ...watch })
      return beginTask(context, scopeOfTask(context))
    },
  }
}

/** A different login or become user needs a second session, which the host may refuse while the first one is busy. */
function usesSameSession({ keywords: a }: Task, { keywords: b }: Task): boolean {
  const same = (one: Compiled | undefined, other: Compiled | undefined): boolean =>
    one === other || (one?.constant !== undefined && one.constant.value === other?.constant?.value)
  return (
    same(a.become, b.become) &&
    same(a.become_user, b.become_user) &&
    same(a.become_method, b.become_method) &&
    same(a.connection, b.connection) &&
    same(a.remote_user, b.remote_user) &&
    same(a.port, b.port)
  )
}
