import { ModuleFailure, z } from 'tsplay'
import { refusal } from 'tsplay/kit'
import { readinessOf } from 'tsplay/roles/lib/kubernetes/api/fields.js'
import type { Node } from 'tsplay/roles/lib/kubernetes/api/kinds.js'
import { list, onFailure } from 'tsplay/roles/lib/kubernetes/api/list.js'
import { apiArgs, clientFor, concurrent, defineReader } from 'tsplay/roles/lib/kubernetes/api/module.js'
import { getKind } from 'tsplay/roles/lib/kubernetes/client.js'
import { isLonghorn, type Replica, type StorageNode, volumesOf } from 'tsplay/roles/lib/volumes/volumes.js'

const nodeFields = [
  'metadata.creationTimestamp',
  'metadata.labels',
  'spec.unschedulable',
  'status.conditions',
]

const storageNodeOf = (node: Node): StorageNode => ({
  name: node.metadata.name,
  created: node.metadata.creationTimestamp ?? '',
  usable: readinessOf(node) === 'True' && !node.spec?.unschedulable,
  labels: node.metadata.labels ?? {},
})

export const kubeVolumes = defineReader({
  name: 'kube_volumes',
  doc: {
    summary: 'List the volumes of a cluster that hold data, with their nodes',
    description:
      'Runs on a server. Returns `volumes`, and if there are any, `nodes`: the names of all nodes. Fails if they cannot be read. Changes nothing.',
    examples: ['- kube_volumes: { kubectl: <%= kube_kubectl %> }\n  register: found'],
  },
  args: z.strictObject(apiArgs),
  async probe(host, args) {
    const client = concurrent(clientFor(host, args))
    const fail = onFailure((cause) => {
      throw new ModuleFailure(`the volumes of the cluster cannot be read: ${cause}`)
    })
    const [volumes, replicas] = await Promise.all([
      list(client, 'persistentvolumes'),
      // A volume of Longhorn may have no PV. kubectl finds the version in which its replicas are served.
      getKind<Replica>(client, ['replicas.longhorn.io', '--all-namespaces']),
    ]).catch(fail)
    if (volumes.length === 0 && !replicas?.length) return { volumes: [], nodes: [] }
    if (replicas === undefined && volumes.some(isLonghorn))
      throw new ModuleFailure(
        refusal('the cluster has volumes of Longhorn, but their replicas cannot be read', {
          text: 'Repair Longhorn, until this lists them',
          lines: ['kubectl get replicas.longhorn.io -A'],
        }),
      ).coded('unknown-volumes')
    const nodes = (await list(client, 'nodes', { fields: nodeFields }).catch(fail)).map(storageNodeOf)
    return { volumes: volumesOf(volumes, replicas ?? [], nodes), nodes: nodes.map(({ name }) => name) }
  },
})
