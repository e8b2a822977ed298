import { pure } from 'tsplay'
import { kubeControllerPath } from 'tsplay/roles/kube_common/functions/paths.js'
import type { Variables as ClusterVariables } from 'tsplay/roles/kube_common/interface.js'
import type { HostVars, Removal, Text } from 'tsplay/roles/lib/cluster/types.js'
import { isSeenDown } from 'tsplay/roles/lib/node/readiness.js'
import type { State } from 'tsplay/roles/lib/state/state.js'
import type { Params } from '../interface.js'

const withTimeout = (options: object, timeout: number | string | null): object =>
  timeout === null ? options : { ...options, timeout: Number(timeout) }

/** Returns the `drain` argument of k8s_node for a restart of this host. */
export const kubeDrainOptions = pure(
  (input: { kube_drain: object; cluster_drain_timeout: number | string | null }) =>
    withTimeout(input.kube_drain, input.cluster_drain_timeout),
)

/** Returns the nodes to drain before removal, with their drain options. Skips down nodes, whose pods cannot be stopped. */
export const kubeRemovalDrains = pure(
  (input: {
    kube_removal: Removal
    kube_state?: Pick<State, 'hosts'>
    hostvars: HostVars<Pick<Params, 'kube_leaving_down'> & Pick<ClusterVariables, 'kube_drain'>>
    kube_drain: object
    cluster_drain_timeout: number | string | null
  }) =>
    input.kube_removal.leave.flatMap(({ name, host, ready, cordoned, version }) => {
      const hostVars = host === null ? undefined : input.hostvars[host]!
      const isDown = !ready || isSeenDown(hostVars?.kube_leaving_down)
      // An agentless server has no version and no pods.
      if (isDown || version === null) return []
      // A node stays Ready for some time after its kubelet has stopped, but its evicted pods never end.
      const isStopped = host !== null && input.kube_state?.hosts[host]?.running === false
      // Without a host, that is unknown, as after a restore. A kubelet ends a pod soon after its grace period.
      const overdueSeconds = isStopped ? 1 : host === null ? 10 : null
      const drain = withTimeout(
        {
          // kubectl's --force, for pods without a controller. It is not --force-drain.
          force: true,
          ...(overdueSeconds && { skip_wait_for_delete_timeout: overdueSeconds }),
          ...(hostVars?.kube_drain ?? input.kube_drain),
        },
        input.cluster_drain_timeout,
      )
      return [{ name, host, cordoned, isStopped, drain }]
    }),
)

/** Returns the absolute paths of the user's hook task files, keyed by variable name. */
export const kubeHooks = pure(
  (input: { cluster_before_node: Text; cluster_after_node: Text; inventory_dir?: Text }) =>
    Object.fromEntries(
      (['cluster_before_node', 'cluster_after_node'] as const).flatMap((name) => {
        const file = input[name]
        return file === null ? [] : [[name, kubeControllerPath(file, input.inventory_dir ?? '.')]]
      }),
    ),
)
