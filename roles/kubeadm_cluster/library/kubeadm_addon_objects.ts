import { z } from 'tsplay'
import { seconds } from 'tsplay/kit'
import type { AddonObject } from 'tsplay/roles/lib/kubeadm/addon-edits.js'
import { apiArgs, clientFor, defineReader } from 'tsplay/roles/lib/kubernetes/api/module.js'
import { getManaged } from 'tsplay/roles/lib/kubernetes/client.js'
import { poll } from 'tsplay/roles/lib/kubernetes/readiness.js'

const objects = ['daemonset/kube-proxy', 'configmap/kube-proxy', 'deployment/coredns', 'service/kube-dns']

export const kubeadmAddonObjects = defineReader({
  name: 'kubeadm_addon_objects',
  doc: {
    summary: 'Read kube-proxy and CoreDNS, with the managers of their fields',
    description: 'Runs on a server. Returns `objects`. Fails if they cannot be read. Changes nothing.',
    examples: ['- kubeadm_addon_objects: { kubectl: <%= kube_kubectl %> }\n  register: found'],
  },
  args: z.strictObject({
    wait: seconds.default(150).describe('How long to repeat a failed request, in seconds.'),
    ...apiArgs,
  }),
  async probe(host, args) {
    const read = () => getManaged<AddonObject>(clientFor(host, args), 'kube-system', objects)
    return { objects: await poll(host, { wait_timeout: args.wait, wait_sleep: 5 }, read, () => true) }
  },
})
