import { workloadsOf } from '../../../../roles/lib/applications/workloads.js'
import type { Node, PersistentVolume, Pod, PodSpec } from '../../../../roles/lib/kubernetes/api/kinds.js'
import type { Found, Look } from '../../../../roles/lib/volumes/copy/look.js'
import type { Survey } from '../../../../roles/lib/volumes/place/survey.js'
import { pathOf } from '../../../../roles/lib/volumes/provisioned.js'
import { storageNodeOf, volumesOf } from '../../../../roles/lib/volumes/volumes.js'
import type { Site } from '../../../../roles/lib/volumes/workplace.js'
import { provisionedVolume } from '../../../support/volumes/provisioned.js'

export const gib = 1024 ** 2

export const volume = (name: string, node: string): PersistentVolume =>
  provisionedVolume(`shop/${name}`, node)

export const node = (name: string, { labels = {}, spec = {}, ready = 'True' } = {}): Node => ({
  kind: 'Node',
  metadata: { name, labels: { 'kubernetes.io/hostname': name, ...labels } },
  spec,
  status: { conditions: [{ type: 'Ready', status: ready }], allocatable: { cpu: '2', memory: '4Gi' } },
})

/** A ready pod of the StatefulSet whose name it has. */
export const pod = (name: string, nodeName: string, claims: readonly string[], spec: PodSpec = {}): Pod => {
  const owner = name.replace(/-\d+$/, '')
  return {
    kind: 'Pod',
    metadata: {
      name,
      namespace: 'shop',
      labels: { app: owner },
      ownerReferences: [{ kind: 'StatefulSet', name: owner, controller: true }],
    },
    spec: {
      nodeName,
      volumes: claims.map((claimName) => ({ persistentVolumeClaim: { claimName } })),
      ...spec,
    },
    status: { phase: 'Running', conditions: [{ type: 'Ready', status: 'True' }] },
  }
}

export interface World {
  readonly nodes?: readonly Node[]
  readonly volumes: readonly PersistentVolume[]
  readonly pods?: readonly Pod[]
  readonly controllers?: Survey['controllers']
  readonly sites?: Readonly<Record<string, Partial<Site>>>
  /** What a node has at the path of each volume, if that is not the usual. Null if it does not answer. */
  readonly found?: Readonly<Record<string, Partial<Found & Omit<Look, 'found'>> | null>>
}

/** Each volume has 1 GiB, and each node a disk of 100 GiB that is half full. */
export function surveyed({
  nodes = ['a', 'b', 'c'].map((name) => node(name)),
  volumes,
  pods = [],
  controllers = [],
  sites = {},
  found = {},
}: World) {
  const located = volumesOf(volumes, [], nodes.map(storageNodeOf)).map((each) => ({
    ...each,
    manifest: volumes.find(({ metadata }) => metadata.name === each.name)!,
  }))
  const names = [...new Set([...nodes.map(({ metadata }) => metadata.name), ...Object.keys(sites)])]
  const lookOf = (name: string, at: number): Look => ({
    machine: found[name]?.machine ?? 'x86_64',
    lacks: found[name]?.lacks,
    found: new Map(
      located.map(({ manifest, nodes: holders }) => {
        const disk = { path: '/', mount: '/', usedKib: 50 * gib, freeKib: 50 * gib, inodes: null }
        return [
          pathOf(manifest)!,
          {
            kind: holders.includes(name) ? 'filled' : 'absent',
            inode: at,
            born: 1,
            kib: gib,
            disk,
            ...found[name],
          },
        ]
      }),
    ),
  })
  return {
    workplace: {
      reserve: 0.1,
      sites: names.map(
        (name): Site => ({ node: name, host: name, state: 'installed', groups: [], ...sites[name] }),
      ),
    },
    survey: {
      volumes: located,
      records: [],
      nodes,
      pods,
      workloads: workloadsOf({ pods, replicasets: [], statefulsets: [] }),
      controllers,
    } satisfies Survey,
    looks: new Map(names.flatMap((name, at) => (found[name] === null ? [] : [[name, lookOf(name, at)]]))),
  }
}
