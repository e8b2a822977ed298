import { pure } from 'tsplay'
import type { Variables as ClusterVariables } from 'tsplay/roles/kube_common/interface.js'
import type { Hosts, HostVars, Installed } from 'tsplay/roles/lib/cluster/types.js'
import { preflightTargets } from 'tsplay/roles/lib/host/preflight/targets.js'
import type { Patient } from 'tsplay/roles/lib/status/diagnosis/types.js'

/** Maps each `ADDRESS/PORT` that a node connects to, to its host. The servers of k3s reach kubelets through a tunnel. */
export const kubeStatusTargets = pure(
  (
    host: string,
    peers: Hosts,
    addresses: Readonly<Record<string, string>>,
    hostvars: HostVars<Pick<ClusterVariables, 'kube_ports'>>,
    distribution: string,
  ): Record<string, string> => {
    const targetsAt = (peer: string) =>
      preflightTargets(hostvars[host]!.kube_ports, [
        { address: addresses[peer]!.split(',')[0]!, ports: hostvars[peer]!.kube_ports },
      ]).peers.filter((target) => distribution === 'kubeadm' || !target.endsWith('/10250'))
    const others = peers.filter((peer) => peer !== host)
    return Object.fromEntries(others.flatMap((peer) => targetsAt(peer).map((target) => [target, peer])))
  },
)

/** Reads the blocked ports from the output of preflight's probe.sh. */
export const kubeBlockedPorts = pure(
  (targets: Readonly<Record<string, string>>, lines: readonly string[]): Patient['blocked'] =>
    lines.flatMap((line) => {
      const [kind = '', address = '', port = ''] = line.split(' ')
      const host = targets[`${address}/${port}`]
      return host && ['silent', 'unreachable'].includes(kind) ? { host, address, port } : []
    }),
)

/** Returns the `ADDRESS/PORT` of the server in an agent's settings, or nothing if it is a server of the inventory. */
export const kubeOtherServer = pure(
  ({ server: url }: Installed, serverNames: Readonly<Record<string, Hosts>>): string => {
    const { hostname, port } = URL.parse(url ?? '') ?? {}
    const address = hostname?.replace(/^\[|\]$/g, '')
    return !address || Object.values(serverNames).flat().includes(address) ? '' : `${address}/${port || 443}`
  },
)

/** Reads from the output of preflight's probe.sh whether that server has not accepted a connection. */
export const kubeDeadServer = pure(
  (target: string, lines: readonly string[], endpoint: string): Patient['deadServer'] => {
    const [address = '', port] = target.split('/')
    const hasFailed = lines.some((line) => line.endsWith(` ${address} ${port}`))
    return hasFailed ? { address, isEndpoint: address === endpoint } : undefined
  },
)
