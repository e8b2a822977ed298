import { z } from 'tsplay'
import { readCgroupDriver } from 'tsplay/roles/lib/kubernetes/api/kubelet.js'
import { onFailure } from 'tsplay/roles/lib/kubernetes/api/list.js'
import { apiArgs, clientFor, defineReader } from 'tsplay/roles/lib/kubernetes/api/module.js'
import { nodeName } from 'tsplay/roles/lib/kubernetes/args.js'

export const kubeKubeletDriver = defineReader({
  name: 'kube_kubelet_driver',
  doc: {
    summary: 'Read the cgroup driver of a kubelet',
    description: 'Runs on a server. Returns `driver`, which is null if the request fails. Changes nothing.',
    examples: ['- kube_kubelet_driver: { node: agent-1, kubectl: <%= kube_kubectl %> }\n  register: kubelet'],
  },
  args: z.strictObject({ node: nodeName.describe('The name of the node.'), ...apiArgs }),
  canPrefetch: true,
  canOverlap: true,
  probe: async (host, args) => ({
    driver: await readCgroupDriver(clientFor(host, args), args.node).catch(onFailure(() => null)),
  }),
})
