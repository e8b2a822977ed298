import { pure } from 'tsplay'
import type { Results as DistributionResults } from 'tsplay/roles/kube_cluster/interface.js'
import type { ServerAnswer } from 'tsplay/roles/lib/cluster/cluster-view.js'
import type { Hosts, HostVars, Settings, TaskResult } from 'tsplay/roles/lib/cluster/types.js'
import { policyProblems } from 'tsplay/roles/lib/kubeadm/network-policies.js'
import type { HostFacts } from 'tsplay/roles/lib/kubeadm/types.js'
import type { SigningRequest } from 'tsplay/roles/lib/kubernetes/api/kinds.js'
import type { LivePolicies } from 'tsplay/roles/lib/kubernetes/network-policies.js'
import type { Variables as KubeadmVariables } from '../interface.js'
import { queuesOf } from './policies.js'

/** Returns the status lines of a host, for the distribution's `status` step. */
export const kubeadmStatusText = pure(
  (input: { facts: HostFacts & { firewall: Settings }; kubeadm_certificate_files: TaskResult }) => {
    const { kubeadm, firewall } = input.facts
    return [
      ...(kubeadm.role === null ? [] : ['unit kubelet', `state ${kubeadm.service}`]),
      ...(kubeadm.installed === null ? [] : [`version ${kubeadm.installed}`]),
      `firewall ${['ufw', 'firewalld', 'nftables'].find((kind) => firewall[kind] === 'active') ?? 'none'}`,
      input.kubeadm_certificate_files.stdout,
    ].join('\n')
  },
)

/** Returns the etcd membership and the problems of the servers, for the distribution's `members` step. */
export const kubeadmStatusMembers = pure(
  (input: {
    kube_answers: readonly ServerAnswer[]
    kubeadm_has_etcd: boolean
    kubeadm_status_info?: { requests?: readonly SigningRequest[]; policies?: LivePolicies | null }
    kubeadm_pod_network?: string
    accepts_unenforced?: boolean
    kubeadm_servers: Hosts
    ansible_play_hosts: Hosts
    hostvars: HostVars<{
      facts: HostFacts
      kubeadm_wanted: KubeadmVariables['kubeadm_wanted']
      kube_cluster_info?: DistributionResults['kube_cluster_info']
    }>
  }) => {
    const { nodes = [], agentless = [] } = input.kube_answers[0] ?? {}
    const serverProblems = input.kubeadm_servers
      .filter((host) => input.ansible_play_hosts.includes(host))
      .flatMap((host) => {
        const hostVars = input.hostvars[host]!
        const { state, edited, found } = hostVars.facts.kubeadm
        return [
          state.begun && `the step ${state.begun} is unfinished: repeat its playbook`,
          (state.joined || found) && hostVars.kube_cluster_info?.error,
          ...(found?.errors ?? []),
          state.joined &&
            state.control_plane !== hostVars.kubeadm_wanted.control_plane &&
            'its control plane lacks settings of the inventory',
          ...edited.map((file) => `/etc/kubernetes/manifests/${file} was edited`),
        ].flatMap((problem) => (problem ? `${host}: ${problem}` : []))
      })
    const servers = input.kubeadm_has_etcd ? nodes.filter(({ server }) => server) : []
    const isNode = (host: string): boolean => input.hostvars[host]!.facts.kubeadm.holds_ports
    return {
      agentless,
      warnings: pendingRequests(input.kubeadm_status_info?.requests ?? []),
      policies: policyProblems(
        input.kubeadm_status_info?.policies ?? { policies: [], hasOurs: false, images: [] },
        input.kubeadm_pod_network ?? 'flannel',
        queuesOf(input.ansible_play_hosts.filter(isNode), input.hostvars),
        input.accepts_unenforced,
      ),
      voters: Object.fromEntries(servers.map(({ name, voter }) => [name, voter])),
      problems: [
        ...serverProblems,
        ...input.ansible_play_hosts.flatMap((host) =>
          (input.hostvars[host]!.facts.kubeadm.conflicts ?? []).map((text) => `${host}: ${text}`),
        ),
        ...agentless.map(({ address }) => `the etcd member at ${address} has no node`),
      ],
    }
  },
)

/** Names the kubelets whose latest request for a serving certificate is pending. */
function pendingRequests(requests: readonly SigningRequest[]): string[] {
  const timeOf = ({ metadata }: SigningRequest) => `${metadata.creationTimestamp} ${metadata.name}`
  const latest = new Map(
    requests
      .toSorted((a, b) => timeOf(a).localeCompare(timeOf(b)))
      .map(({ metadata, spec, status }) => [
        spec?.username ?? '',
        status?.conditions?.length ? null : metadata.name,
      ]),
  )
  const pending = [...latest].filter(([user, name]) => name && user.startsWith('system:node:'))
  if (pending.length === 0) return []
  return [
    `the kubelet's certificate request is pending on ${pending.map(([user]) => user.split(':')[2]).join(', ')}, so kubectl logs and exec can fail. ` +
      `Check it with kubectl describe csr, and run kubectl certificate approve ${pending.map(([, name]) => name).join(' ')}`,
  ]
}
