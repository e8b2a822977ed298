import { z } from 'zod'
import { defineModule, ModuleFailure } from '../kit/module.js'
import { outputText } from '../kit/outcome.js'
import { nameList } from '../kit/schema.js'
import { shellScript } from '../kit/script.js'
import { withoutEffect } from '../kit/without-effect.js'
import { apiName } from './lib/args.js'
import { connectionArgs, kubectlOf } from './lib/connection.js'
import { resourceWord } from './lib/manifest.js'

const args = z.strictObject({
  kind: apiName.describe('Kind of the objects.'),
  api_version: apiName.default('v1').describe('API version of the kind.'),
  name: apiName.optional().describe('Name of one object.'),
  namespace: apiName.optional().describe('Namespace. Default: all.'),
  label_selectors: nameList.default([]).describe('Return only objects with these labels, such as `app=web`.'),
  field_selectors: nameList
    .default([])
    .describe('Return only objects with these fields, such as `status.phase=Running`.'),
  ...connectionArgs,
  ...withoutEffect('hidden_fields', 'persist_config'),
})

type Args = z.output<typeof args>

const probeScript = shellScript(
  'k8s-info',
  'probe',
  ['kubectl', 'resource', 'name', 'namespace', 'labels', 'fields'],
  `set -- get "$resource" -o json --request-timeout=60s
if [ -n "$namespace" ]; then set -- "$@" -n "$namespace"; elif [ -z "$name" ]; then set -- "$@" --all-namespaces; fi
[ -z "$labels" ] || set -- "$@" -l "$labels"
if [ -n "$name" ]; then set -- "$@" --ignore-not-found "$name"
elif [ -n "$fields" ]; then set -- "$@" --field-selector "$fields"
fi
if said=$(eval "$kubectl \\"\\$@\\" </dev/null" 2>&1); then printf '%s\\n' "$said"
else
  case $said in *"the server doesn't have a resource type"*) exit 0 ;; esac
  printf '%s\\n' "$said" >&2
  exit 1
fi`,
)

/** What the cluster has. */
export const k8sInfo = defineModule({
  name: 'k8s_info',
  doc: {
    summary: 'Read Kubernetes objects',
    description: 'Runs the `kubectl` of the host, or the one in k3s. Returns the objects as `resources`.',
    examples: [
      '- name: Read the running pods\n  k8s_info: { kind: Pod, namespace: shop, field_selectors: status.phase=Running }\n  register: pods',
    ],
  },
  args,
  aliases: { api: 'api_version', version: 'api_version', verify_ssl: 'validate_certs' },
  canOverlap: true,
  async probe(host, args: Args): Promise<readonly unknown[]> {
    const values = {
      kubectl: kubectlOf(args),
      resource: resourceWord({ apiVersion: args.api_version, kind: args.kind }),
      name: args.name ?? '',
      namespace: args.namespace ?? '',
      labels: args.label_selectors.join(','),
      fields: args.field_selectors.join(','),
    }
    const printed = outputText((await host.query(probeScript(values))).stdout)
    if (printed === '') return []
    try {
      const found = JSON.parse(printed) as { readonly kind?: string; readonly items?: readonly unknown[] }
      return found.items ?? [found]
    } catch {
      throw new ModuleFailure(`kubectl printed no objects: ${printed.slice(0, 200)}`)
    }
  },
  diff: () => undefined,
  apply: async () => ({}),
  result: (_args, resources) => ({ resources, api_found: true }),
})
