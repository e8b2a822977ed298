import type { AnyModule, ApplyHost, Change, ResultFields } from '../../modules/kit/module.js'
import type { Task } from '../../playbook/plays.js'

/** Applies a change to a host. */
export type Applier = (
  module: AnyModule,
  host: ApplyHost,
  args: unknown,
  change: Change<unknown>,
) => Promise<ResultFields>

/** Provides the applier for a task, or undefined if the task runs in check mode. */
export interface Appliers {
  for(checkMode: boolean, task: Task): Applier | undefined
}

/**
 * This is the only place that calls a module's `apply`. In check mode, a task gets no applier unless it sets
 * `check_mode: false`, so a forgotten flag check cannot change a host.
 */
export function createAppliers(): Appliers {
  const apply: Applier = (module, host, args, change) => module.apply(host, args, change)
  return { for: (checkMode) => (checkMode ? undefined : apply) }
}
