import type { Condition, Metadata, Node, Pod, Taint } from './kinds.js'

/** Returns `NAMESPACE/NAME`. */
export const fullName = ({ metadata }: { readonly metadata: Metadata }): string =>
  `${metadata.namespace}/${metadata.name}`

export const conditionOf = ({ status }: Node | Pod, type: string): Condition | undefined =>
  status?.conditions?.find((each) => each.type === type)

/** Returns the status of the condition Ready. That of a node is `Unknown` once its kubelet has stopped reporting. */
export const readinessOf = (item: Node | Pod): string | undefined => conditionOf(item, 'Ready')?.status

export const addressesOf = ({ status }: Node, type?: string): string[] =>
  (status?.addresses ?? []).flatMap((each) => (type === undefined || each.type === type ? each.address : []))

/** Formats a taint as kubectl does: `key=value:Effect`. */
export const taintText = ({ key, value, effect }: Taint): string =>
  `${key}${value ? `=${value}` : ''}:${effect}`

/** Whether Kubernetes sets a taint itself, to report a condition. It takes the key or the text of the taint. */
export const isSystemTaint = (taint: string): boolean =>
  /^node(\.cloudprovider)?\.kubernetes\.io\//.test(taint)

export const hasEnded = ({ status }: Pod): boolean => ['Succeeded', 'Failed'].includes(status?.phase ?? '')

export const isStatic = ({ metadata }: Pod): boolean =>
  metadata.annotations?.['kubernetes.io/config.mirror'] !== undefined ||
  (metadata.ownerReferences ?? []).some(({ kind }) => kind === 'Node')

/** Whether a pod belongs to its node, so that a drain leaves it: a static pod, or the pod of a DaemonSet. */
export const staysOnNode = (pod: Pod): boolean =>
  isStatic(pod) || (pod.metadata.ownerReferences ?? []).some(({ kind }) => kind === 'DaemonSet')

/** Whether a drain has to move a pod. */
export const isDrained = (pod: Pod): boolean => !staysOnNode(pod) && !hasEnded(pod)

/** Returns the PVCs that a pod mounts, as `NAMESPACE/NAME`. */
export const claimsOf = ({ metadata, spec }: Pod): string[] =>
  (spec?.volumes ?? []).flatMap(({ persistentVolumeClaim: claim }) =>
    claim ? `${metadata.namespace}/${claim.claimName}` : [],
  )
