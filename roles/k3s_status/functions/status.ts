import { pure } from 'tsplay'
import type { Hosts, HostVars, NodeObject, TaskResult, Text } from 'tsplay/roles/k3s_cluster/lib/types.js'

/** The servers that answered, each with its answer. */
export const k3sStatusAnswers = pure(
  (input: {
    k3s_status_running: Hosts
    hostvars: HostVars<{ k3s_says?: TaskResult; k3s_says_too?: TaskResult }>
  }) =>
    input.k3s_status_running.flatMap((host) => {
      const { k3s_says: first, k3s_says_too: second } = input.hostvars[host]!
      return [first, second].flatMap((result) => (result?.rc === 0 ? [{ host, text: result.stdout! }] : []))
    }),
)

/** Whether this host runs a registered kubelet. */
export const k3sStatusIsNode = pure(
  ({
    k3s_look: look,
    k3s_status_said: answer,
    k3s_node_name: name,
  }: {
    k3s_look: { stdout: string }
    k3s_status_said: Text
    k3s_node_name: string
  }) => {
    if (!/^state active$/m.test(look.stdout) || answer === null) return false
    const { items } = JSON.parse(answer) as { items: readonly (NodeObject & { kind: string })[] }
    return items.some(({ kind, metadata }) => kind === 'Node' && metadata.name === name)
  },
)

/** The argument `hosts` of the module k3s_status. */
export const k3sStatusHosts = pure(
  (input: {
    k3s_nodes: Hosts
    ansible_play_hosts_all: Hosts
    hostvars: HostVars<{ k3s_status_host: object; k3s_look: { stdout: string } }>
    k3s_status_silent: object
    k3s_servers: Hosts
  }) =>
    input.k3s_nodes
      .filter((host) => input.ansible_play_hosts_all.includes(host))
      .map((host) => {
        const { k3s_look: look } = input.hostvars[host]!
        return look?.stdout === undefined
          ? { ...input.k3s_status_silent, host, server: input.k3s_servers.includes(host) }
          : input.hostvars[host]!.k3s_status_host
      }),
)
