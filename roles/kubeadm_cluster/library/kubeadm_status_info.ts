import { z } from 'tsplay'
import { bool } from 'tsplay/kit'
import { list, onFailure } from 'tsplay/roles/lib/kubernetes/api/list.js'
import { apiArgs, clientFor, concurrent, defineReader } from 'tsplay/roles/lib/kubernetes/api/module.js'
import { readPolicies } from 'tsplay/roles/lib/kubernetes/network-policies.js'

export const kubeadmStatusInfo = defineReader({
  name: 'kubeadm_status_info',
  doc: {
    summary: 'List the certificate requests of the kubelets, and the NetworkPolicies',
    description:
      'Runs on a server. Returns `requests` and `policies`. What cannot be read is left out. Changes nothing.',
    examples: ['- kubeadm_status_info: { kubectl: <%= kube_kubectl %> }\n  register: found'],
  },
  args: z.strictObject({
    policies: bool.default(true).describe('Whether to list the policies.'),
    ...apiArgs,
  }),
  async probe(host, args) {
    const client = clientFor(host, args)
    const [requests, policies] = await Promise.all([
      list(concurrent(client), 'certificatesigningrequests', {
        fieldSelector: 'spec.signerName=kubernetes.io/kubelet-serving',
        fields: ['metadata.creationTimestamp', 'spec.username', 'status.conditions'],
      }).catch(onFailure(() => [])),
      args.policies ? readPolicies(client).catch(onFailure(() => null)) : null,
    ])
    return { requests, policies }
  },
})
