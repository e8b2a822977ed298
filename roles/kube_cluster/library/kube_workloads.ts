import { z } from 'tsplay'
import { bool } from 'tsplay/kit'
import { onFailure } from 'tsplay/roles/lib/kubernetes/api/list.js'
import { apiArgs, clientFor, defineReader } from 'tsplay/roles/lib/kubernetes/api/module.js'
import { readItems } from 'tsplay/roles/lib/status/read-items.js'

export const kubeWorkloads = defineReader({
  name: 'kube_workloads',
  doc: {
    summary: 'List the nodes and pods of a cluster, for its status',
    description: 'Runs on a server. Returns `items`, which is null if they cannot be read. Changes nothing.',
    examples: ['- kube_workloads: { kubectl: <%= kube_kubectl %> }\n  register: found'],
  },
  args: z.strictObject({
    leases: bool.default(false).describe('Also list the Leases, which show early that a node is silent.'),
    ...apiArgs,
  }),
  probe: async (host, args) => ({
    items: await readItems(clientFor(host, args), args.leases).catch(onFailure(() => null)),
  }),
})
