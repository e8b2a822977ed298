import { ipVersion, type Reason, refusal } from 'tsplay/kit'
import { changesOf, type Request } from '../../state/request.js'
import type { Cluster } from '../cluster.js'

/** Returns the address of the host's etcd member, if the host has lost it. */
function lostAddress({ state, nodeOf, specOf }: Cluster, host: string): string | undefined {
  const [node, { addresses: own = [], pinned = [], identity } = {}] = [nodeOf(host), state.hosts[host]]
  if (!node?.etcd || !identity?.joined || own.length === 0) return undefined
  const used = node.addresses.filter((address) => ipVersion(address))
  if (used.some((address) => own.includes(address))) return undefined
  const isTaken = (address: string) =>
    Object.values(state.hosts).some((other) => other?.addresses?.includes(address))
  // The facts omit the loopback interface, which may have an address that the user has set.
  const configured = [...pinned, ...(specOf(host)?.addresses ?? [])]
  const mayBeLoopback = used.some((address) => configured.includes(address) && !isTaken(address))
  return mayBeLoopback ? undefined : used[0]
}

/** Refuses to configure or start an etcd member at another address: its peers would not accept it. */
export function addressProblems(cluster: Cluster, request: Request): Reason[] {
  const changes = changesOf(request)
  if (changes.some(({ action }) => action === 'restore')) return []
  return changes
    .filter(
      ({ action }) =>
        ['start', 'restart', 'reboot'].includes(action) || (request.converges && action === 'none'),
    )
    .flatMap(({ host }) => {
      const address = lostAddress(cluster, host)
      return address === undefined
        ? []
        : refusal(`${host} no longer has ${address}, the address of its etcd member`, {
            text: 'Give it that address again, or see the repair',
            command: 'status',
          })
    })
}
