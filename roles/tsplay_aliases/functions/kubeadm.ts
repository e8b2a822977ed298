import { pure } from 'tsplay'
import type { Hosts, HostVars } from 'tsplay/roles/kube_cluster/lib/types.js'
import { kubeAgentBatches, kubeBatches } from 'tsplay/roles/kube_plan/functions/plan.js'
import type { Spec } from 'tsplay/roles/kube_state/lib/spec.js'
import type { State } from 'tsplay/roles/kube_state/lib/state.js'
import type { Plan } from 'tsplay/roles/kubeadm_cluster/lib/plan.js'

type Planned = Parameters<typeof kubeBatches>[2] & HostVars<{ kubeadm_plan?: Plan }>

/** Returns the result of kubeadm_plan with `batches`, the `serial` of the agents' kubelets. */
export const kubeadmFormerSteps = pure((planned: Hosts, hostvars: Planned) => {
  const plan = planned.map((host) => hostvars[host]!.kubeadm_plan).find((each) => each?.init)
  return plan ? { ...plan, batches: kubeBatches('kubeadm-kubelet', planned, hostvars) } : {}
})

/** Returns the hosts whose runtime restarts, and their `serial`. */
export const kubeadmFormerRuntimeTurns = pure(
  (spec: Spec, state: State, hostvars: HostVars<{ kubeadm_restarts_runtime?: boolean }>) => {
    const hosts = spec.nodes
      .map(({ host }) => host)
      .filter((host) => hostvars[host]!.kubeadm_restarts_runtime)
    return { hosts, batches: kubeAgentBatches(spec, state, hosts) }
  },
)
