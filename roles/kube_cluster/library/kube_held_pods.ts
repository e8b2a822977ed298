import { z } from 'tsplay'
import { text } from 'tsplay/kit'
import {
  allowsSecondPod,
  mayBePackaged,
  readPackaged,
  workloadName,
} from 'tsplay/roles/lib/applications/packaged.js'
import { placementFields, placementsOf } from 'tsplay/roles/lib/applications/placement.js'
import { readObjects } from 'tsplay/roles/lib/applications/read.js'
import { workloadsOf } from 'tsplay/roles/lib/applications/workloads.js'
import { claimsOf } from 'tsplay/roles/lib/kubernetes/api/fields.js'
import { list, onFailure } from 'tsplay/roles/lib/kubernetes/api/list.js'
import { apiArgs, clientFor, concurrent, defineReader } from 'tsplay/roles/lib/kubernetes/api/module.js'
import { heldPodsOf } from 'tsplay/roles/lib/state/held-pods.js'

export const kubeHeldPods = defineReader({
  name: 'kube_held_pods',
  doc: {
    summary: 'List the pods that hold up a drain, and where the workloads run',
    description:
      'Runs on a server. Returns `pods`: those without a controller, or whose disruption budget is used up. Returns `workloads` too. ' +
      'Both are empty if they cannot be read. Changes nothing.',
    examples: ['- kube_held_pods: { kubectl: <%= kube_kubectl %> }\n  register: found'],
  },
  args: z.strictObject({ distribution: text.default('k3s').describe('The distribution.'), ...apiArgs }),
  async probe(host, args) {
    const client = concurrent(clientFor(host, args))
    const none = onFailure(() => [])
    const [budgets, objects] = await Promise.all([
      list(client, 'poddisruptionbudgets').catch(none),
      readObjects(client, placementFields).catch(
        onFailure(() => ({ pods: [], replicasets: [], statefulsets: [] })),
      ),
    ])
    const workloads = workloadsOf(objects)
    const [volumes, packaged] = await Promise.all([
      objects.pods.some((pod) => claimsOf(pod).length > 0)
        ? list(client, 'persistentvolumes').catch(none)
        : [],
      workloads.keys().some(mayBePackaged) ? readPackaged(client, args.distribution).catch(none) : [],
    ])
    return {
      pods: heldPodsOf(objects.pods, budgets),
      workloads: placementsOf(workloads, volumes, packaged.filter(allowsSecondPod).map(workloadName)),
    }
  },
})
