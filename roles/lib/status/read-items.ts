import { list } from '../kubernetes/api/list.js'
import { concurrent } from '../kubernetes/api/module.js'
import type { Client } from '../kubernetes/client.js'
import type { ClusterItem } from './items.js'

const nodeFields = [
  ...['metadata.labels', 'metadata.annotations', 'spec.unschedulable', 'spec.podCIDRs', 'status.addresses'],
  ...['status.nodeInfo.kubeletVersion', 'status.conditions'],
]

const podFields = [
  ...[
    'metadata.ownerReferences.kind',
    'spec.nodeName',
    'spec.hostNetwork',
    'spec.volumes.persistentVolumeClaim',
  ],
  ...['status.phase', 'status.reason', 'status.podIP', 'status.conditions.type', 'status.conditions.status'],
  ...['status.containerStatuses.ready', 'status.containerStatuses.state.waiting'],
]

/** Lists what the status reads of the nodes and pods. @throws ModuleFailure */
export async function readItems(client: Client, withLeases: boolean): Promise<ClusterItem[]> {
  const reader = concurrent(client)
  const lists = await Promise.all([
    list(reader, 'nodes', { fields: nodeFields }),
    list(reader, 'pods', { fields: podFields }),
    withLeases ? list(reader, 'leases', { fields: ['spec.renewTime'] }) : [],
  ])
  return lists.flat()
}
