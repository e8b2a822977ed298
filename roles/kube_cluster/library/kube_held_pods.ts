import { z } from 'tsplay'
import { list, onFailure } from 'tsplay/roles/lib/kubernetes/api/list.js'
import { apiArgs, clientFor, concurrent, defineReader } from 'tsplay/roles/lib/kubernetes/api/module.js'
import { heldPodFields, heldPodsOf } from 'tsplay/roles/lib/state/held-pods.js'

export const kubeHeldPods = defineReader({
  name: 'kube_held_pods',
  doc: {
    summary: 'List the pods that have no controller, or whose disruption budget is used up',
    description: 'Runs on a server. Returns `pods`, which is empty if they cannot be read. Changes nothing.',
    examples: ['- kube_held_pods: { kubectl: <%= kube_kubectl %> }\n  register: found'],
  },
  args: z.strictObject(apiArgs),
  async probe(host, args) {
    const client = concurrent(clientFor(host, args))
    const [budgets, pods] = await Promise.all([
      list(client, 'poddisruptionbudgets').catch(onFailure(() => [])),
      list(client, 'pods', { fields: heldPodFields }).catch(onFailure(() => [])),
    ])
    return { pods: heldPodsOf(pods, budgets) }
  },
})
