import { defineControl, ModuleFailure, z } from 'tsplay'
import { bool, text } from 'tsplay/kit'
import { addCluster } from 'tsplay/roles/lib/access/kubeconfig.js'
import { inventoryDigest } from 'tsplay/roles/lib/cluster/inventory-digest.js'
import { clientUrlRule, isClientUrl } from 'tsplay/roles/lib/inventory/client-url.js'

const entries = z.array(z.looseObject({ name: text })).nullish()
const kubeconfig = z.looseObject({
  'current-context': z.string().optional().describe('Name of the context that kubectl uses by default.'),
  clusters: entries.describe('API servers, by name.'),
  users: entries.describe('Credentials, by name.'),
  contexts: entries.describe('Pairs of a cluster and a user, by name.'),
})

export const k3sKubeconfigModule = defineControl({
  name: 'k3s_kubeconfig',
  doc: {
    summary: 'Add a cluster to a kubeconfig',
    description:
      'Returns the merged data as `kubeconfig`, the name of the `context`, and a `warning` or null. It writes no file. Use it with `no_log`.',
    examples: [
      '- k3s_kubeconfig: { name: shop, server: "https://192.0.2.1:6443", admin: "<%= admin %>" }\n  no_log: true\n  register: merged',
    ],
  },
  args: z.strictObject({
    name: text.describe('Name of the new cluster, user and context.'),
    server: text.describe('URL of the API server.'),
    via: text
      .refine(isClientUrl, clientUrlRule)
      .nullable()
      .default(null)
      .describe('Another URL that leads there. The entry keeps it until this is `default`.'),
    substitute: bool
      .default(false)
      .describe('Whether `server` stands for one that is down. Its certificate may lack that address.'),
    admin: kubeconfig.describe('The kubeconfig of a server (/etc/rancher/k3s/k3s.yaml).'),
    person: z
      .strictObject({
        name: text.describe('Name of the user and of the context.'),
        namespace: text.nullable().describe('Namespace of the context.'),
        credentials: z.looseObject({}).describe('The entry of the user.'),
      })
      .nullable()
      .default(null)
      .describe('A person to add instead of the administrator.'),
    present: kubeconfig.default({}).describe('The existing kubeconfig.'),
    use: bool.default(false).describe('Make it the current context.'),
    former_cas: z
      .string()
      .default('')
      .describe('The digests of the CAs that the cluster had before, one per line.'),
    replace: bool.default(false).describe('Replace the entries with this name, whoever wrote them.'),
  }),
  readOnly: true,
  run({ present, former_cas: formerCas, ...access }, { scope }) {
    const inventory = inventoryDigest(scope.lookup('ansible_inventory_sources')!.value as string[])
    try {
      return { fields: { ...addCluster(present, { ...access, formerCas, inventory }) } }
    } catch (error) {
      throw new ModuleFailure([(error as Error).message]).coded('local-file')
    }
  },
})
