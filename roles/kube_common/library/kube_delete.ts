import { defineModule, z } from 'tsplay'
import { bool, text, textList } from 'tsplay/kit'
import { remove } from 'tsplay/roles/lib/kubernetes/api/change.js'
import { apiArgs, clientFor, resourceArg } from 'tsplay/roles/lib/kubernetes/api/module.js'

const selector = text.refine((value) => value !== '', 'is empty')

export const kubeDelete = defineModule({
  name: 'kube_delete',
  doc: {
    summary: 'Delete objects without reading them first',
    description: 'Runs on a server. Reports a change if there were any, and always in check mode.',
    examples: [
      '- kube_delete: { resource: secrets, names: [old], namespace: kube-system, kubectl: <%= kube_kubectl %> }',
    ],
  },
  args: z
    .strictObject({
      resource: resourceArg.describe('The resource.'),
      names: textList.optional().describe('The names of the objects.'),
      namespace: text.optional().describe('Their namespace. Default with a selector: all.'),
      label_selector: selector.optional().describe('Delete the objects with these labels.'),
      field_selector: selector.optional().describe('Delete the objects with these fields.'),
      wait: bool.default(false).describe('Wait until the objects are gone, for at most `timeout`.'),
      force: bool.default(false).describe('Delete pods without the consent of their kubelet.'),
      summary: text.optional().describe('The change, for a plan.'),
      ...apiArgs,
    })
    .refine(
      (args) => (args.names === undefined) !== ((args.label_selector ?? args.field_selector) === undefined),
      'set either names or a selector',
    ),
  canOverlap: true,
  probe: async () => ({}),
  diff: ({ resource, names, summary = `delete ${[resource, ...(names ?? [])].join(' ')}` }) =>
    names?.length === 0 ? undefined : { summary: [summary], data: undefined },
  async apply(host, args) {
    const { names, namespace, force, wait: waits } = args
    const selectors = { labelSelector: args.label_selector, fieldSelector: args.field_selector }
    const deletion = { names, namespace, force, waits, ...selectors }
    return { changed: await remove(clientFor(host, args), args.resource, deletion) }
  },
})
