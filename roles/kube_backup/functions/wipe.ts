import { posix } from 'node:path'
import { pure } from 'tsplay'
import {
  type BackupSource,
  k3sBackupSource,
  kubeadmBackupSource,
  movedBackupsDir,
  type ServerBackup,
} from 'tsplay/roles/lib/backup/wipe.js'
import type { Hosts, HostVars } from 'tsplay/roles/lib/cluster/types.js'
import type { InstallationResult } from 'tsplay/roles/lib/ownership/installations.js'
import type { Distribution } from 'tsplay/roles/lib/ownership/owner.js'
import type { Results } from '../interface.js'

/** Whether a host that was read may have backups. The inventory may list a former server as an agent. */
export const kubeMayHaveBackups = pure(
  (isServer: boolean, found: InstallationResult): boolean =>
    found?.k3s !== undefined &&
    (isServer || found.k3s.role === 'server' || found.kubeadm?.control_plane === true),
)

/** @param directory `kubeadm_backup_host_dir` */
export const kubeBackupSource = pure(
  (distribution: Distribution, host: string, found: InstallationResult, directory?: string): BackupSource =>
    distribution === 'k3s'
      ? k3sBackupSource(host, found!.k3s!)
      : kubeadmBackupSource(host, found?.kubeadm?.cluster ?? null, directory ?? '/var/backups/kubeadm'),
)

const scheduledLosses = (backups: readonly ServerBackup[] = []): string[] =>
  backups.filter(({ kind, fate }) => kind === 'kubeadm' && fate === 'delete').map(({ path }) => path)

/** Returns the paths of the scheduled backups of kubeadm that go with their server. */
export const kubeScheduledLosses = pure(scheduledLosses)

/** Returns the newest of those, or null. */
export const kubeNewestLoss = pure(
  (hosts: Hosts, hostvars: HostVars<Partial<Pick<Results, 'kube_server_backups'>>>) =>
    hosts
      .flatMap((host) =>
        scheduledLosses(hostvars[host]!.kube_server_backups?.backups).map((path) => ({
          host,
          name: posix.basename(path),
        })),
      )
      .sort((a, b) => b.name.localeCompare(a.name))[0] ?? null,
)

/**
 * Returns the directory for the backups that must leave the data directory of k3s, and their pairs of old and new path.
 * It is named after the newest, so that an interrupted run finds it again.
 */
export const kubeBackupMoves = pure((backups: readonly ServerBackup[] = []) => {
  const moved = backups.filter(({ fate }) => fate === 'move')
  const time = new Date(Math.max(0, ...moved.map(({ modified }) => modified)) * 1000)
  return {
    directory: `${movedBackupsDir}/${time.toISOString().slice(0, 19).replaceAll(':', '')}Z`,
    paths: moved.flatMap(({ kind, path }) => [
      path,
      `${kind === 'sqlite' ? 'tsplay' : 'db/snapshots'}/${posix.basename(path)}`,
    ]),
  }
})
