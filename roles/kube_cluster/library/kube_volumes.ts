import { ModuleFailure, z } from 'tsplay'
import { path, refusal } from 'tsplay/kit'
import { withBackups } from 'tsplay/roles/lib/backup/volumes/newest.js'
import { list, onFailure } from 'tsplay/roles/lib/kubernetes/api/list.js'
import { apiArgs, clientFor, concurrent, defineReader } from 'tsplay/roles/lib/kubernetes/api/module.js'
import { getKind } from 'tsplay/roles/lib/kubernetes/client.js'
import { settledVolumes } from 'tsplay/roles/lib/volumes/record.js'
import {
  isLonghorn,
  type Replica,
  storageNodeFields,
  storageNodeOf,
  volumesOf,
} from 'tsplay/roles/lib/volumes/volumes.js'

export const kubeVolumes = defineReader({
  name: 'kube_volumes',
  doc: {
    summary: 'List the volumes of a cluster that hold data, with their nodes',
    description:
      'Runs on a server. Returns `volumes`, and if there are any, `nodes`: the names of all nodes. Fails if they cannot be read. Changes nothing.',
    examples: ['- kube_volumes: { kubectl: <%= kube_kubectl %> }\n  register: found'],
  },
  args: z.strictObject({
    backups: path
      .optional()
      .describe('The directory of the backups on the controller. Each volume gets the newest that has it.'),
    ...apiArgs,
  }),
  async probe(host, args) {
    const client = concurrent(clientFor(host, args))
    const fail = onFailure((cause) => {
      throw new ModuleFailure(`the volumes of the cluster cannot be read: ${cause}`)
    })
    const [volumes, replicas] = await Promise.all([
      list(client, 'persistentvolumes').then(settledVolumes),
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
    const nodes = (await list(client, 'nodes', { fields: storageNodeFields }).catch(fail)).map(storageNodeOf)
    const found = volumesOf(volumes, replicas ?? [], nodes)
    return {
      volumes: args.backups ? withBackups(found, volumes, args.backups) : found,
      nodes: nodes.map(({ name }) => name),
    }
  },
})
