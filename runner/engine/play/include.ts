import { isDeepStrictEqual } from 'node:util'
import { InputError } from '../../errors.js'
import type { HostTaskResult, TaskInfo } from '../../events.js'
import { constant } from '../../expression/compiled.js'
import { readOrUndefined } from '../../expression/jinja/hostvars.js'
import { ModuleFailure } from '../../modules/kit/module.js'
import { dialectOf } from '../../playbook/dialect.js'
import { keywordValue } from '../../playbook/keyword-values.js'
import type { Include, Included } from '../../playbook/plays.js'
import type { Layer } from '../../vars/layers.js'
import type { HostScope } from '../../vars/scope.js'
import type { Batch, Run } from '../context.js'
import { beginRole, type HostRun, setState, setVariable, updateHost } from '../host/host.js'
import { countResult } from '../host/stats.js'
import { addHandlers } from '../task/handlers.js'
import { failedItem } from '../task/item.js'
import { firstFalse } from '../task/keywords.js'
import { loopItems } from '../task/loop.js'
import { loopVariables } from '../task/loop-vars.js'
import { hideVariables } from '../task/redact.js'
import { layerOf } from '../variables/layers.js'
import { taskScope } from '../variables/scope.js'
import type { Iteration, Step, StepResult } from './walk.js'

/** The maximum include depth. Ansible overflows its stack before it reaches this depth. */
const maxDepth = 500

/**
 * Evaluates an include's `when` and `loop` once, and returns the tasks and variables of each iteration.
 * @param isSkipped true if the conditions are already known to be false
 */
export function performInclude(
  run: Run,
  batch: Batch,
  step: Step,
  include: Include,
  host: HostRun,
  info: TaskInfo,
  isSkipped = false,
): StepResult {
  const { task } = include
  const started = performance.now()
  let iterations: Iteration[] = []
  let status: HostTaskResult['status'] = 'ok'
  let items: HostTaskResult['items'] = []
  try {
    if (step.path.length > 2 * maxDepth)
      throw new ModuleFailure(`includes are nested more than ${maxDepth} deep: does a file include itself?`)
    if (!isSkipped) {
      const parts = { role: task.role, layers: task.layers, includeLayers: step.layers }
      const scopeIn = (view: Run): HostScope => taskScope(view, batch, host, parts)
      const hide: HideSecrets = (names, layers) =>
        hideVariables(run, (view) => scopeIn(view).extend(layers), names)
      const scope = scopeIn(run)
      const condition = !task.loop && firstFalse(task.keywords.when, scope, 'when')
      // The strategy ignores an invalid value.
      if (!condition && dialectOf(task.span).allowsIncludeKeywords)
        keywordValue('run_once', task.keywords.run_once, scope)
      if (!condition) iterations = loadIterations(hide, withShardCheck(run, include), scope, host)
    }
    if (iterations.length === 0) status = 'skipped'
  } catch (error) {
    const failed = failedItem(undefined, error)
    status = failed.status
    items = [failed]
  }
  const durationMs = performance.now() - started
  const result: HostTaskResult = { host: host.name, status, ignored: false, items, durationMs }
  const { register } = task
  if (register) setVariable(host, register, constant(registeredValue(include, status, iterations)))
  if (status === 'ok') host.stats.ok += iterations.length
  else countResult(host.stats, result, step.rescuable)
  beginRole(host, task.role, status)
  const isRescued = status === 'failed' && step.rescuable
  run.emit({ type: 'host_finished', task: info, result: isRescued ? { ...result, rescued: true } : result })
  if (status === 'failed' && !isRescued) setState(host, 'failed')
  if (isRescued) updateHost(host, { failure: { task: info.name, result: items[0]?.result } })
  return { failed: status === 'failed', iterations }
}

/** In a sharded run, wraps a dynamic include so that its tasks are checked when they are loaded. */
function withShardCheck({ shard }: Run, include: Include): Include {
  const { load } = include
  if (!shard || !load) return include
  const read: typeof load.read = (names) => {
    const included = load.read(names)
    shard.checkIncluded(included.children)
    return included
  }
  return { ...include, load: { ...load, read } }
}

