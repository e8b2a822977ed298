import { z } from 'tsplay'
import { bool, text, textList } from 'tsplay/kit'
import type { Lists } from 'tsplay/roles/lib/kubernetes/api/kinds.js'
import { list, onFailure } from 'tsplay/roles/lib/kubernetes/api/list.js'
import { apiArgs, clientFor, defineReader, resourceArg } from 'tsplay/roles/lib/kubernetes/api/module.js'

export const kubeList = defineReader({
  name: 'kube_list',
  doc: {
    summary: 'List the objects of a resource',
    description:
      'Runs on a server. Returns them under the name of the resource, such as `nodes`. Changes nothing.',
    examples: [
      '- kube_list: { resource: nodes, fields: [metadata.labels], required: true, kubectl: <%= kube_kubectl %> }\n  register: found',
    ],
  },
  args: z.strictObject({
    resource: resourceArg.describe('The resource.'),
    namespace: text.optional().describe('The namespace. Default: all.'),
    name: text.optional().describe('List only the object with this name.'),
    label_selector: text.optional().describe('List only the objects with these labels.'),
    field_selector: text.optional().describe('List only the objects with these fields.'),
    fields: textList.optional().describe('The fields to keep beside the name. Default: all.'),
    required: bool.describe(
      'Whether a failed request fails the task. Otherwise the result has no list, and `error` has the cause.',
    ),
    ...apiArgs,
  }),
  canOverlap: true,
  probe(host, args): Promise<Lists & { readonly error?: string }> {
    const { resource, namespace, name, fields } = args
    const selectors = { labelSelector: args.label_selector, fieldSelector: args.field_selector }
    const found = list(clientFor(host, args), resource, { namespace, name, fields, ...selectors }).then(
      (items) => ({ [resource]: items }),
    )
    return args.required ? found : found.catch(onFailure((error) => ({ error })))
  },
})
