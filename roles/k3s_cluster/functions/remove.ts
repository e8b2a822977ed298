import { pure } from 'tsplay'
import type { HostVars, Removal } from 'tsplay/roles/lib/cluster/types.js'

/**
 * Returns the server that this host joins through after the removal. A server must point to another one, or it could not find
 * the cluster after losing its data. The last remaining server points to itself.
 */
export const k3sNewServer = pure((input: { kube_removal: Removal; inventory_hostname: string }) => {
  const { api_host: api, answering, leave } = input.kube_removal
  const stays = (host: string) =>
    host !== input.inventory_hostname && !leave.some((node) => node.host === host)
  return [api, ...answering].find(stays) ?? api
})

/** Returns all names and addresses of the servers being removed. */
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
