import { pure } from 'tsplay'
import { hostList } from 'tsplay/kit'
import type { Results as OwnershipResults } from 'tsplay/roles/kube_cluster/interface.js'
import type { GroupName } from 'tsplay/roles/kube_common/interface.js'
import type { Hosts, HostVars } from 'tsplay/roles/lib/cluster/types.js'
import type { Membership } from 'tsplay/roles/lib/membership/members.js'
import { spareConfigMap } from 'tsplay/roles/lib/membership/spares.js'
import {
  type InstallationResult,
  type InstallationVars,
  installationsOf,
  readHosts,
} from 'tsplay/roles/lib/ownership/installations.js'
import { type Distribution, findCluster, foundOf } from 'tsplay/roles/lib/ownership/owner.js'
import type { Assessment } from 'tsplay/roles/lib/state/assessment.js'
import type { Operation } from '../interface.js'

/** Returns a map from each reachable host to a boolean: true if the distribution is configured on that host. */
export const kubeInstalledHosts = pure(
  (input: { kube_nodes: Hosts; hostvars: HostVars<{ kube_pool_config?: { stat?: { exists: boolean } } }> }) =>
    Object.fromEntries(
      input.kube_nodes.flatMap((host) => {
        const stat = input.hostvars[host]!.kube_pool_config?.stat
        return stat === undefined ? [] : [[host, stat.exists]]
      }),
    ),
)

/** Returns the Ready nodes without a host whose etcd member does not vote, or whose name a new host has. */
export const kubeBlockingNodes = pure(({ unlisted, machines }: Assessment): string[] =>
  unlisted
    .filter(
      ({ name, ready, etcd, voter }) =>
        ready && ((etcd && !voter) || machines.some(({ node }) => node?.name === name)),
    )
    .map(({ name }) => name),
)

/** Returns the nodes that leave first, once the blocking ones have stopped reporting. */
export const kubeFirstLeaving = pure(({ departed }: Membership, blocking: Hosts): string[] =>
  departed
    .filter(({ name, ready, deleted }) => (ready ? blocking.includes(name) : !deleted))
    .map(({ name }) => name),
)

/** Returns the groups of a host: one for what happens to it, and those that select the plays of a removal. */
export const kubeMemberGroups = pure(
  (members: Membership, { removes }: Operation, host: string): GroupName[] => [
    ...(['join', 'leave', 'stay', 'idle'] as const)
      .filter((action) => members[action].includes(host))
      .map((action) => `kube_${action}` as const),
    ...(members.departed.some(({ ready }) => ready) ? (['kube_hands_over'] as const) : []),
    ...(removes !== 'departed' || members.first.length > 0 ? (['kube_removes'] as const) : []),
  ],
)

type Owned = HostVars<Partial<Pick<OwnershipResults, 'kube_owner'>>>

/** Whether the record of spare hosts may matter: the cluster exists, and an agent of the run may not belong to it. */
export const kubeMayHaveSpares = pure(
  (distribution: Distribution, servers: Hosts, agents: Hosts, hostvars: Owned & InstallationVars): boolean =>
    agents.some((host) => (hostvars[host]!.kube_owner?.state ?? 'this') !== 'this') &&
    findCluster(distribution, readHosts(servers, hostvars), []).servers.length > 0,
)

/** Returns the empty hosts that have no file of tsplay. */
export const kubeUntouchedHosts = pure(
  (hosts: Hosts, hostvars: Owned): Hosts =>
    hosts.filter(
      (host) => hostvars[host]!.kube_owner?.state === 'none' && !hostvars[host]!.kube_owner.removable,
    ),
)

/** Whether tsplay has written the installation of a host. */
export const kubeIsOurs = pure((result: InstallationResult, distribution: Distribution): boolean => {
  const installations = installationsOf(result)
  return installations !== null && foundOf(installations, distribution).ours
})

export const kubeSpareConfigMap = pure(spareConfigMap)

export const kubeHostList = pure((hosts: Hosts | null): string => hostList(hosts ?? [], { isWhole: true }))
