import { pure } from 'tsplay'
import type { ClusterInfo, Hosts, HostVars } from 'tsplay/roles/lib/cluster/types.js'
import type { Answer, QueryResult as Result } from 'tsplay/roles/lib/state/state.js'
import { isSuperseded, type Report } from 'tsplay/roles/lib/state/superseded.js'
import type { Results } from '../interface.js'

type Surveyed = HostVars<
  Partial<Pick<Results, 'kube_cluster_info'>> & {
    kube_installation?: Partial<Results['kube_installation']>
  }
>

const membersText = ({ nodes = [] }: Result): string =>
  nodes.flatMap(({ name, etcd }) => (etcd ? name : [])).join()

/** Turns the answers of servers that the cluster has left behind into errors. */
function withoutSuperseded(results: Result[], hostvars: Surveyed): Result[] {
  const answers = results.filter(({ answered }) => answered)
  if (new Set(answers.map(membersText)).size < 2) return results
  const reportOf = ({ host, nodes = [] }: Result): Report => {
    const { k3s, kubeadm } = hostvars[host]!.kube_installation ?? {}
    return { node: k3s?.node ?? kubeadm?.node ?? undefined, nodes }
  }
  return results.map((result) =>
    answers.some((other) => isSuperseded(reportOf(result), reportOf(other)))
      ? { host: result.host, answered: false, error: 'it is no longer a member of the cluster' }
      : result,
  )
}

/** Returns the result of each server. `outside` has those of the servers that a host of the batch has asked, and `gone` the nodes that check mode has removed. */
export const kubeQueryResults = pure(
  (
    servers: Hosts,
    hostvars: Surveyed,
    outside?: { results?: readonly (ClusterInfo & { item: string })[] } | null,
    gone: readonly string[] = [],
  ): Result[] =>
    withoutSuperseded(
      servers.map((host) => {
        const result =
          outside?.results?.find(({ item }) => item === host) ?? hostvars[host]!.kube_cluster_info
        const nodes = gone.length > 0 && result?.nodes?.filter(({ name }) => !gone.includes(name))
        return { ...result, ...(nodes && { nodes }), host }
      }),
      hostvars,
    ),
)

/** Returns the results of the API servers that listed the nodes and the etcd members. */
export const kubeFullAnswers = pure(
  (results: readonly Result[], apiServers: Hosts) =>
    results.filter(({ host, answered }) => answered === true && apiServers.includes(host)) as Answer[],
)

/** Returns the result of the first API server that listed the nodes, or null. */
export const kubeFirstAnswer = pure((results: readonly Result[], apiServers: Hosts): Answer | null => {
  const ofApi = results.filter(({ host }) => apiServers.includes(host)) as Answer[]
  return ofApi.find(({ answered }) => answered) ?? ofApi.find(({ responds }) => responds) ?? null
})

/** Returns the servers that listed the nodes. An etcd-only server passes the request on, and cannot list the members. */
export const kubeAnswering = pure((results: readonly Result[]) =>
  results.filter(({ answered, responds }) => answered || responds).map(({ host }) => host),
)

export const kubeQueryErrors = pure((results: readonly Result[]) =>
  Object.fromEntries(results.flatMap(({ host, error, msg }) => (error || msg ? [[host, error ?? msg]] : []))),
)

/** Returns the API servers outside the batch, unless one of the batch has answered. */
export const kubeUnaskedServers = pure((servers: Hosts, hostvars: Surveyed, batch: Hosts) =>
  servers.some((host) => batch.includes(host) && hostvars[host]!.kube_cluster_info?.answered)
    ? []
    : servers.filter((host) => !batch.includes(host) && !hostvars[host]!.kube_cluster_info?.unreachable),
)
