import { pure } from 'tsplay'
import type { HostVars, Removal } from 'tsplay/roles/kube_cluster/lib/types.js'

/** The arguments of remove.sh after the binary and the timeout: a node each, with its member of etcd. */
export const k3sRemoveArguments = pure(
  (input: { kube_removal: Removal; kube_not_drained: readonly string[] }) =>
    input.kube_removal.leave
      .filter(({ name }) => !input.kube_not_drained.includes(name))
      .map(({ name, member }) => (member === null ? name : [name, member.name, member.address].join('='))),
)

/**
 * The server that this one joins through from now on. By itself it would not find the others, had it lost its data; the last one
 * names itself.
 */
export const k3sNewServer = pure((input: { kube_removal: Removal; inventory_hostname: string }) => {
  const { api_host: api, answering, leave } = input.kube_removal
  const stays = (host: string) =>
    host !== input.inventory_hostname && !leave.some((node) => node.host === host)
  return [api, ...answering].find(stays) ?? api
})

/** Every name and address of the servers that leave. */
export const k3sLeavingAddresses = pure(
  (input: {
    kube_removal: Removal
    kube_addresses: Readonly<Record<string, string>>
    hostvars: HostVars<{ ansible_host?: string }>
  }) => {
    const all = input.kube_removal.leave
      .filter(({ server }) => server)
      .flatMap(({ name, addresses, host }) => [
        name,
        ...addresses,
        ...(host === null
          ? []
          : [host, input.kube_addresses[host]!, input.hostvars[host]!.ansible_host ?? host]),
      ])
    return [...new Set(all)]
  },
)
