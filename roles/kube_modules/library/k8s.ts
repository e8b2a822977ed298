import { type Change, type Controller, defineModule, ModuleFailure, type ProbeHost } from 'tsplay'
import { expandPath, findPath, shellScript } from 'tsplay/kit'
import { clientOf } from '../lib/connection.js'
import { readDefinitions } from '../lib/definitions.js'
import { hideFields } from '../lib/hidden-fields.js'
import { applyPlans, isPending, plannedResult, taskFields } from '../lib/k8s-apply.js'
import { type K8sArgs as Args, k8sArgs as args, strategyOf } from '../lib/k8s-args.js'
import { inNamespace, type KubeObject, labelOf } from '../lib/manifest.js'
import { changeOf, type ObjectPlan, planObjects } from '../lib/object-plan.js'

const readScript = shellScript(
  'read-definition',
  'probe',
  ['path'],
  `${expandPath}${findPath}fs_expand "$path"
if fs_find "$fs_path"; then cat "$fs_path"; else echo '=== absent'; fi`,
)

/** Objects of the cluster, as Ansible's collection asks for them. */
export const k8s = defineModule({
  name: 'k8s',
  doc: {
    summary: 'Create, change or delete Kubernetes objects',
    description:
      'Runs the `kubectl` of the host, or the one in k3s. The host does not need Python. A missing object is created. An ' +
      'existing one is patched, so it keeps the fields that the task does not name, unless `apply` or `force` is set. With ' +
      '`state: absent`, `wait` waits until the objects are deleted. Returns the object as `result`, or several as `result.results`.',
    examples: [
      '- name: Create a namespace\n  k8s: { api_version: v1, kind: Namespace, name: shop }',
      '- name: Apply a manifest of the host\n  k8s: { src: /opt/shop/deployment.yaml, namespace: shop, wait: true }',
    ],
  },
  args,
  aliases: {
    resource_definition: 'definition',
    inline: 'definition',
    api: 'api_version',
    version: 'api_version',
    verify_ssl: 'validate_certs',
  },
  prepare: (args, controller) => prepare(args, controller),
  async probe(host, args: Args): Promise<readonly ObjectPlan[] | undefined> {
    const objects = (await definitionsOf(host, args))?.map((one) =>
      inNamespace(one, args.namespace ?? 'default'),
    )
    if (objects === undefined) return undefined
    const plans = await planObjects(clientOf(host, args), objects, strategyOf(args))
    return plans.map((plan) => (args.state === 'patched' && !plan.live ? { ...plan, changed: false } : plan))
  },
  diff(args, plans): Change<readonly ObjectPlan[]> | undefined {
    if (plans === undefined)
      return { summary: [`apply ${args.src}`], requires: [`file:${args.src}`], data: [] }
    const change = changeOf(plans, (object) => hideFields(object, args.hidden_fields))
    const pending = plans.filter((plan) => isPending(args, plan, plan.live))
    if (change || pending.length === 0) return change
    return { summary: pending.map(({ object }) => `wait for ${labelOf(object)}`), waits: true, data: plans }
  },
  async apply(host, args, { data, requires }) {
    if (requires?.length) throw new ModuleFailure(`${args.src} does not exist`)
    return applyPlans(clientOf(host, args), args, data)
  },
  result: (args, plans = []) =>
    taskFields(
      args,
      plans.map((plan) => plannedResult(args, plan)),
    ),
})

async function prepare(args: Args, controller: Controller): Promise<Args> {
  if (args.template === undefined) return args
  return { ...args, definition: controller.render(controller.find('templates', args.template)) }
}

/** undefined: the file with them is not there. */
async function definitionsOf(host: ProbeHost, args: Args): Promise<KubeObject[] | undefined> {
  const { definition = {}, src, kind, name, api_version: apiVersion = 'v1' } = args
  const defaults = { apiVersion, kind, name }
  if (src === undefined) return readDefinitions(definition, args.template ?? 'definition', defaults)
  const text = (await host.query(readScript({ path: src }))).stdout.toString('utf8')
  return text === '=== absent\n' ? undefined : readDefinitions(text, src, defaults)
}
