import type { Diagnostic } from '../../errors.js'
import { booleanOf } from '../../expression/booleans.js'
import type { Compiled } from '../../expression/compiled.js'
import { localNames } from '../../inventory/inventory.js'
import {
  allNodes,
  type Keywords,
  type MetaAction,
  type PlanNode,
  type Play,
  type Task,
} from '../../playbook/plays.js'
import type { Span } from '../../source.js'
import { readsOnly } from '../task/keywords.js'

/** Where the shards run: in processes that the user starts, or in pods. */
export type ShardMode = 'process' | 'pod'

const noShardsHint = 'run this play without shards, or move its work for each host into another playbook'

export function shardProblem(what: string, reason: string, span: Span | undefined): Diagnostic {
  return { code: 'shard', message: `${what} cannot run in shards: ${reason}`, span, hint: noShardsHint }
}

export const controllerProblem = (span?: Span): Diagnostic =>
  shardProblem('a task on the controller', 'it would run in a pod', span)

const reasons = {
  serial: 'each shard would run a batch at the same time',
  max_fail_percentage: 'a shard does not see the failures of other shards',
  any_errors_fatal: 'a failure would not stop the other shards',
  run_once: 'the task would run once in each shard',
  throttle: 'each shard would have its own limit',
  delegate_facts: 'other shards would not get the facts',
}

/** Reports each keyword that is set, unless its value is a constant false. */
function keywordProblems(
  values: { readonly [K in keyof typeof reasons]?: Compiled | undefined },
): Diagnostic[] {
  return Object.entries(reasons).flatMap(([name, why]) => {
    const value = values[name as keyof typeof reasons]
    const isOff =
      name !== 'max_fail_percentage' && value?.constant && booleanOf(value.constant.value) === false
    return value && !isOff ? [shardProblem(`'${name}'`, why, value.span)] : []
  })
}

/** Reports the play keywords that require coordination between hosts. */
export function playProblems({ serial, maxFailPercentage, keywords, span }: Play): Diagnostic[] {
  return keywordProblems({ ...keywords, serial: serial[0], max_fail_percentage: maxFailPercentage }).map(
    // A keyword from ansible.cfg has no span.
    (problem) => ({ ...problem, span: problem.span ?? span }),
  )
}

const metaReasons: Partial<Record<MetaAction, string>> = {
  end_play: 'the other shards would continue',
  end_batch: 'the other shards would continue',
  refresh_inventory: 'each shard could get other hosts',
  clear_host_errors: 'it would not reach the hosts of other shards',
}

const moduleReasons: Readonly<Record<string, string>> = {
  add_host: 'other shards would not get the host',
  group_by: 'the group would lack the hosts of other shards',
  pause: 'the other shards would not wait',
}

const podReasons: Readonly<Record<string, string>> = {
  fetch: 'the files would be lost with the pods',
  set_stats: 'each pod would have its own values',
  set_summary: 'each pod would have its own summary',
}

/** Reports the tasks that require coordination between hosts. A dynamic include is checked later, when it is loaded. */
export function nodeProblems(nodes: readonly PlanNode[], mode: ShardMode): Diagnostic[] {
  return allNodes(nodes).flatMap((node): Diagnostic[] => {
    if (node.kind === 'block') return []
    if (node.kind === 'include') return keywordProblems(node.task.keywords)
    if (node.kind === 'task') return [...keywordProblems(node.keywords), ...taskProblems(node, mode)]
    const reason = metaReasons[node.action]
    return reason ? [shardProblem(`'meta: ${node.action}'`, reason, node.span)] : []
  })
}

function taskProblems(task: Task, mode: ShardMode): Diagnostic[] {
  const { name } = task.action.module
  const reason = moduleReasons[name] ?? (mode === 'pod' ? podReasons[name] : undefined)
  if (reason) return [shardProblem(`'${name}'`, reason, task.span)]
  if (task.action.kind === 'control') return []
  const local = findLocalKeyword(task.keywords)
  if (local && mode === 'pod') return [controllerProblem(local.span)]
  const { delegate_to: delegate } = task.keywords
  return delegate && !local && !readsOnly(task)
    ? [shardProblem("'delegate_to'", 'the shards would lock each other out of that host', delegate.span)]
    : []
}

/** Returns the `delegate_to` or `connection` value that makes a task run on the controller, if any. */
function findLocalKeyword({ delegate_to: delegate, connection }: Keywords): Compiled | undefined {
  if (localNames.has(String(delegate?.constant?.value))) return delegate
  return /(?:^|\.)local$/.test(String(connection?.constant?.value)) ? connection : undefined
}
