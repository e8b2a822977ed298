import { pure } from 'tsplay'
import type { Kubeconfig, NamedEntry } from 'tsplay/roles/kube_kubeconfig/lib/kubeconfig.js'

/** Returns the kubeconfig without this cluster's cluster, user and context entries, or null if it has none of them. */
export const k3sDockerOtherContexts = pure(
  (input: { k3s_kubeconfig_old: Kubeconfig; k3s_docker_context: string }): Kubeconfig | null => {
    const { k3s_kubeconfig_old: present, k3s_docker_context: name } = input
    const { clusters, users, contexts } = present
    if (![clusters, users, contexts].some((list) => list?.some((entry) => entry.name === name))) return null
    const others = (list: readonly NamedEntry[] | null | undefined) =>
      (list ?? []).filter((entry) => entry.name !== name)
    return {
      ...present,
      ...(present['current-context'] === name && { 'current-context': '' }),
      clusters: others(clusters),
      users: others(users),
      contexts: others(contexts),
    }
  },
)
