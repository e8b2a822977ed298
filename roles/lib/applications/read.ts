import { sharedCalls } from 'tsplay/kit'
import { list } from '../kubernetes/api/list.js'
import { concurrent } from '../kubernetes/api/module.js'
import type { Client } from '../kubernetes/client.js'
import { type Objects, type Workloads, workloadsOf } from './workloads.js'

const containerFields = ['restartCount', 'containerID', 'state.waiting', 'state.terminated.exitCode']

const podFields = [
  ...['uid', 'labels', 'ownerReferences', 'creationTimestamp', 'deletionTimestamp'].map(
    (name) => `metadata.${name}`,
  ),
  ...['spec.nodeName', 'spec.restartPolicy', 'spec.volumes.emptyDir', 'status.phase'],
  ...['type', 'status', 'reason', 'message'].map((name) => `status.conditions.${name}`),
  ...containerFields.flatMap((name) => [
    `status.containerStatuses.${name}`,
    `status.initContainerStatuses.${name}`,
  ]),
]

/**
 * Lists the pods and their controllers, by default of all namespaces.
 * @param moreFields further fields of the pods
 * @throws ModuleFailure
 */
export async function readObjects(
  client: Client,
  moreFields: readonly string[] = [],
  namespace?: string,
): Promise<Objects> {
  const reader = concurrent(client)
  const fields = ['metadata.ownerReferences', 'spec.replicas']
  const [pods, replicasets, statefulsets] = await Promise.all([
    list(reader, 'pods', { namespace, fields: [...podFields, ...moreFields] }),
    list(reader, 'replicasets', { namespace, fields }),
    list(reader, 'statefulsets', { namespace, fields }),
  ])
  return { pods, replicasets, statefulsets }
}

export interface Snapshot extends Pick<Objects, 'pods'> {
  readonly workloads: Workloads
}

const snapshotsOfRun = () => sharedCalls<Snapshot>()

/** Reads all workloads. The hosts of a batch ask at the same time, and share one answer. @throws ModuleFailure */
export function readSnapshot(client: Client): Promise<Snapshot> {
  const read = async (): Promise<Snapshot> => {
    const objects = await readObjects(client)
    return { pods: objects.pods, workloads: workloadsOf(objects) }
  }
  return client.host.store?.get(snapshotsOfRun)(client.host.name, read) ?? read()
}
