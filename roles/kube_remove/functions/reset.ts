import { pure } from 'tsplay'
import type { Results as BackupResults } from 'tsplay/roles/kube_backup/interface.js'
import type { Results as OwnershipResults, Results } from 'tsplay/roles/kube_cluster/interface.js'
import { backupNotices } from 'tsplay/roles/lib/backup/wipe.js'
import { isSameCluster } from 'tsplay/roles/lib/cluster/identity.js'
import type { Hosts, HostVars, Text } from 'tsplay/roles/lib/cluster/types.js'
import { deletedClaims, volumeLines } from 'tsplay/roles/lib/membership/reset-volumes.js'
import { type InstallationVars, readHosts } from 'tsplay/roles/lib/ownership/installations.js'
import { type Distribution, foundOf } from 'tsplay/roles/lib/ownership/owner.js'
import type { Change, Request } from 'tsplay/roles/lib/state/request.js'
import type { State } from 'tsplay/roles/lib/state/state.js'
import type { Volume } from 'tsplay/roles/lib/volumes/volumes.js'

/** Returns the hosts that are nodes of another cluster than any of the servers. Without a server's cluster, there are none. */
export const kubeOtherNodes = pure(
  (input: {
    kube_distribution: Distribution
    kube_servers: Hosts
    ansible_play_hosts: Hosts
    hostvars: InstallationVars
  }): string[] => {
    const clustersOf = (names: Hosts) =>
      readHosts(names, input.hostvars).flatMap(([name, host]) => {
        const cluster = host && foundOf(host, input.kube_distribution).cluster
        return cluster ? [{ name, cluster }] : []
      })
    const servers = clustersOf(input.kube_servers)
    return clustersOf(servers.length > 0 ? input.ansible_play_hosts : [])
      .filter(({ cluster }) => !servers.some((server) => isSameCluster(server.cluster, cluster)))
      .map(({ name }) => name)
  },
)

/** Describes the volumes that a wipe deletes from a host, or returns null if there are none. @param moving the PVs that leave it before */
export const kubeDeletedVolumes = pure(
  (directories: readonly string[], moving: readonly string[] = []): Text => {
    const claims = deletedClaims(
      directories.filter((line) => !moving.some((name) => line.includes(`/${name}_`))),
    )
    return claims.length === 0 ? null : `deletes the volumes ${claims.join(', ')}`
  },
)

type Scanned = HostVars<Partial<Pick<Results, 'kube_volume_directories'>>>

const directoriesOf = (hostvars: Scanned, host: string) =>
  hostvars[host]!.kube_volume_directories?.stdout_lines ?? []

/** Returns the changes of a reset. */
export const kubeResetRequest = pure(
  (
    state: State,
    hosts: Hosts,
    hostvars: Scanned &
      HostVars<Partial<Pick<OwnershipResults, 'kube_owner'> & Pick<BackupResults, 'kube_server_backups'>>>,
    { force, ...reset }: NonNullable<Request['reset']> & { force: boolean },
  ): Request => {
    const changes = hosts.map((host): Change => {
      if (hostvars[host]!.kube_owner?.state === 'unreachable')
        return { host, action: 'none', advice: `${host} is unreachable, so it is not reset` }
      return {
        host,
        action: 'wipe',
        note: kubeDeletedVolumes(directoriesOf(hostvars, host)),
        condition: state.hosts[host]?.role ? undefined : 'if it has leftovers',
        exempt: 'the cluster is removed',
        ...backupNotices(host, hostvars[host]!.kube_server_backups?.backups),
      }
    })
    const withVolumes = hosts.filter((host) => deletedClaims(directoriesOf(hostvars, host)).length > 0)
    return { phases: [{ name: 'wipe', changes }], force, reset: { ...reset, withVolumes } }
  },
)

/** Names the volumes that a reset deletes or leaves. `volumes` is undefined if they could not be read. */
export const kubeResetVolumes = pure(
  (state: State, hosts: Hosts, hostvars: Scanned, volumes?: readonly Volume[]): string[] => {
    const wiped = hosts.map((name) => {
      const identity = state.hosts[name]?.identity
      const node = identity ? (identity.joined ? identity.node : undefined) : name.toLowerCase()
      return { name, node, directories: directoriesOf(hostvars, name) }
    })
    return volumeLines(wiped, volumes)
  },
)
