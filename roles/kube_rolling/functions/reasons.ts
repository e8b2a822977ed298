import { pure } from 'tsplay'
import { changedPaths, isDropIn, type RestartReason } from 'tsplay/roles/lib/node/reasons.js'
import type { Results } from '../interface.js'

type Host = Partial<Pick<Results, 'kube_restart_reasons'>>

const reasonsOf = (host: Host): readonly RestartReason[] => host.kube_restart_reasons ?? []

/** Returns the names of the open reasons for one kind of restart. */
export const kubeRestartReasons = pure((host: Host, kind: RestartReason['needs']): string[] =>
  reasonsOf(host).flatMap(({ name, needs, handled }) => (needs === kind && !handled ? name : [])),
)

/** Returns what the container runtime needs: that the `pods` stop, only a `restart`, or nothing. */
export const kubeRuntimeNeeds = pure((host: Host): 'pods' | 'restart' | null => {
  if (kubeRestartReasons(host, 'pods').length > 0) return 'pods'
  return kubeRestartReasons(host, 'runtime').length > 0 ? 'restart' : null
})

/** Returns the list after the turn of the node, so that a later playbook of the run does not restart it again. */
export const kubeHandledReasons = pure((host: Host): RestartReason[] =>
  reasonsOf(host).map((reason) => ({ ...reason, handled: true })),
)

export const kubeChangedPaths = pure(changedPaths)
export const kubeIsDropIn = pure(isDropIn)
