import { decision } from './decision.js'
import type { NodeObject } from './value-types.js'

/** The servers that answered, each with its answer. */
export const k3sStatusAnswers = decision(['k3s_status_running', 'hostvars'], (vars) =>
  vars.k3s_status_running.flatMap((host) => {
    const { k3s_says: first, k3s_says_too: second } = vars.hostvars[host]!
    return [first, second].flatMap((result) => (result?.rc === 0 ? [{ host, text: result.stdout! }] : []))
  }),
)

/** Whether this host runs a kubelet that the cluster knows. */
export const k3sStatusIsNode = decision(
  ['k3s_look', 'k3s_status_said', 'k3s_node_name'],
  ({ k3s_look: look, k3s_status_said: answer, k3s_node_name: name }) => {
    if (!/^state active$/m.test(look.stdout) || answer === null) return false
    const { items } = JSON.parse(answer) as { items: readonly (NodeObject & { kind: string })[] }
    return items.some(({ kind, metadata }) => kind === 'Node' && metadata.name === name)
  },
)

/** What the module k3s_status is told of each host of this run. */
export const k3sStatusHosts = decision(
  ['k3s_nodes', 'ansible_play_hosts_all', 'hostvars', 'k3s_status_silent', 'k3s_servers'],
  (vars) =>
    vars.k3s_nodes
      .filter((host) => vars.ansible_play_hosts_all.includes(host))
      .map((host) => {
        const { k3s_look: look } = vars.hostvars[host]!
        return look?.stdout === undefined
          ? { ...vars.k3s_status_silent, host, server: vars.k3s_servers.includes(host) }
          : vars.hostvars[host]!.k3s_status_host
      }),
)

/** The list of nodes, as JSON, of each server that answered the role k3s_health. */
export const k3sHealthAnswers = decision(['k3s_servers', 'hostvars'], (vars) =>
  Object.fromEntries(
    vars.k3s_servers.flatMap((host) => {
      const answer =
        vars.hostvars[host]!.k3s_health_nodes ??
        vars.k3s_health_outside?.results?.find(({ item }) => item === host)
      return answer?.rc === 0 ? [[host, answer.stdout ?? '']] : []
    }),
  ),
)
