import type { Scope } from '../../expression/compiled.js'
import { mayBeAnsible } from '../../expression/language.js'
import type { ApplyHost } from '../../modules/kit/module.js'
import type { Target } from '../../transport/transport.js'
import { createHostRun } from '../host/host.js'
import { createRemote } from '../host/remote.js'
import { taskScope } from '../variables/scope.js'
import { connectionOf, type Effective, environmentOf, readsOnly } from './keywords.js'
import type { TaskRun } from './task-run.js'

/**
 * The host that a task works on: its own, or the one it is delegated to. A delegate is entered with its own
 * connection variables; the task's variables stay those of the original host (Ansible's rule). A module that waits for
 * a host connects by itself.
 * @param quiet what its scripts print is not shown as it comes
 * @throws ConnectError
 */
export async function openHost(
  context: TaskRun,
  scope: Scope,
  effective: Effective,
  quiet = false,
): Promise<ApplyHost> {
  const { run, batch, host, task } = context
  const name = effective.delegate ?? host.name
  const connectionScope = scopeOfTarget(context, scope, name)
  const { target, become } = connectionOf(name, connectionScope, task.keywords, run.options.connection)
  if (target.connection === 'local') run.shard?.checkLocal()
  if (target.password) run.redactor.add(target.password)
  if (become?.password) run.redactor.add(become.password)
  const { action } = task
  const awaits = action.kind !== 'control' && action.module.awaitsHost
  const overlaps = name !== host.name && action.kind === 'module' && action.module.canOverlap
  const isBack = host.returning && name === host.name
  const open = () => (isBack ? run.connections.back(target) : run.connections.to(target))
  const connection = awaits ? undefined : await open()
  const onOutput = effective.noLog || quiet ? undefined : context.onOutput
  return createRemote(connection, {
    name,
    user: connection?.user ?? target.user ?? '',
    become,
    taskOf: overlaps ? host.name : undefined,
    environment: environmentOf(task.keywords, scope),
    directory:
      target.connection === 'local' && mayBeAnsible(task.span.file) ? batch.play.playbookDir : undefined,
    timeoutMs: effective.timeoutMs,
    signal: context.kill,
    stop: context.stop,
    store: run.store,
    ask: run.queryHost,
    connect: (lost, withinMs) => run.connections.again(within(target, withinMs), lost),
    exclusive: !readsOnly(task),
    onOutput,
  })
}

/** The variables that say how a host is entered: the task's, or those of its delegate. */
export function scopeOfTarget({ run, batch, host, task }: TaskRun, scope: Scope, name: string): Scope {
  if (name === host.name) return scope
  return taskScope(run, batch, run.hosts.get(name) ?? createHostRun(name), { role: task.role })
}

/** A script that must answer in time has no more time to connect. */
function within(target: Target, ms: number | undefined): Target {
  if (ms === undefined) return target
  return { ...target, connectTimeoutMs: Math.min(ms, target.connectTimeoutMs ?? ms) }
}
