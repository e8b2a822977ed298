import { pure } from 'tsplay'
import type { Hosts, HostVars, Text } from 'tsplay/roles/lib/cluster/types.js'
import { type HostIdentity, medianClock, twinsOf } from 'tsplay/roles/lib/host/preflight/host.js'

/** The container types that systemd-detect-virt and the container runtimes report. */
const containers = /^(systemd-nspawn|lxc.*|openvz|docker|podman|oci|rkt|wsl|proot|pouch|container-other)$/
/** The placeholder UUIDs of boards whose vendor did not set one. */
const placeholders =
  /^([0-]+|[f-]+|03000200-0400-0500-0006-000700080009|00020003-0004-0005-0006-000700080009)$/

/** Returns the machine's UUID. Returns null for a placeholder, and in a container, which sees the UUID of its host. */
export const kubeProductUuid = pure(
  ({ firmware, virtualization }: { firmware?: { product_uuid?: string }; virtualization?: string }) => {
    const id = firmware?.product_uuid?.toLowerCase()
    return !id || placeholders.test(id) || containers.test(virtualization ?? '') ? null : id
  },
)

interface Network {
  readonly interfaces: readonly { name: string; mac: string; ipv4: Hosts; ipv6: Hosts }[]
  readonly default_ipv4: { readonly interface: Text }
}

/** Returns the MAC address of the card with the first of the node's addresses, or else of the default route. */
export const kubeNodeMac = pure(
  ({ interfaces, default_ipv4: route }: Network, addresses: readonly (Text | Hosts)[]): Text => {
    const cards = addresses
      .flatMap((each) => String(each).split(','))
      .flatMap((address) => interfaces.filter(({ ipv4, ipv6 }) => [...ipv4, ...ipv6].includes(address)))
    const mac = (cards[0] ?? interfaces.find(({ name }) => name === route.interface))?.mac ?? ''
    // A tunnel has no MAC address.
    return /^([0-9a-f]{2}:){5}[0-9a-f]{2}$/i.test(mac) && mac !== '00:00:00:00:00:00' ? mac : null
  },
)

/** Compares all hosts in one pass. Returns each host's duplicates (`twins`) and the median clock offset. */
export const kubeComparedHosts = pure(
  (input: { preflight_hosts: Hosts; hostvars: HostVars<{ preflight_identity: HostIdentity }> }) => {
    const all = input.preflight_hosts.map((host) => input.hostvars[host]!.preflight_identity)
    return { twins: twinsOf(all), clock_ms: medianClock(all) }
  },
)
