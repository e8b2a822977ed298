import { z } from 'tsplay'
import { list } from 'tsplay/roles/lib/kubernetes/api/list.js'
import { apiArgs, clientFor, defineReader } from 'tsplay/roles/lib/kubernetes/api/module.js'
import { isProvisioned } from 'tsplay/roles/lib/volumes/provisioned.js'
import { settledVolumes } from 'tsplay/roles/lib/volumes/record.js'
import { volumesOf } from 'tsplay/roles/lib/volumes/volumes.js'

export const kubeProvisionedVolumes = defineReader({
  name: 'kube_provisioned_volumes',
  doc: {
    summary: 'List the volumes of local-path',
    description:
      'Runs on a server. Returns `volumes`, as `kube_volumes` does, but with one request. Changes nothing.',
    examples: ['- kube_provisioned_volumes: { kubectl: <%= kube_kubectl %> }\n  register: found'],
  },
  args: z.strictObject(apiArgs),
  async probe(host, args) {
    const all = settledVolumes(await list(clientFor(host, args), 'persistentvolumes'))
    return { volumes: volumesOf(all.filter(isProvisioned), [], []) }
  },
})
