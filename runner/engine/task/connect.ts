import type { Scope } from '../../expression/compiled.js'
import { mayBeAnsible } from '../../expression/language.js'
import type { ApplyHost } from '../../modules/kit/module.js'
import { dialectOf } from '../../playbook/dialect.js'
import type { Connection, Target } from '../../transport/transport.js'
import { createHostRun } from '../host/host.js'
import { asPeer } from '../host/peer.js'
import { createRemote } from '../host/remote.js'
import { taskScope } from '../variables/scope.js'
import { rememberData, watchHost } from './hidden.js'
import { connectionOf, type EffectiveKeywords, environmentOf, readsOnly } from './keywords.js'
import { liveOutputOf } from './shipped-output.js'
import type { TaskRun } from './task-run.js'

/**
 * Connects to the task's host or its delegate. As in Ansible, a delegate uses its own connection variables, while the task
 * keeps the variables of the original host. For a module that waits for a host, connecting is left to the module.
 * @param quiet if true, script output is not streamed
 * @throws ConnectError
 */
export async function openHost(
  context: TaskRun,
  scope: Scope,
  effective: EffectiveKeywords,
  quiet = false,
): Promise<ApplyHost> {
  const { run, host, task } = context
  const name = effective.delegate ?? host.name
  const login = loginTo(context, scope, name)
  const { target, become } = login
  const { action } = task
  const awaitsHost = action.kind !== 'control' && action.module.awaitsHost
  const isReconnecting = host.mayReconnect && name === host.name
  const open = () => (isReconnecting ? run.connections.reconnect(target) : run.connections.get(target))
  const connection = awaitsHost ? undefined : await open()
  if (run.options.locksFirst) await connection?.lock?.({ become, signal: context.kill, stop: context.stop })
  const remote = remoteOf(context, scope, effective, { ...login, name, connection, quiet })
  const peer = (other: string): ApplyHost =>
    watchHost(
      effective,
      asPeer(
        remoteOf(context, scope, effective, { ...loginTo(context, scope, other), name: other, quiet: true }),
      ),
    )
  return watchHost(effective, Object.assign(remote, { peer }))
}

/** Returns how the task logs in to a host. */
function loginTo(context: TaskRun, scope: Scope, name: string) {
  const { run, task } = context
  const connectionScope = scopeOfTarget(context, scope, name)
  const keywordScope = dialectOf(task.span).delegatesWithTaskVariables ? scope : connectionScope
  const { target, become } = connectionOf(
    name,
    connectionScope,
    task.keywords,
    run.options.connection,
    keywordScope,
  )
  if (target.connection === 'local') run.shard?.checkLocal()
  if (target.password) run.redactor.add(target.password)
  if (become?.password) run.redactor.add(become.password)
  return { target, become }
}

interface Access extends ReturnType<typeof loginTo> {
  readonly name: string
  /** Without it, the first script connects. */
  readonly connection?: Connection | undefined
  readonly quiet: boolean
}

function remoteOf(context: TaskRun, scope: Scope, effective: EffectiveKeywords, access: Access): ApplyHost {
  const { run, batch, host, task } = context
  const { name, target, become, connection, quiet } = access
  const canOverlap = name !== host.name && task.action.kind === 'module' && task.action.module.canOverlap
  return createRemote(connection, {
    name,
    user: connection?.user ?? target.user ?? '',
    become,
    taskOf: canOverlap ? host.name : undefined,
    environment: rememberData(effective, environmentOf(task.keywords, scope)),
    directory:
      target.connection === 'local' && mayBeAnsible(task.span.file) ? batch.play.playbookDir : undefined,
    timeoutMs: effective.timeoutMs,
    signal: context.kill,
    stop: context.stop,
    store: run.store,
    ask: run.queryHost,
    connect: (lost, withinMs) => run.connections.replace(capConnectTimeout(target, withinMs), lost),
    exclusive: !readsOnly(task),
    onOutput: effective.noLog || quiet ? undefined : liveOutputOf(context),
    onWait: effective.noLog ? undefined : context.onWait,
  })
}

/** Returns the scope that provides the connection variables: the task's scope, or the delegate's. */
export function scopeOfTarget(
  { run, batch, host, task, includes }: TaskRun,
  scope: Scope,
  name: string,
): Scope {
  if (name === host.name) return scope
  const own = dialectOf(task.span).delegatesWithTaskVariables && {
    layers: task.layers,
    includeLayers: includes,
  }
  return taskScope(run, batch, run.hosts.get(name) ?? createHostRun(name), { role: task.role, ...own })
}

/** Caps the target's connect timeout at the script's timeout. */
function capConnectTimeout(target: Target, ms: number | undefined): Target {
  if (ms === undefined) return target
  return { ...target, connectTimeoutMs: Math.min(ms, target.connectTimeoutMs ?? ms) }
}
