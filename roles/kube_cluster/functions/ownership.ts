import { pure } from 'tsplay'
import type { Hosts } from 'tsplay/roles/lib/cluster/types.js'
import {
  type InstallationResult,
  type Installations,
  type InstallationVars,
  installationsOf,
  readHosts,
} from 'tsplay/roles/lib/ownership/installations.js'
import {
  type Cluster,
  type Distribution,
  findCluster,
  joins,
  ownerOf,
} from 'tsplay/roles/lib/ownership/owner.js'
import { describeHosts, remainingData } from 'tsplay/roles/lib/ownership/reset-report.js'

/** Identifies the inventory's cluster from the servers that were read. */
export const kubeFindCluster = pure(
  (input: {
    kube_distribution: Distribution
    kube_servers: Hosts
    hostvars: InstallationVars
    kube_api_names: readonly string[]
  }) =>
    findCluster(input.kube_distribution, readHosts(input.kube_servers, input.hostvars), input.kube_api_names),
)

export const kubeOwner = pure((name: string, result: InstallationResult, cluster: Cluster) =>
  ownerOf(name, installationsOf(result), cluster),
)

/** Determines the owner of a host without reading any other host. */
export const kubeOwnerAlone = pure(
  (input: {
    inventory_hostname: string
    kube_installation: Installations
    kube_distribution: Distribution
    kube_is_server: boolean
    kube_endpoints: readonly string[]
  }) => {
    const { inventory_hostname: name, kube_installation: host } = input
    const server = [name, input.kube_is_server ? host : null] as const
    return ownerOf(name, host, findCluster(input.kube_distribution, [server], input.kube_endpoints))
  },
)

export const kubeJoins = pure(joins)

/** Returns the clusters that reset.yaml found on the hosts, and the data that it does not delete. */
export const kubeResetReport = pure(
  (input: { kube_distribution: Distribution; ansible_play_hosts: Hosts; hostvars: InstallationVars }) => {
    const hosts = readHosts(input.ansible_play_hosts, input.hostvars)
    return { found: describeHosts(hosts, input.kube_distribution), remaining: remainingData(hosts) }
  },
)
