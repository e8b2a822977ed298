import { defineModule, z } from 'tsplay'
import { text, textList } from 'tsplay/kit'
import { patch } from 'tsplay/roles/lib/kubernetes/api/change.js'
import { apiArgs, clientFor, resourceArg } from 'tsplay/roles/lib/kubernetes/api/module.js'

export const kubePatch = defineModule({
  name: 'kube_patch',
  doc: {
    summary: 'Patch objects without reading them first',
    description: 'Runs on a server. Reports a change unless `names` is empty.',
    examples: [
      '- kube_patch: { resource: nodes, names: [agent-1], patch: { metadata: { labels: { old: null } } }, kubectl: <%= kube_kubectl %> }',
    ],
  },
  args: z.strictObject({
    resource: resourceArg.describe('The resource.'),
    names: textList.describe('The names of the objects.'),
    namespace: text.optional().describe('Their namespace.'),
    patch: z.record(z.string(), z.unknown()).describe('A JSON merge patch, in which null removes a field.'),
    summary: text.optional().describe('The change, for a plan.'),
    ...apiArgs,
  }),
  canOverlap: true,
  probe: async () => ({}),
  diff: ({ resource, names, summary = `patch ${resource} ${names.join(', ')}` }) =>
    names.length === 0 ? undefined : { summary: [summary], data: undefined },
  async apply(host, args) {
    await patch(clientFor(host, args), args.resource, args, args.patch)
    return {}
  },
})
