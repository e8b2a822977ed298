import { placementFields } from '../../applications/placement.js'
import { readObjects } from '../../applications/read.js'
import { type Workloads, workloadsOf } from '../../applications/workloads.js'
import { hasEnded } from '../../kubernetes/api/fields.js'
import type { Kinds, Node, PersistentVolume, Pod } from '../../kubernetes/api/kinds.js'
import { list } from '../../kubernetes/api/list.js'
import { concurrent } from '../../kubernetes/api/module.js'
import type { Client } from '../../kubernetes/client.js'
import { type MoveRecord, recordsIn, settledVolumes } from '../record.js'
import { storageNodeFields, storageNodeOf, type Volume, volumesOf } from '../volumes.js'

export interface Located extends Volume {
  readonly manifest: PersistentVolume
}

/** The volumes of a cluster, and where they are. */
export interface Storage {
  readonly volumes: readonly Located[]
  readonly records: readonly MoveRecord[]
  readonly nodes: readonly Node[]
}

/** The same with all that decides where a pod can run. */
export interface Survey extends Storage {
  /** Those that have not ended. */
  readonly pods: readonly Pod[]
  readonly workloads: Workloads
  readonly controllers: readonly Kinds['deployments' | 'statefulsets'][]
}

/** @param needsNodes whether to read the nodes of a cluster without volumes @throws ModuleFailure */
export async function readStorage(client: Client, needsNodes = false): Promise<Storage> {
  const all = await list(client, 'persistentvolumes')
  const fields = [...storageNodeFields, 'spec.taints', 'status.allocatable']
  const nodes = needsNodes || all.length > 0 ? await list(client, 'nodes', { fields }) : []
  const manifests = new Map(settledVolumes(all).map((volume) => [volume.metadata.name, volume]))
  const volumes = volumesOf([...manifests.values()], [], nodes.map(storageNodeOf))
  return {
    volumes: volumes.map((volume) => ({ ...volume, manifest: manifests.get(volume.name)! })),
    records: recordsIn(all),
    nodes,
  }
}

const podFields = [
  ...placementFields,
  ...['podAffinity', 'podAntiAffinity'].map(
    (name) => `spec.affinity.${name}.requiredDuringSchedulingIgnoredDuringExecution`,
  ),
  ...['spec.containers.resources.requests', 'spec.initContainers.resources.requests'],
  ...['spec.volumes.name', 'spec.volumes.ephemeral'],
]

const controllerFields = [
  ...[...podFields, 'spec.nodeName', 'metadata.labels'].map((field) => `spec.template.${field}`),
  'spec.volumeClaimTemplates.metadata.name',
]

/** @throws ModuleFailure */
export async function readSurvey(client: Client, storage: Storage): Promise<Survey> {
  const reader = concurrent(client)
  const [objects, deployments, statefulsets] = await Promise.all([
    readObjects(client, podFields),
    list(reader, 'deployments', { fields: controllerFields }),
    list(reader, 'statefulsets', { fields: controllerFields }),
  ])
  return {
    ...storage,
    pods: objects.pods.filter((pod) => !hasEnded(pod)),
    workloads: workloadsOf(objects),
    controllers: [...deployments, ...statefulsets],
  }
}
