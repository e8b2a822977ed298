import { z } from 'tsplay'
import type { ClusterObject } from 'tsplay/roles/lib/access/user/access.js'
import type { UserRequest } from 'tsplay/roles/lib/access/user/request.js'
import { apiArgs, clientFor, concurrent, defineReader } from 'tsplay/roles/lib/kubernetes/api/module.js'
import { getKind } from 'tsplay/roles/lib/kubernetes/client.js'
import { typed } from 'tsplay/roles/lib/plan/arguments.js'

export const kubePersonObjects = defineReader({
  name: 'kube_person_objects',
  doc: {
    summary: 'Read the bindings, the record, the role and the namespace that concern a person',
    description: 'Runs on a server. Returns `objects`. Fails if they cannot be read. Changes nothing.',
    examples: [
      '- kube_person_objects: { request: "<%= k3s_person %>", kubectl: <%= kube_kubectl %> }\n  register: found',
    ],
  },
  args: z.strictObject({ request: typed<UserRequest>('The result of `k3s_person_request`.'), ...apiArgs }),
  async probe(host, args) {
    const { id, role, namespace } = args.request
    const named = [
      ...['configmap/extension-apiserver-authentication', `configmap/${id}`],
      ...(role === null ? [] : [`clusterrole/${role}`]),
      ...(namespace === null ? [] : [`namespace/${namespace}`]),
    ]
    const client = concurrent(clientFor(host, args))
    const found = await Promise.all([
      getKind<ClusterObject>(client, ['rolebindings,clusterrolebindings', '--all-namespaces']),
      getKind<ClusterObject>(client, [...named, '--namespace=kube-system', '--ignore-not-found']),
    ])
    return { objects: found.flatMap((objects) => objects ?? []) }
  },
})
