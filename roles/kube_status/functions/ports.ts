import { pure } from 'tsplay'
import type { Variables as ClusterVariables } from 'tsplay/roles/kube_common/interface.js'
import type { Hosts, HostVars } from 'tsplay/roles/lib/cluster/types.js'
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
