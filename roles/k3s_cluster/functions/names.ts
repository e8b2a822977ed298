import { pure } from 'tsplay'
import type { NetworkFacts, Text } from 'tsplay/roles/lib/cluster/types.js'

/** Returns a host's names and primary addresses. Other addresses are omitted: they may be virtual IPs that move between servers. */
export const k3sOwnNames = pure(
  (facts: { hostname?: string; fqdn?: string; network?: NetworkFacts; k3s?: { node_ip: Text } } | null) =>
    [
      facts?.hostname,
      facts?.fqdn,
      facts?.network?.default_ipv4?.address,
      facts?.network?.default_ipv6?.address,
      ...(facts?.k3s?.node_ip?.split(',') ?? []),
    ].filter((name) => typeof name === 'string'),
)
