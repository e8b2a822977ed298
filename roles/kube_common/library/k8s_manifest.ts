import { defineModule, ModuleFailure, type ProbeHost, z } from 'tsplay'
import { bool, name, outputLines, seconds, withoutNul } from 'tsplay/kit'
import { kubectl, kubectlLine } from 'tsplay/roles/lib/kubernetes/args.js'
import { type Client, kubectlFailure } from 'tsplay/roles/lib/kubernetes/client.js'
import { inNamespace } from 'tsplay/roles/lib/kubernetes/manifest.js'
import { changeOf, type ObjectPlan, planObjects } from 'tsplay/roles/lib/kubernetes/object-plan.js'
import { batchesOf, type Strategy, send } from 'tsplay/roles/lib/kubernetes/write.js'

const object = z.looseObject({
  apiVersion: z
    .string()
    .regex(/^[a-z0-9.-]+(\/[a-z0-9]+)?$/)
    .describe('API version, such as `apps/v1`.'),
  kind: z
    .string()
    .regex(/^[A-Za-z0-9]+$/)
    .describe('Kind, such as `Deployment`.'),
  metadata: z
    .looseObject({
      name: z
        .string()
        .regex(/^[a-z0-9]([a-z0-9.:-]*[a-z0-9])?$/)
        .describe('Name.'),
      namespace: z
        .string()
        .regex(/^[a-z0-9-]+$/)
        .optional()
        .describe('Namespace. Default: the argument `namespace`.'),
    })
    .describe('Metadata of the object.'),
})

const args = z.strictObject({
  definition: withoutNul(z.union([object.transform((one) => [one]), z.array(object).min(1)])).describe(
    'A Kubernetes object, or a list of objects, which are applied in this order.',
  ),
  state: z.enum(['present', 'absent']).default('present'),
  namespace: name
    .refine((v) => /^[a-z0-9-]+$/.test(v), 'is not the name of a namespace')
    .default('default')
    .describe('Namespace of objects that do not set one.'),
  server_side: bool.default(false).describe('Let the server merge (`kubectl apply --server-side`).'),
  kubectl,
  timeout: seconds.default(60).describe('Timeout of each request to the cluster in seconds.'),
})

type Args = z.output<typeof args>

const clientOf = (host: ProbeHost, { kubectl, timeout }: Args): Client => ({
  host,
  kubectl: kubectlLine(kubectl),
  timeout,
})

const strategyOf = ({ state, server_side }: Args): Strategy =>
  state === 'absent'
    ? { verb: 'delete' }
    : { verb: 'apply', serverSide: server_side ? { force: true } : undefined }

export const k8sManifest = defineModule({
  name: 'k8s_manifest',
  doc: {
    summary: 'Apply objects to the cluster, or delete them',
    description:
      'Runs `kubectl apply` on the host of the task, which must be a server. Fields that were applied before and are no longer ' +
      'given are removed; use `k8s` to change single fields. Objects of about 256 KiB and more are always merged by the ' +
      'server. A failed result has `invalid: true` if the API server rejects the object itself, so that a ' +
      'retry cannot help.',
    examples: [
      '- name: Create a namespace\n  k8s_manifest: { definition: { apiVersion: v1, kind: Namespace, metadata: { name: shop } } }\n  delegate_to: <%= groups.server[0] %>',
    ],
  },
  args,
  probe(host, args: Args): Promise<readonly ObjectPlan[]> {
    const objects = args.definition.map((one) => inNamespace(one, args.namespace))
    return planObjects(clientOf(host, args), objects, strategyOf(args))
  },
  diff: (_args, plans) => changeOf(plans),
  async apply(host, args, { data }) {
    const lines: string[] = []
    for (const batch of batchesOf(data.filter(({ changed }) => changed))) {
      const completed = await send(clientOf(host, args), batch)
      lines.push(...outputLines(completed.stdout))
      if (completed.code === 0) continue
      const objects = batch.flatMap(({ object, live = object }) => [object, live])
      const { message, fields } = kubectlFailure(strategyOf(args).verb, completed, objects)
      throw new ModuleFailure(message, { ...fields, changed: lines.length > 0 })
    }
    return { stdout_lines: lines }
  },
  result: (args, plans) => ({ state: args.state, resources: plans.map(({ live }) => live ?? null) }),
})
