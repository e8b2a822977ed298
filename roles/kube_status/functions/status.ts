import { pure } from 'tsplay'
import type { Hosts, HostVars, NodeObject, TaskResult, Text } from 'tsplay/roles/kube_cluster/lib/types.js'

/** The servers that answered, each with its answer. */
export const kubeStatusAnswers = pure(
  (input: {
    kube_status_running: Hosts
    hostvars: HostVars<{ kube_status_query?: TaskResult; kube_status_retry?: TaskResult }>
  }) =>
    input.kube_status_running.flatMap((host) => {
      const { kube_status_query: first, kube_status_retry: second } = input.hostvars[host]!
      return [first, second].flatMap((result) => (result?.rc === 0 ? [{ host, text: result.stdout! }] : []))
    }),
)

/** Whether this host runs a registered kubelet. */
export const kubeStatusIsNode = pure(
  ({
    kube_status_probe: look,
    kube_status_said: answer,
    kube_node_name: name,
  }: {
    kube_status_probe: { stdout: string }
    kube_status_said: Text
    kube_node_name: string
  }) => {
    if (!/^state active$/m.test(look.stdout) || answer === null) return false
    const { items } = JSON.parse(answer) as { items: readonly (NodeObject & { kind: string })[] }
    return items.some(({ kind, metadata }) => kind === 'Node' && metadata.name === name)
  },
)

/** The argument `hosts` of the module kube_status. */
export const kubeStatusHosts = pure(
  (input: {
    kube_nodes: Hosts
    ansible_play_hosts_all: Hosts
    hostvars: HostVars<{ kube_status_host: object; kube_status_probe: { stdout: string } }>
    kube_status_silent: object
    kube_servers: Hosts
  }) =>
    input.kube_nodes
      .filter((host) => input.ansible_play_hosts_all.includes(host))
      .map((host) => {
        const { kube_status_probe: look } = input.hostvars[host]!
        return look?.stdout === undefined
          ? { ...input.kube_status_silent, host, server: input.kube_servers.includes(host) }
          : input.hostvars[host]!.kube_status_host
      }),
)
