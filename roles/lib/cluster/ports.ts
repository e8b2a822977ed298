import { z } from 'tsplay'
import { bool, port, text } from 'tsplay/kit'

/** A port or a port range, such as `6443/tcp` or `2379-2380/tcp`. */
export type Port = `${number}/${'tcp' | 'udp'}` | `${number}-${number}/${'tcp' | 'udp'}`

const range = z.string().regex(/^\d+(-\d+)?\/(tcp|udp)$/) as unknown as z.ZodType<Port>

const listener = z.strictObject({
  name: text.describe('Name of the firewall rule. `api` and `nodes` also get the ports of the inventory.'),
  port: range.describe('A port or a range, such as `2379-2380/tcp`.'),
  from: z.enum(['servers', 'nodes', 'host']).describe('The clients; `host`: local ones only.'),
})

/** The schema of `kube_ports` as a module argument. */
export const portsArgument = z.strictObject({
  server: bool.describe('Whether the host runs the API server or etcd.'),
  etcd: bool.describe('Whether the host is an etcd member.'),
  agent: bool.describe('Whether the host runs pods.'),
  api: port.describe('Port of the API on the servers.'),
  listeners: z.array(listener).describe('The ports that the host listens on.'),
  pod_ports: z.array(range).describe('The ports for pod traffic between nodes.'),
  kernel_module: text.nullable().describe('The kernel module of the pod network.'),
  vpn_networks: z.array(text).describe('Networks of a VPN that the nodes reach each other by.'),
})

export const portsText = 'The ports of the host: the variable `kube_ports`.'

export type Listener = z.output<typeof listener>
export type NodePorts = z.output<typeof portsArgument>

/** Expands a range: `2379-2380/tcp` becomes `2379/tcp` and `2380/tcp`. */
export function singlePorts(port: Port): readonly Port[] {
  const [range = '', protocol] = port.split('/') as [string, 'tcp' | 'udp']
  const [first = 0, last = first] = range.split('-').map(Number)
  return Array.from({ length: last - first + 1 }, (_, at): Port => `${first + at}/${protocol}`)
}

/** Whether a list names sources. An empty list leaves the decision to the host's firewall. */
export function restricts(list: unknown): boolean {
  const from = [list || []].flat()
  return from.length > 0 && !from.includes('any')
}
