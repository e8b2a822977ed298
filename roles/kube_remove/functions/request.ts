import { pure } from 'tsplay'
import type { Results as BackupResults } from 'tsplay/roles/kube_backup/interface.js'
import type { Results as OwnershipResults } from 'tsplay/roles/kube_cluster/interface.js'
import { backupNotices } from 'tsplay/roles/lib/backup/wipe.js'
import type { Hosts, HostVars } from 'tsplay/roles/lib/cluster/types.js'
import type { LeavingNode } from 'tsplay/roles/lib/membership/leaving.js'
import type { Change, Phase, Request } from 'tsplay/roles/lib/state/request.js'

interface Options {
  /** Set if the command chooses the hosts that join. */
  readonly scale: { readonly stay: Hosts; readonly idle: Hosts } | null
  /** The phases that come before the removal. */
  readonly earlier: readonly Phase[]
  readonly wipes: boolean
  readonly force: boolean
  readonly beforeJoins: boolean
}

/** Returns the changes of a removal. Only a host that was read, and that belongs to this cluster, is wiped. */
export const kubeRemovalRequest = pure(
  (
    leave: readonly LeavingNode[],
    hostvars: HostVars<
      Partial<Pick<OwnershipResults, 'kube_owner'> & Pick<BackupResults, 'kube_server_backups'>>
    >,
    options: Options,
  ): Request => {
    const { scale, earlier, force, beforeJoins } = options
    const leaving = leave
      .filter(({ absent }) => !absent)
      .map(
        ({ name, host, ready, version }): Change => ({
          host: host ?? name,
          node: name,
          action: 'leave',
          drain: ready && version !== null,
        }),
      )
    const former = options.wipes ? [...leave.flatMap(({ host }) => host ?? []), ...(scale?.idle ?? [])] : []
    const wiped = [...new Set(former)].filter((host) => hostvars[host]!.kube_owner?.removable)
    // A node that is replaced stays until its successors have joined.
    const stay = (scale?.stay ?? []).filter((host) => !former.includes(host))
    const phases: Phase[] = [
      ...earlier,
      { name: 'stay', changes: stay.map((host) => ({ host, action: 'none' })) },
      { name: 'leave', changes: leaving },
      {
        name: 'wipe',
        changes: wiped.map((host) => ({
          host,
          action: 'wipe',
          ...backupNotices(host, hostvars[host]!.kube_server_backups?.backups),
        })),
      },
    ]
    return { phases, force, beforeJoins, converges: scale !== null }
  },
)
