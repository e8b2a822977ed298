import type { ServerContext } from '../api/context.js'
import { knobs } from '../core/faults.js'
import { log } from '../core/log.js'
import { leaseKey } from '../store/members.js'
import { localKv } from '../store/store.js'

interface Lease {
  holder: string
}

const leaseOf = (context: ServerContext): Lease | undefined =>
  localKv(context.store).data.get(leaseKey)?.value as Lease | undefined

/** Whether this server holds the lease for managing etcd members. Takes over another server's lease once it has expired. */
export async function holdsLease(context: ServerContext): Promise<boolean> {
  const { nodeName, store } = context
  const holder = leaseOf(context)?.holder
  if (holder === nodeName) return true
  if (holder !== undefined && Date.now() - store.replica.leaderSince < knobs().leaseMs) return false
  const guards = { [leaseKey]: localKv(store).data.get(leaseKey)?.mod ?? 0 }
  await store.txn({ guards, set: { [leaseKey]: { holder: nodeName } satisfies Lease } })
  log('info', 'successfully acquired lease kube-system/k3s-etcd')
  return true
}

/** Releases the lease on a graceful shutdown, so that the next leader does not have to wait. */
export async function releaseLease(context: ServerContext): Promise<void> {
  if (leaseOf(context)?.holder === context.nodeName) await context.store.txn({ del: [leaseKey] })
}

/** Handles the loss of the datastore. The lease holder cannot renew and exits, like k3s. Other servers keep running. */
export function handleLeaseLoss(context: ServerContext): void {
  if (leaseOf(context)?.holder !== context.nodeName) return
  setTimeout(
    () => {
      log('fatal', 'leaderelection lost for k3s-etcd')
      process.exit(1)
    },
    (knobs().leaseMs * 2) / 3,
  )
}
