import { isZonal, meetsAffinity, namedNodes } from '../kubernetes/affinity.js'
import { readinessOf } from '../kubernetes/api/fields.js'
import type { Node, PersistentVolume, Term } from '../kubernetes/api/kinds.js'
import { claimOf, isProvisioned, isReleased, pathOf, selectedNode } from './provisioned.js'

/** The fields of a Longhorn replica that tell whether it has the data. */
export interface Replica {
  readonly spec: {
    readonly volumeName: string
    readonly nodeID?: string
    readonly healthyAt?: string
    readonly lastHealthyAt?: string
    readonly failedAt?: string
  }
}

export interface StorageNode {
  readonly name: string
  readonly labels: Readonly<Record<string, string>>
  readonly created: string
  /** Whether the node is Ready and not cordoned. */
  readonly usable: boolean
}

export const storageNodeFields = [
  'metadata.creationTimestamp',
  'metadata.labels',
  'spec.unschedulable',
  'status.conditions',
]

export const storageNodeOf = (node: Node): StorageNode => ({
  name: node.metadata.name,
  created: node.metadata.creationTimestamp ?? '',
  usable: readinessOf(node) === 'True' && !node.spec?.unschedulable,
  labels: node.metadata.labels ?? {},
})

/** A volume with data, and the nodes that it depends on. */
export interface Volume {
  readonly name: string
  /** NAMESPACE/NAME of its claim, or null. */
  readonly claim: string | null
  readonly released: boolean
  /** `node`: the data is on its nodes. `zone`: any node of the zone can attach it. `shared`: it names no node. */
  readonly kind: 'node' | 'zone' | 'longhorn' | 'shared'
  /** The directory on the node, if the volume has one. */
  readonly path: string | null
  /** The nodes that have the data, or that can attach it. */
  readonly nodes: readonly string[]
  /** The part of `nodes` that can keep the volume if others leave. */
  readonly keepers: readonly string[]
  /** Set for a volume of Longhorn without replicas. It may be sharded, so that any node has a part of it. */
  readonly unlocated?: boolean | undefined
  /** Set if local-path has made its directory, so that tsplay can move it and back it up. */
  readonly provisioned?: boolean | undefined
  /** Set if a pod would start on a new, empty directory where its own is missing. */
  readonly createsDirectory?: boolean | undefined
  /** The newest backup that has its data, and the time of that copy. */
  readonly backup?: { readonly path: string; readonly time: string } | undefined
}

export const isLonghorn = ({ spec }: PersistentVolume): boolean => spec.csi?.driver === 'driver.longhorn.io'

/** Only a volume with the policy Delete and without a current claim is known to hold nothing that the user wants. */
const holdsData = (volume: PersistentVolume): boolean =>
  volume.spec.persistentVolumeReclaimPolicy !== 'Delete' ||
  (volume.spec.claimRef !== undefined && !isReleased(volume))

/** Returns the nodes with the data. A node that meets the affinity only by a shared label or as a later replacement has none. */
function holdersOf(
  { metadata }: PersistentVolume,
  terms: readonly Term[],
  nodes: readonly StorageNode[],
): string[] {
  const matching = nodes.filter((node) => meetsAffinity(terms, node))
  const selected = metadata.annotations?.[selectedNode]
  const candidates = [
    matching.filter(({ name }) => name === selected),
    matching.filter(({ created }) => created <= (metadata.creationTimestamp ?? '')),
    matching,
  ]
  const found = candidates.find((list) => list.length > 0)
  return found?.map(({ name }) => name) ?? (selected === undefined ? namedNodes(terms) : [selected])
}

function locate(volume: PersistentVolume, path: string | null, nodes: readonly StorageNode[]) {
  const terms = volume.spec.nodeAffinity?.required?.nodeSelectorTerms
  if (terms === undefined) return { kind: 'shared', nodes: [], keepers: [] } as const
  const zonal = path === null && isZonal(terms)
  const names = zonal
    ? nodes.filter((node) => meetsAffinity(terms, node)).map(({ name }) => name)
    : holdersOf(volume, terms, nodes)
  return { kind: zonal ? 'zone' : 'node', nodes: names, keepers: names } as const
}

/** As in Longhorn, a replica on a cordoned node keeps nothing. If all replicas have failed, each may be needed for a salvage. */
function locateReplicas(name: string, replicas: readonly Replica[], nodes: readonly StorageNode[]) {
  const own = replicas.map(({ spec }) => spec).filter(({ volumeName }) => volumeName === name)
  const nodesOf = (specs: typeof own) => [...new Set(specs.flatMap(({ nodeID }) => nodeID || []))]
  const healthy = nodesOf(own.filter(({ healthyAt, failedAt }) => healthyAt && !failedAt))
  return {
    kind: 'longhorn',
    nodes: healthy.length > 0 ? healthy : nodesOf(own.filter((spec) => spec.healthyAt || spec.lastHealthyAt)),
    keepers: healthy.filter((each) => nodes.some((node) => node.name === each && node.usable)),
    ...(own.length === 0 && { unlocated: true }),
  } as const
}

/** Lists the volumes that hold data, including Longhorn volumes without a PersistentVolume. */
export function volumesOf(
  volumes: readonly PersistentVolume[],
  replicas: readonly Replica[],
  nodes: readonly StorageNode[],
): Volume[] {
  const listed = volumes.filter(holdsData).map((volume) => {
    const { hostPath, csi } = volume.spec
    const path = pathOf(volume)
    return {
      name: volume.metadata.name,
      claim: claimOf(volume),
      released: isReleased(volume),
      path,
      ...(isProvisioned(volume) && { provisioned: true, createsDirectory: hostPath !== undefined }),
      ...(isLonghorn(volume)
        ? locateReplicas(csi!.volumeHandle, replicas, nodes)
        : locate(volume, path, nodes)),
    }
  })
  const handles = new Set(volumes.filter(isLonghorn).map(({ spec }) => spec.csi!.volumeHandle))
  const unlisted = [...new Set(replicas.map(({ spec }) => spec.volumeName))]
    .filter((name) => !handles.has(name))
    .map((name) => ({
      name,
      claim: null,
      released: false,
      path: null,
      ...locateReplicas(name, replicas, nodes),
    }))
  return [...listed, ...unlisted]
}
