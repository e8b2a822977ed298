import { pure } from 'tsplay'
import type { HostFacts } from 'tsplay/roles/k3s_cluster/lib/types.js'
import type { Hosts, HostVars, TaskResult } from 'tsplay/roles/kube_cluster/lib/types.js'

/** Returns the certificates of the reachable nodes, as input for the k3s_certificates module. */
export const k3sCertificateNodes = pure(
  ({
    k3s_nodes: nodes,
    hostvars,
  }: {
    k3s_nodes: Hosts
    hostvars: HostVars<{ k3s_certificate_files?: TaskResult; facts: HostFacts }>
  }) =>
    nodes.flatMap((host) => {
      const text = hostvars[host]!.k3s_certificate_files?.stdout
      return text === undefined ? [] : [{ host, version: hostvars[host]!.facts.k3s.installed, text }]
    }),
)
