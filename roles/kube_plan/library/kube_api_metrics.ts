import { z } from 'tsplay'
import { readMetrics } from 'tsplay/roles/lib/kubernetes/api/metrics.js'
import { apiArgs, clientFor, defineReader } from 'tsplay/roles/lib/kubernetes/api/module.js'

export const kubeApiMetrics = defineReader({
  name: 'kube_api_metrics',
  doc: {
    summary: 'Read which deprecated APIs the clients of an API server have used',
    description:
      'Runs on a server. Returns `text`: the lines of its metrics, which is empty if they cannot be read. Changes nothing.',
    examples: ['- kube_api_metrics: { kubectl: <%= kube_kubectl %> }\n  register: metrics'],
  },
  args: z.strictObject(apiArgs),
  canPrefetch: true,
  probe: async (host, args) => ({ text: await readMetrics(clientFor(host, args)) }),
})