/** Returns the value that `register` stores for an include, with Ansible's field names. */
function registeredValue(
  { task }: Include,
  status: HostTaskResult['status'],
  iterations: readonly Iteration[],
): Readonly<Record<string, unknown>> {
  const flags = { changed: false, failed: status === 'failed', skipped: status === 'skipped' }
  return task.loop ? { ...flags, results: iterations.map(() => ({ changed: false })) } : flags
}

/** Masks the values of the named variables in one iteration of an include. */
type HideSecrets = (names: readonly string[], layers: readonly Layer[]) => void

function loadIterations(hide: HideSecrets, include: Include, scope: HostScope, host: HostRun): Iteration[] {
  const { task } = include
  if (!task.loop) return [loadIteration(hide, include, scope, host, [], 0)]
  const { items } = loopItems(task, scope)
  return items.flatMap((_, index) => {
    const layers = [layerOf('include-params', loopVariables(task.loopControl, items, index, scope))]
    const inner = scope.extend(layers)
    return firstFalse(task.keywords.when, inner, 'when')
      ? []
      : [loadIteration(hide, include, inner, host, layers, index)]
  })
}

function loadIteration(
  hide: HideSecrets,
  include: Include,
  scope: HostScope,
  host: HostRun,
  layers: readonly Layer[],
  round: number,
): Iteration {
  const included = include.load ? loadDynamicInclude(include.load, scope) : include
  expose(host, included)
  hide(included.secrets, layers)
  return {
    layers: include.applied ? [...layers, appliedLayer(include.applied, scope)] : layers,
    included,
    round,
  }
}

function appliedLayer(applied: NonNullable<Include['applied']>, scope: HostScope): Layer {
  const values = [...applied].map(
    ([name, value]) => [name, readOrUndefined(() => value.evaluate(scope))] as const,
  )
  return layerOf('include-params', new Map(values.filter(([, value]) => value !== undefined)))
}

function expose(host: HostRun, { exposes }: Included): void {
  if (exposes.length === 0) return
  const others = [...host.exposed].filter((layer) => !exposes.includes(layer))
  updateHost(host, { exposed: new Set([...others, ...exposes]) })
}

/**
 * Applies Ansible's rules across all hosts at an include. Hosts share an iteration only if the file and the item match.
 * A role's handlers and public variables apply to the whole batch. Unlike in Ansible, each host keeps its own item order.
 */
export function shareIterations(
  run: Run,
  batch: Batch,
  step: Step,
  hostIterations: (readonly Iteration[])[],
): void {
  const distinct: Iteration[] = []
  const valuesOf = ({ layers }: Iteration) =>
    layers.flatMap(({ vars }) => [...vars.values()].map(({ value }) => value.constant?.value))
  for (const iterations of hostIterations) {
    let next = 0
    for (const iteration of iterations) {
      const isSame = (other: Iteration): boolean =>
        other.included === iteration.included && isDeepStrictEqual(valuesOf(other), valuesOf(iteration))
      while (next < distinct.length && !isSame(distinct[next]!)) next++
      distinct[next] ??= iteration
      iteration.round = next++
    }
  }
  for (const { included, layers } of distinct) {
    for (const host of batch.hosts) expose(host, included)
    if (included.handlers?.length) addHandlers(run, batch, included.handlers, [...step.layers, ...layers])
  }
}

/** Loads an include whose name is only known at run time. @throws ModuleFailure listing the errors in the file */
function loadDynamicInclude({ names, read }: NonNullable<Include['load']>, scope: HostScope): Included {
  const values = Object.fromEntries(names.map(([key, name]) => [key, String(name.evaluate(scope))]))
  try {
    return read(values)
  } catch (error) {
    if (error instanceof InputError) throw new ModuleFailure(error.message)
    throw error
  }
}
