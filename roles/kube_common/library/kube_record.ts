import { z } from 'tsplay'
import { bool, text } from 'tsplay/kit'
import { find, onFailure } from 'tsplay/roles/lib/kubernetes/api/list.js'
import { apiArgs, clientFor, defineReader } from 'tsplay/roles/lib/kubernetes/api/module.js'

export const kubeRecord = defineReader({
  name: 'kube_record',
  doc: {
    summary: 'Read a record that tsplay keeps in the cluster',
    description:
      'Runs on a server. Returns `json`: the ConfigMap in its stored format, or an empty text if there is none. Changes nothing.',
    examples: [
      '- kube_record: { name: tsplay-spares, required: true, kubectl: <%= kube_kubectl %> }\n  register: record',
    ],
  },
  args: z.strictObject({
    name: text.describe('The name of the ConfigMap in kube-system.'),
    required: bool.describe('Whether a failed request fails the task. Otherwise `json` is null.'),
    ...apiArgs,
  }),
  canOverlap: true,
  probe(host, args): Promise<{ json: string | null }> {
    const found = find(clientFor(host, args), 'configmaps', args.name, { namespace: 'kube-system' }).then(
      (record) => ({ json: record ? JSON.stringify(record) : '' }),
    )
    return args.required ? found : found.catch(onFailure(() => ({ json: null })))
  },
})
