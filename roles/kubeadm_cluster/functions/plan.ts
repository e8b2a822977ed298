import { pure } from 'tsplay'
import { asProblem, wrongSetting } from 'tsplay/kit'
import type { Hosts, HostVars } from 'tsplay/roles/lib/cluster/types.js'
import { etcdProblem } from 'tsplay/roles/lib/kubeadm/guards.js'
import { type HostVariables, inventoryProblems } from 'tsplay/roles/lib/kubeadm/inventory.js'
import { kubeletAdvice } from 'tsplay/roles/lib/kubeadm/kubelet-advice.js'
import { controlPlaneChange, kubeletChange, runtimeChange } from 'tsplay/roles/lib/kubeadm/phases.js'
import type { PlannedHost } from 'tsplay/roles/lib/kubeadm/plan.js'
import type { HostFacts, NodeSettings, NodeState } from 'tsplay/roles/lib/kubeadm/types.js'
import type { Phase } from 'tsplay/roles/lib/state/request.js'
import type { Params, Variables } from '../interface.js'

export const kubeadmInventoryProblems = pure(
  (input: { hostvars: HostVars<HostVariables>; ansible_play_hosts: Hosts }) => {
    const found = input.ansible_play_hosts.flatMap((host) =>
      inventoryProblems(input.hostvars[host]!).map((reason) => {
        const { place, cause } = asProblem(reason)
        return [cause, place ? wrongSetting({ ...place, host }, cause) : cause] as const
      }),
    )
    return [...new Map(found).values()]
  },
)

export const kubeadmEtcdProblem = pure(etcdProblem)

export const kubeadmPlannedHost = pure(
  (input: {
    inventory_hostname: string
    facts: HostFacts
    kubeadm_state: Partial<NodeState>
    kubeadm_wanted: NodeState
    kubeadm_node_name: string
    kubeadm_node_ip: string
    kubeadm_settings?: NodeSettings
  }): PlannedHost => ({
    host: input.inventory_hostname,
    server: input.kubeadm_wanted.role === 'server',
    name: input.kubeadm_node_name,
    addresses: input.kubeadm_node_ip.split(','),
    facts: { ...input.facts.kubeadm, state: input.kubeadm_state },
    wanted: input.kubeadm_wanted,
    advice: input.kubeadm_settings && kubeletAdvice(input.kubeadm_settings, input.facts.kubeadm),
  }),
)

export const kubeadmHostsInRun = pure(
  (nodes: Hosts, run: Hosts, hostvars: HostVars<Pick<Variables, 'kubeadm_planned_host'>>) =>
    nodes.filter((host) => run.includes(host)).map((host) => hostvars[host]!.kubeadm_planned_host),
)

/** Whether a host had to wait for a step of an earlier run. */
export const kubeadmHasWaited = pure(
  (hosts: Hosts, hostvars: HostVars<{ kubeadm_waited?: { skipped: boolean } }>) =>
    hosts.some((host) => hostvars[host]!.kubeadm_waited?.skipped === false),
)

/** Whether this run has started the kubelet of a server, so that its API may come up. An unfinished restore has removed that. */
export const kubeadmIsStarting = pure(
  (servers: Hosts, hostvars: HostVars<{ kubeadm_woken?: { changed: boolean }; facts: HostFacts }>) =>
    servers.some(
      (host) =>
        hostvars[host]!.kubeadm_woken?.changed && hostvars[host]!.facts.kubeadm.state.begun !== 'restore',
    ),
)

export const kubeadmControlPlaneChange = pure(controlPlaneChange)
export const kubeadmKubeletChange = pure(kubeletChange)
export const kubeadmRuntimeChange = pure(runtimeChange)

/** Picks the space-separated `keys` from the wanted state, for the kubeadm_step module. */
export const kubeadmParts = pure((state: NodeState, keys: string) =>
  Object.fromEntries(keys.split(' ').map((key) => [key, state[key as keyof NodeState]])),
)

/** Adds the hosts whose runtime must restart to the phases. */
export const kubeadmWithRuntimes = pure(
  (
    phases: readonly Phase[],
    hosts: Hosts,
    hostvars: HostVars<Pick<Params, 'kubeadm_restarts_runtime' | 'kubeadm_may_change_pause'>>,
  ): Phase[] => {
    const changes = hosts.flatMap((host) => {
      if (hostvars[host]!.kubeadm_restarts_runtime) return runtimeChange(host)
      const condition = 'if the new version has another pause image'
      return hostvars[host]!.kubeadm_may_change_pause ? { ...runtimeChange(host), condition } : []
    })
    return phases.map((phase) => (phase.name === 'kubeadm-runtime' ? { ...phase, changes } : phase))
  },
)
