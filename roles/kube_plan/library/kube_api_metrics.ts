import { z } from 'tsplay'
import { outputLines } from 'tsplay/kit'
import { onFailure } from 'tsplay/roles/lib/kubernetes/api/list.js'
import { apiArgs, clientFor, defineReader } from 'tsplay/roles/lib/kubernetes/api/module.js'
import { readPath } from 'tsplay/roles/lib/kubernetes/client.js'

const wanted = /^(apiserver_requested_deprecated_apis|process_start_time_seconds)/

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
  async probe(host, args) {
    const lines = await readPath(clientFor(host, args), '/metrics').then(
      outputLines,
      onFailure(() => []),
    )
    return { text: lines.filter((line) => wanted.test(line)).join('\n') }
  },
})
