import { posix } from 'node:path'
import type { PersistentVolume, Requirement } from '../kubernetes/api/kinds.js'
import type { Labels } from '../kubernetes/selectors.js'

/** The annotation in which local-path names the node of a volume. */
export const selectedNode = 'local.path.provisioner/selected-node'

/** The directory of a volume. It has this path on every node. */
export interface Directory {
  /** The name of the PV. */
  readonly name: string
  readonly path: string
}

/** A node that gets a volume. */
export interface Place {
  readonly node: string
  readonly labels: Labels
}

export const pathOf = ({ spec }: PersistentVolume): string | null =>
  (spec.local ?? spec.hostPath)?.path ?? null

export const directoryOf = (volume: PersistentVolume): Directory => ({
  name: volume.metadata.name,
  path: pathOf(volume)!,
})

/** Returns the requirement that binds a volume to one node, if its affinity has nothing else. */
export function pinOf({ spec }: PersistentVolume): Requirement | undefined {
  const [term, ...others] = spec.nodeAffinity?.required?.nodeSelectorTerms ?? []
  const [pin, ...more] = term?.matchExpressions ?? []
  const isAlone = others.length + more.length + (term?.matchFields?.length ?? 0) === 0
  return isAlone && pin?.operator === 'In' && pin.values?.length === 1 ? pin : undefined
}

/** Whether local-path has made the directory for this volume. A static PV can name any directory, so tsplay leaves it alone. */
export function isProvisioned(volume: PersistentVolume): boolean {
  const { annotations = {} } = volume.metadata
  const maker = annotations['pv.kubernetes.io/provisioned-by']
  const path = pathOf(volume) ?? ''
  return (
    maker !== undefined &&
    (maker.includes('local-path') || selectedNode in annotations) &&
    pinOf(volume) !== undefined &&
    /^(\/[^/\p{Cc}]+){2,}$/u.test(path) &&
    posix.normalize(path) === path
  )
}

export const isReleased = ({ status }: PersistentVolume): boolean =>
  ['Released', 'Failed'].includes(status?.phase ?? '')

/** Returns `NAMESPACE/NAME` of the present or former PVC. */
export const claimOf = ({ spec: { claimRef: claim } }: PersistentVolume): string | null =>
  claim === undefined ? null : `${claim.namespace ?? 'default'}/${claim.name}`

/** Returns the PVCs through which pods can mount these volumes. */
export const liveClaims = (volumes: readonly PersistentVolume[]): string[] =>
  volumes.flatMap((volume) => (isReleased(volume) ? [] : (claimOf(volume) ?? [])))

/** Names volumes by their PVCs. */
export const volumeNames = (volumes: readonly PersistentVolume[]): string =>
  volumes.map((volume) => claimOf(volume) ?? volume.metadata.name).join(', ')

/** Returns what creates a PV again. */
export function manifestOf({ kind, metadata, spec, status }: PersistentVolume): PersistentVolume {
  const {
    uid: _uid,
    resourceVersion: _version,
    creationTimestamp: _created,
    deletionTimestamp: _deleted,
    ...kept
  } = metadata
  return {
    ...{ apiVersion: 'v1' },
    kind,
    metadata: kept,
    spec,
    ...(status?.phase && { status: { phase: status.phase } }),
  }
}

/** Returns the PV as the provisioner would have written it for another node. */
export function placedOn(volume: PersistentVolume, { node, labels }: Place): PersistentVolume {
  const { metadata, spec } = volume
  const pin = pinOf(volume)!
  const matchExpressions = [{ ...pin, values: [labels[pin.key] ?? node] }]
  return {
    ...volume,
    metadata: { ...metadata, annotations: { ...metadata.annotations, [selectedNode]: node } },
    spec: { ...spec, nodeAffinity: { required: { nodeSelectorTerms: [{ matchExpressions }] } } },
  }
}
