import { pure } from 'tsplay'
import type { Results as OwnershipResults } from 'tsplay/roles/kube_cluster/interface.js'
import type { Hosts, HostVars } from 'tsplay/roles/lib/cluster/types.js'
import { argumentList } from 'tsplay/roles/lib/kubeadm/documents.js'
import type { ClusterDocument, HostFacts } from 'tsplay/roles/lib/kubeadm/types.js'

type Servers = HostVars<{
  facts?: Partial<HostFacts>
  kube_installation?: Partial<OwnershipResults['kube_installation']>
}>

/** Returns whether the existing servers encrypt Secrets with tsplay's key, or null without a server. */
function stateOf(servers: Hosts, hostvars: Servers): boolean | null {
  for (const name of servers) {
    const host = hostvars[name]!
    const fixed = 'facts' in host ? host.facts?.kubeadm?.state.fixed : undefined
    const recorded = JSON.parse(fixed ?? '{}').kubeadm_encrypt_secrets
    if (recorded !== undefined) return recorded === 'true'
    const found = host.kube_installation?.kubeadm
    if (found?.control_plane) return found.encrypts === true
  }
  return null
}

const hasOwnKeys = (config: Partial<ClusterDocument>): boolean =>
  argumentList(config.apiServer?.extraArgs).some(({ name }) => name === 'encryption-provider-config')

/** Returns the default of `kubeadm_encrypt_secrets`. An existing cluster keeps its state. */
export const kubeadmEncrypts = pure(
  (servers: Hosts, hostvars: Servers, config: Partial<ClusterDocument>): boolean =>
    stateOf(servers, hostvars) ?? !hasOwnKeys(config),
)

/** Returns the warnings of `status` for what a running cluster has kept, although a new one would not get it. */
export const kubeadmKeptRisks = pure(
  (servers: Hosts, hostvars: Servers, config: Partial<ClusterDocument>, chosen: boolean | null): string[] =>
    chosen === null && stateOf(servers, hostvars) === false && !hasOwnKeys(config)
      ? [
          'Secrets are not encrypted in etcd and its backups: move the workloads to a new cluster, which encrypts them. To accept it, set kubeadm_encrypt_secrets: false',
        ]
      : [],
)
