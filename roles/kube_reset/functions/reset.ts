import { pure } from 'tsplay'
import { isSameCluster } from 'tsplay/roles/kube_cluster/lib/identity.js'
import type { Hosts, Text } from 'tsplay/roles/kube_cluster/lib/types.js'
import { type InstallationVars, readHosts } from 'tsplay/roles/kube_ownership/lib/installations.js'
import { type Distribution, foundOf, joins } from 'tsplay/roles/kube_ownership/lib/owner.js'
import { deletedClaims } from '../lib/volumes.js'

/**
 * Returns the hosts that are nodes of a cluster without a server in the inventory. A node that joins one of the inventory's
 * addresses is left from an earlier cluster of the same servers.
 */
export const kubeForeignNodes = pure(
  (input: {
    kube_distribution: Distribution
    kube_servers: Hosts
    ansible_play_hosts: Hosts
    hostvars: InstallationVars
    kube_server_names: Readonly<Record<string, readonly string[]>>
    api_endpoint: string
  }): string[] => {
    const { kube_distribution: distribution, hostvars } = input
    const known = readHosts(input.kube_servers, hostvars).flatMap(
      ([, host]) => (host && foundOf(host, distribution).cluster) ?? [],
    )
    const endpoints = [...Object.values(input.kube_server_names).flat(), input.api_endpoint]
    return readHosts(input.ansible_play_hosts, hostvars).flatMap(([name, host]) => {
      const cluster = host && foundOf(host, distribution).cluster
      if (!cluster || known.length === 0 || known.some((each) => isSameCluster(each, cluster))) return []
      return joins(host, distribution, endpoints) ? [] : [name]
    })
  },
)

/** Describes the volumes that a wipe deletes from a host, or returns null if there are none. */
export const kubeDeletedVolumes = pure((directories: readonly string[]): Text => {
  const claims = deletedClaims(directories)
  return claims.length === 0 ? null : `deletes the volumes ${claims.join(', ')}`
})
