import { ModuleFailure } from 'tsplay'
import { outputLines, type ResultFields } from 'tsplay/kit'
import { type Client, getObjects, kubectlFailure, objectWords, printedObjects, runKubectl } from './client.js'
import { hideFields } from './hidden-fields.js'
import type { K8sArgs } from './k8s-args.js'
import { type KubeObject, labelOf } from './manifest.js'
import type { ObjectPlan } from './object-plan.js'
import { isReady, poll } from './readiness.js'
import { hasLabels } from './selectors.js'
import { send } from './write.js'

/** The result for one object, with the same fields as in kubernetes.core. */
interface ObjectResult {
  readonly changed: boolean
  readonly method?: string
  readonly msg?: string
  readonly result: KubeObject | undefined
  readonly warnings?: readonly string[]
  readonly duration?: number
  readonly error?: { readonly msg: string }
}

function methodOf({ strategy: { verb }, live }: ObjectPlan): string {
  if (verb === 'apply' || verb === 'delete') return verb
  if (!live) return 'create'
  return verb === 'patch' ? 'update' : verb
}

/** Whether `label_selectors` exclude the object. They match the definition when writing, and the live object when deleting. */
function isFiltered(args: K8sArgs, { object, live }: ObjectPlan): boolean {
  const tested = args.state === 'absent' ? live : object
  return tested !== undefined && !hasLabels(tested, args.label_selectors)
}

/** Whether the task skips the object. */
export const isSkipped = (args: K8sArgs, plan: ObjectPlan): boolean =>
  isFiltered(args, plan) || (args.state === 'patched' && !plan.live)

/** Returns the expected result for an object, without writing it. */
export function plannedResult(args: K8sArgs, plan: ObjectPlan): ObjectResult {
  const { changed, predicted, live, object } = plan
  if (isFiltered(args, plan))
    return { changed, result: undefined, msg: `${labelOf(object)} is filtered by label_selectors` }
  if (isSkipped(args, plan))
    return {
      changed,
      method: 'update',
      result: undefined,
      warnings: [`${labelOf(object)} does not exist, and state: patched does not create it`],
    }
  const result = changed ? (predicted ?? live ?? object) : live
  return { changed, method: methodOf(plan), result, ...(args.wait && { duration: 0 }) }
}

/** Builds the task result. With several objects, each entry of `results` also includes the fields of its object. */
export function taskFields(args: K8sArgs, results: readonly ObjectResult[]): ResultFields {
  const shown = results.map((one) => ({ ...one, result: hideFields(one.result ?? {}, args.hidden_fields) }))
  if (shown.length !== 1) return { result: { results: shown.map((one) => ({ ...one.result, ...one })) } }
  const { changed: _changed, ...fields } = shown[0]!
  return fields
}

/** Whether the task must keep waiting for the object, given its live state. */
export function isPending(args: K8sArgs, plan: ObjectPlan, live: KubeObject | undefined): boolean {
  if (!args.wait || isSkipped(args, plan)) return false
  // Compare UIDs, because a controller may recreate the object under the same name.
  if (args.state === 'absent') return live !== undefined && live.metadata.uid === plan.live?.metadata.uid
  return !live || !isReady(live, args.wait_condition)
}

/** Writes all objects first and then waits for them, because a workload may depend on an object later in the list. */
export async function applyPlans(
  client: Client,
  args: K8sArgs,
  plans: readonly ObjectPlan[],
): Promise<ResultFields> {
  const results: ObjectResult[] = plans.map((plan) => ({
    ...plannedResult(args, plan),
    changed: false,
    result: isSkipped(args, plan) ? undefined : plan.live,
  }))
  const fields = (): ResultFields => ({
    ...taskFields(args, results),
    changed: results.some((one) => one.changed),
    stdout_lines: plans.flatMap((plan, at) =>
      results[at]!.changed ? outputLine(plan, results[at]!.result) : [],
    ),
  })
  const step = async (at: number, action: Promise<Partial<ObjectResult>>): Promise<void> => {
    try {
      results[at] = { ...results[at]!, ...(await action) }
    } catch (error) {
      if (!(error instanceof ModuleFailure)) throw error
      if (!args.continue_on_error) throw new ModuleFailure(error.message, { ...error.fields, ...fields() })
      results[at] = { ...results[at]!, error: { msg: error.message } }
    }
  }
  for (const [at, plan] of plans.entries()) if (plan.changed) await step(at, write(client, plan))
  for (const [at, plan] of plans.entries())
    if (!results[at]!.error && isPending(args, plan, results[at]!.result))
      await step(at, wait(client, args, plan, results[at]!.result ?? plan.object))
  return fields()
}

/** Formats a change the way kubectl prints it. */
function outputLine({ object, live, strategy }: ObjectPlan, { metadata } = object): string {
  const { apiVersion, kind } = object
  const resource = [kind.toLowerCase(), ...apiVersion.split('/').slice(0, -1)].join('.')
  if (strategy.verb === 'delete') return `${resource} "${metadata.name}" deleted`
  return `${resource}/${metadata.name} ${live ? 'configured' : 'created'}`
}

async function write(client: Client, plan: ObjectPlan): Promise<Partial<ObjectResult>> {
  const { object, live, strategy } = plan
  const verb = methodOf(plan) === 'create' ? 'create' : strategy.verb
  const options = verb === 'delete' ? ['--wait=false'] : ['-o', 'json']
  let completed = await send(client, [{ object, strategy: { ...strategy, verb } }], options)
  // Another host, a controller or an earlier object in this task created the object after the probe.
  if (verb === 'create' && completed.stderr.includes('(AlreadyExists)'))
    completed = await send(client, [plan], options)
  if (completed.code !== 0) throw kubectlFailure(verb, completed, [object, live ?? object])
  if (verb === 'delete') return { changed: true }
  // The next object may use the new kind. A failed wait is ignored, because writing that object will report the error.
  if (object.kind === 'CustomResourceDefinition' && !live)
    await runKubectl(client, ['wait', ...objectWords(object), '--for=condition=Established', '--timeout=10s'])
  const warnings = outputLines(completed.stderr).flatMap((line) => /^Warning: (.*)/.exec(line)?.[1] ?? [])
  return { changed: true, result: printedObjects(completed)[0], ...(warnings.length > 0 && { warnings }) }
}

/** Waits until the object is ready or deleted. Looks it up by `written`, which includes a server-generated name. */
async function wait(
  client: Client,
  args: K8sArgs,
  plan: ObjectPlan,
  written: KubeObject,
): Promise<Partial<ObjectResult>> {
  const start = Date.now()
  const read = async () => (await getObjects(client, [written]))[0]
  const result = await poll(client.host, args, read, (live) => !isPending(args, plan, live))
  if (!isPending(args, plan, result)) return { result, duration: Math.round((Date.now() - start) / 1000) }
  const goal = args.state === 'absent' ? 'deleted' : 'ready'
  const status = JSON.stringify(hideFields(result, args.hidden_fields)?.status ?? {})
  throw new ModuleFailure(
    `waited ${args.wait_timeout} s for ${labelOf(written)} to be ${goal}; its status: ${status}`,
  )
}
