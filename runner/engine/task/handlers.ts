import { type Compiled, EvaluationError } from '../../expression/compiled.js'
import { dialectOf, textIn } from '../../playbook/dialect.js'
import { keywordValue } from '../../playbook/keyword-values.js'
import { type Handler, type Task, taskOfHandler } from '../../playbook/plays.js'
import type { Layer } from '../../vars/layers.js'
import type { HostScope } from '../../vars/scope.js'
import type { Batch, Run } from '../context.js'
import type { HostRun } from '../host/host.js'
import { taskScope } from '../variables/scope.js'
import { failedItem } from './item.js'
import { isEvaluatedFirst, type Notification, notificationsOf } from './keywords.js'
import type { ItemOutcome, TaskRun } from './task-run.js'

/**
 * Marks the handlers of a changed task as notified. They match by name, by `role : name`, or by a `listen` topic.
 * @throws EvaluationError if no handler matches
 */
export function notify(
  run: Run,
  batch: Batch,
  task: Task,
  host: HostRun,
  scope: HostScope,
  itemNotifications: readonly Notification[],
): void {
  const remaining = task.notify.filter((name) => !isEvaluatedFirst(name) && !dependsOnItem(task, name))
  const caller = dialectOf(task.span).letsHandlersNotifyThemselves ? undefined : task
  for (const { name, span } of [...notificationsOf(remaining, scope), ...itemNotifications]) {
    const matches = handlersFor(run, batch, host, name, caller)
    if (!matches) throw new EvaluationError(`no handler of this play is named '${name}'`, span)
    for (const handler of matches) host.notified.add(handler)
    if (!handlersOf(batch).some((handler) => taskOfHandler(handler) === task)) host.notifications.add(name)
  }
}

export const handlersOf = ({ play, includedHandlers }: Batch): readonly Handler[] =>
  includedHandlers.length > 0 ? [...play.handlers, ...includedHandlers] : play.handlers

/** Returns the handlers that a name or topic notifies, excluding `caller`. Returns undefined if none matches. */
function handlersFor(run: Run, batch: Batch, host: HostRun, wanted: string, caller?: Task) {
  const nameOf = (handler: Task) => renderName(run, batch, handler, host)
  const matches = handlersOf(batch)
    .map(taskOfHandler)
    .filter((handler) => matchesName(handler, nameOf, wanted))
  if (matches.length === 0) return undefined
  const others = matches.filter((handler) => handler !== caller)
  const listeners = others.filter(({ listen }) => listen.includes(wanted))
  const isHidden = (
    handler: Task,
    name = dialectOf(handler.span).runsOneListenerPerName && nameOf(handler),
  ): boolean =>
    Boolean(name) && pickByPrecedence(listeners.filter((other) => nameOf(other) === name)) !== handler
  const matchedByName = pickByPrecedence(others.filter((handler) => !listeners.includes(handler)))
  return [...listeners.filter((handler) => !isHidden(handler)), ...(matchedByName ? [matchedByName] : [])]
}

/** Adds the handlers of an included role. Ansible resolves handlers at flush time, so earlier notifications match too. */
export function addHandlers(
  run: Run,
  batch: Batch,
  handlers: readonly Handler[],
  outerLayers: Layer[],
): void {
  const notifiedHandlers = (host: HostRun): Task[] =>
    [...host.notifications].flatMap((name) => handlersFor(run, batch, host, name) ?? [])
  for (const host of batch.hosts) for (const handler of notifiedHandlers(host)) host.notified.delete(handler)
  for (const handler of handlers) {
    const task = { ...taskOfHandler(handler), around: outerLayers }
    batch.includedHandlers.push(handler.kind === 'task' ? task : { ...handler, task })
  }
  for (const host of batch.hosts) for (const handler of notifiedHandlers(host)) host.notified.add(handler)
}

/** Adds the `notify` names that depend on the loop item to a changed outcome. Fails the item if one cannot be evaluated. */
export function withNotifications({ task }: TaskRun, scope: HostScope, outcome: ItemOutcome): ItemOutcome {
  const names = task.notify.filter((name) => !isEvaluatedFirst(name) && dependsOnItem(task, name))
  if (outcome.status !== 'changed' || names.length === 0) return outcome
  try {
    return { ...outcome, notifies: notificationsOf(names, scope) }
  } catch (error) {
    return { ...failedItem(outcome.label, error), effective: outcome.effective }
  }
}

function dependsOnItem({ loop, loopControl }: Task, { names }: Compiled): boolean {
  const loopVarNames = [loopControl.loopVar, loopControl.indexVar, 'ansible_loop', 'ansible_loop_var']
  return loop !== undefined && loopVarNames.some((name) => name !== undefined && names.has(name))
}

function matchesName(handler: Task, nameOf: (handler: Task) => string | undefined, wanted: string): boolean {
  if (handler.listen.includes(wanted)) return true
  const name = nameOf(handler)
  return name !== undefined && (name === wanted || `${handler.role?.name} : ${name}` === wanted)
}

/** Renders a handler's name for a host. As in Ansible, a name that cannot be rendered matches nothing. */
function renderName(
  run: Run,
  batch: Batch,
  { name, role, layers, around = [] }: Task,
  host: HostRun,
): string | undefined {
  if (!name || name.constant)
    return name && textIn(dialectOf(name.span), name.constant!.exact ?? name.constant!.value)
  try {
    return keywordValue('name', name, taskScope(run, batch, host, { role, layers, includeLayers: around }))
  } catch (error) {
    if (error instanceof EvaluationError) return undefined
    throw error
  }
}

/** Picks among handlers with the same name. The last source wins (roles, then the play); within it, the first handler. */
function pickByPrecedence(handlers: readonly Task[]): Task | undefined {
  const last = handlers.at(-1)
  return handlers.find(({ role, around }) => role === last?.role && around === last?.around)
}

/**
 * Yields each notified handler once, in definition order. As in Ansible, a handler notified by a later handler waits for the
 * next flush, so handlers that notify each other cannot loop forever.
 */
export function* takeNotified(
  handlers: readonly Handler[],
  host: HostRun,
): Generator<readonly [index: number, handler: Handler]> {
  host.notifications.clear()
  for (const entry of handlers.entries()) if (host.notified.delete(taskOfHandler(entry[1]))) yield entry
}
