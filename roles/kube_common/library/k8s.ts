import { type Change, type Controller, defineModule, ModuleFailure } from 'tsplay'
import type { Client } from 'tsplay/roles/lib/kubernetes/client.js'
import { clientOf, kindAliases } from 'tsplay/roles/lib/kubernetes/connection.js'
import { withHashedName } from 'tsplay/roles/lib/kubernetes/hashed-name.js'
import { hideFields } from 'tsplay/roles/lib/kubernetes/hidden-fields.js'
import {
  applyPlans,
  isPending,
  isSkipped,
  plannedResult,
  taskFields,
} from 'tsplay/roles/lib/kubernetes/k8s-apply.js'
import { type K8sArgs as Args, k8sArgs as args, strategyOf } from 'tsplay/roles/lib/kubernetes/k8s-args.js'
import { inNamespace, labelOf } from 'tsplay/roles/lib/kubernetes/manifest.js'
import { changeOf, type ObjectPlan, planObjects } from 'tsplay/roles/lib/kubernetes/object-plan.js'
import {
  definitionsOf,
  selectObjects,
  selectsByKind,
  sourceAliases,
  withLocalSource,
} from 'tsplay/roles/lib/kubernetes/sources.js'

/** Manages Kubernetes objects. Follows the interface of `kubernetes.core.k8s`. */
export const k8s = defineModule({
  name: 'k8s',
  doc: {
    summary: 'Create, change or delete Kubernetes objects',
    description:
      'Runs the `kubectl` of the host, or the one in k3s. The host does not need Python. A missing object is created. An ' +
      'existing one is patched, so it keeps the fields that the task does not name, unless `apply` or `force` is set. With ' +
      '`state: absent`, `wait` waits until the objects are deleted, and `label_selectors` can replace the name. Returns the object as `result`, or several as `result.results`.',
    examples: [
      '- name: Create a namespace\n  k8s: { api_version: v1, kind: Namespace, name: shop }',
      '- name: Apply a manifest of the host\n  k8s: { src: /opt/shop/deployment.yaml, namespace: shop, wait: true }',
    ],
  },
  args,
  aliases: { ...kindAliases, ...sourceAliases, all: 'delete_all' },
  prepare: (args, controller) => prepare(args, controller),
  async probe(host, args: Args): Promise<readonly ObjectPlan[] | undefined> {
    const client = clientOf(host, args)
    const usesSelector = selectsByKind(args) && args.generate_name === undefined
    const plans = await (usesSelector ? planSelected(client, args) : planDefinitions(client, args))
    return plans?.map((plan) => (isSkipped(args, plan) ? { ...plan, changed: false } : plan))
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
  if (args.template === undefined) return withLocalSource(args, controller)
  return {
    ...args,
    definition: args.template.map((one) => controller.render(controller.find('templates', one))),
  }
}

/** Plans the objects that the task defines. Returns undefined if `src` does not exist. */
async function planDefinitions(client: Client, args: Args): Promise<ObjectPlan[] | undefined> {
  const given = await definitionsOf(
    client.host,
    args,
    { generateName: args.generate_name },
    args.template?.join(', '),
  )
  const objects = given?.map((one) =>
    inNamespace(args.append_hash ? withHashedName(one) : one, args.namespace ?? 'default'),
  )
  return objects && planObjects(client, objects, strategyOf(args))
}

/** Plans the deletion of the objects selected by `delete_all` or `label_selectors`. */
async function planSelected(client: Client, args: Args): Promise<ObjectPlan[]> {
  const found = (await selectObjects(client, args)) ?? []
  const isUnbounded = args.namespace === undefined && args.label_selectors.length === 0
  if (isUnbounded && found.some(({ metadata }) => metadata.namespace !== undefined))
    throw new ModuleFailure(`delete_all needs a namespace for the kind ${args.kind}`)
  const strategy = strategyOf(args)
  return found.map((live) => ({ object: live, live, strategy, changed: true }))
}
