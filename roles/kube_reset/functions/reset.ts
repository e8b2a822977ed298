import { pure } from 'tsplay'
import { isSameCluster } from 'tsplay/roles/kube_cluster/lib/identity.js'
import type { Hosts, Text } from 'tsplay/roles/kube_cluster/lib/types.js'
import { type InstallationVars, readHosts } from 'tsplay/roles/kube_ownership/lib/installations.js'
import { type Distribution, foundOf } from 'tsplay/roles/kube_ownership/lib/owner.js'
import { deletedClaims } from '../lib/volumes.js'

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

/** Describes the volumes that a wipe deletes from a host, or returns null if there are none. */
export const kubeDeletedVolumes = pure((directories: readonly string[]): Text => {
  const claims = deletedClaims(directories)
  return claims.length === 0 ? null : `deletes the volumes ${claims.join(', ')}`
})
