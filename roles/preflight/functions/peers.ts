import { pure } from 'tsplay'
import type { Params as ClusterParams } from 'tsplay/roles/kube_cluster/interface.js'
import type { Variables as ClusterVariables } from 'tsplay/roles/kube_common/interface.js'
import type { Hosts, HostVars } from 'tsplay/roles/lib/cluster/types.js'
import type { Peer } from 'tsplay/roles/lib/host/preflight/targets.js'

/** Returns the hosts as `peers` of the module kube_preflight_targets. */
export const kubePreflightPeers = pure(
  (
    hosts: Hosts,
    addresses: Readonly<Record<string, string>>,
    hostvars: HostVars<
      Pick<ClusterVariables, 'kube_ports' | 'kube_installed'> &
        Pick<ClusterParams, 'kube_is_empty'> & { preflight_has_table: boolean }
    >,
    /** The ports that tsplay's table can close to this host. */
    restricted: readonly string[],
  ): Peer[] =>
    hosts.map((host) => ({
      address: addresses[host]!.split(',')[0]!,
      ports: hostvars[host]!.kube_ports,
      // A host that is only assumed to be empty still has its tunnel.
      is_new: !hostvars[host]!.kube_installed.role && !hostvars[host]!.kube_is_empty,
      closed: hostvars[host]!.preflight_has_table ? restricted : [],
    })),
)
