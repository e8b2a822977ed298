import { pure } from 'tsplay'
import type { Variables as K3sVariables } from 'tsplay/roles/k3s_cluster/interface.js'
import type { Hosts, HostVars, Settings } from 'tsplay/roles/lib/cluster/types.js'
import { componentPlan, type Removal } from 'tsplay/roles/lib/k3s/upgrade/components/plan.js'
import { disabledControllers, disabledNames } from 'tsplay/roles/lib/ownership/k3s/components.js'

/** Returns the arguments of k3s_disabled_components for a server, or null if it disables nothing. */
export const k3sDisabling = pure(
  (
    present: Settings,
    next: Settings,
  ): Record<'disable' | 'already_disabled' | 'controllers', string[]> | null => {
    const disable = disabledNames(next.disable)
    const controllers = disabledControllers(next).filter(
      (name) => !disabledControllers(present).includes(name),
    )
    if (disable.length + controllers.length === 0) return null
    return { disable, already_disabled: disabledNames(present.disable), controllers }
  },
)

export const k3sComponentPlan = pure(
  (
    hosts: Hosts,
    hostvars: HostVars<{ k3s_components?: { removals?: readonly Removal[] } }>,
    discardData: boolean,
  ): ReturnType<typeof componentPlan> =>
    componentPlan(
      hosts.flatMap((host) => hostvars[host]!.k3s_components?.removals ?? []),
      discardData,
    ),
)

/** Whether a new node of the run needs a cloud controller that is not part of k3s. */
export const k3sAwaitsCloudController = pure(
  (
    usesOwn: boolean,
    settings: Settings,
    hosts: Hosts,
    hostvars: HostVars<{ k3s_kubelet: K3sVariables['k3s_kubelet']; facts: { k3s: { role: string | null } } }>,
  ): boolean =>
    disabledControllers({ 'disable-cloud-controller': !usesOwn, ...settings }).includes('cloud-controller') &&
    hosts.some(
      (host) =>
        hostvars[host]!.facts.k3s.role === null &&
        hostvars[host]!.k3s_kubelet.args.some((arg) => /^-*cloud-provider=external$/.test(arg)),
    ),
)

/**
 * Whether the pod network is checked before the addons, while k3s installs its charts. That needs a new cluster whose network
 * works without them, and no host whose firewall waits for the ports of the ingress.
 */
export const k3sChecksNetworkEarly = pure(
  (createsCluster: boolean, settings: Settings, restrictedHosts: Hosts): boolean =>
    createsCluster &&
    settings['flannel-backend'] !== 'none' &&
    !disabledControllers(settings).includes('cloud-controller') &&
    restrictedHosts.length === 0,
)
