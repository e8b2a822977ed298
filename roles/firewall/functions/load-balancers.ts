import { pure } from 'tsplay'
import type { Hosts, HostVars, TaskResult, Text } from 'tsplay/roles/lib/cluster/types.js'

/** Returns the addresses of api_endpoint that belong to a load balancer, and not to a current or removed server. */
export const kubeLoadBalancers = pure(
  (input: {
    firewall_balancer: string
    firewall_balancer_name: string
    firewall_gone: readonly string[]
    groups: Readonly<Record<string, Hosts>>
    server_group: string
    hostvars: HostVars<{ cluster_node_ip: Text; ansible_host?: string }>
    firewall_resolved?: TaskResult
  }) => {
    const resolved = (input.firewall_resolved?.stdout_lines ?? []).map((line) => line.split(' ')[0]!)
    const endpointAddresses = input.firewall_balancer_name === '' ? [input.firewall_balancer] : resolved
    const serverAddresses = (input.groups[input.server_group] ?? []).flatMap((host) => {
      const { cluster_node_ip: nodeIp, ansible_host: address } = input.hostvars[host]!
      return [...(nodeIp ?? '').split(','), address ?? host]
    })
    const excluded = ['', ...input.firewall_gone, ...serverAddresses]
    return [...new Set(endpointAddresses)].filter((address) => !excluded.includes(address))
  },
)
