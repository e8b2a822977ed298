import type { Scope } from '../../expression/compiled.js'
import { moduleFactName } from '../../expression/jinja/module-facts.js'
import type { Meta } from '../../playbook/plays.js'
import type { Batch, Run } from '../context.js'
import { type HostRun, isRemoved, setState, updateHost } from '../host/host.js'
import { firstFalse } from './keywords.js'

/** The outcome of a meta action: whether it was skipped, and whether it removed the host from the play. */
export interface MetaResult {
  readonly skipped: boolean
  readonly removed: boolean
}

const affectsHostOnly: ReadonlySet<Meta['action']> = new Set([
  'flush_handlers',
  'noop',
  'end_host',
  'end_role',
])

/** Runs a `meta` action. @throws EvaluationError if its condition cannot be evaluated */
export async function performMeta(
  run: Run,
  batch: Batch,
  meta: Meta,
  host: HostRun,
  scope: Scope,
): Promise<MetaResult> {
  if (firstFalse(meta.when, scope, 'when')) return { skipped: true, removed: false }
  if (!affectsHostOnly.has(meta.action)) run.trial?.abort()
  const isEnd = meta.action === 'end_batch' || meta.action === 'end_play'
  if (isEnd) for (const other of batch.hosts) if (other.state === 'active') setState(other, 'finished')
  if (meta.action === 'end_host' && host.state === 'active') setState(host, 'finished')
  if (meta.action === 'end_play') batch.end.play = true
  if (meta.action === 'clear_facts') {
    const variables = new Map([...host.variables].filter(([name]) => !name.startsWith(moduleFactName(''))))
    updateHost(host, { facts: undefined, variables })
    host.factGroups.clear()
  }
  if (meta.action === 'reset_connection') await run.connections.closeHost(host.name)
  if (meta.action === 'clear_host_errors') readmit(run, batch)
  if (meta.action === 'refresh_inventory') run.inventory.refresh()
  return { skipped: false, removed: isEnd || meta.action === 'end_host' }
}

/** Clears the errors of the play's failed and unreachable hosts. As in Ansible, they rejoin at the next play. */
function readmit(run: Run, batch: Batch): void {
  for (const name of batch.allHosts) {
    const host = run.hosts.get(name)
    if (host && isRemoved(host)) setState(host, 'finished')
  }
}
