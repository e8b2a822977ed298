import type { Change } from 'tsplay'
import { deletion, type Phrase } from 'tsplay/kit'
import { type Client, getObjects, kubectlFailure, printedObjects } from './client.js'
import { contentOf, covers, isApplied, isUnchanged, withRemovedSecretKeys } from './compare.js'
import { encodeSecret, isSameObject, type KubeObject, labelOf, objectText } from './manifest.js'
import { batchesOf, type Strategy, send, type Write } from './write.js'

/** One object of a task, and whether writing it would change the cluster. */
export interface ObjectPlan extends Write {
  readonly live: KubeObject | undefined
  /** The result of the API server's dry run, if one was needed and succeeded. */
  readonly predicted?: KubeObject | undefined
  readonly changed: boolean
}

/**
 * Reads the live objects and plans the writes. Unless an object is clearly up to date, a server-side dry run detects changes,
 * because only the API server can apply its defaults, drop omitted values and merge lists.
 */
export async function planObjects(
  client: Client,
  objects: readonly KubeObject[],
  strategy: Strategy,
): Promise<ObjectPlan[]> {
  const named = objects.filter(({ metadata }) => metadata.name !== '')
  const found = await getObjects(client, named)
  const plans = objects.map((object) => planObject(object, found[named.indexOf(object)], strategy))
  if (strategy.verb === 'delete') return plans
  const predictions = new Map<ObjectPlan, KubeObject | undefined>()
  for (const batch of batchesOf(plans.filter(({ live, changed }) => live && changed))) {
    const completed = await send(client, batch, ['--dry-run=server', '-o', 'json'])
    // Ignore a failed dry run. An earlier object in the task may fix the cause; otherwise the real write reports the error.
    if (completed.code !== 0 || completed.truncated) continue
    // `kubectl patch` has no strict mode: it drops unknown fields with a warning.
    if (!strategy.lenient && completed.stderr.includes('Warning: unknown field'))
      throw kubectlFailure(strategy.verb, { ...completed, stdout: Buffer.alloc(0) })
    const printed = printedObjects(completed)
    for (const plan of batch)
      predictions.set(
        plan,
        printed.find((one) => isSameObject(plan.object, one)),
      )
  }
  return plans.map((plan) => {
    const predicted = predictions.get(plan)
    return predicted
      ? { ...plan, predicted, changed: !isUnchanged(plan.object, plan.live!, predicted) }
      : plan
  })
}

/** Plans one write without a dry run, so `changed` may be true for an object that is up to date. */
export function planObject(given: KubeObject, live: KubeObject | undefined, strategy: Strategy): ObjectPlan {
  const object = encodeSecret(live ? { ...given, apiVersion: live.apiVersion, kind: live.kind } : given)
  const plan = { object, live, strategy, changed: true }
  if (strategy.verb === 'delete') return { ...plan, changed: live !== undefined }
  if (strategy.verb === 'patch') return { ...plan, changed: !live || !covers(object, live, 'exact') }
  if (strategy.verb !== 'apply' || strategy.serverSide) return plan
  if (live && isApplied(object, live)) return { ...plan, changed: false }
  if (isLarge(object) || (live && isLarge(contentOf(live))))
    return { ...plan, strategy: { ...strategy, serverSide: { force: true } } }
  return live ? { ...plan, object: withRemovedSecretKeys(object, live) } : plan
}

/** Whether the object is too large for client-side apply, which stores it as escaped JSON in an annotation (limit: 256 KiB). */
const isLarge = (object: KubeObject): boolean =>
  Buffer.byteLength(JSON.stringify([object, object.metadata.annotations]).replace(/[<>&]/g, '\\u0000')) >
  255 * 1024

/** Returns the summary and diff for the plans, or undefined if nothing changes. */
export function changeOf(
  plans: readonly ObjectPlan[],
  hide: (object: KubeObject) => KubeObject = (object) => object,
): Change<readonly ObjectPlan[]> | undefined {
  const changed = plans.filter((plan) => plan.changed)
  if (changed.length === 0) return undefined
  return {
    summary: changed.map(
      ({ object, live, strategy }): Phrase =>
        strategy.verb === 'delete'
          ? deletion(labelOf(object), 'delete')
          : { action: live ? 'change' : 'create', verb: 'apply', subject: labelOf(object) },
    ),
    differences: changed.map(({ object, live, predicted = object, strategy }) => ({
      subject: labelOf(object),
      before: live ? objectText(hide(contentOf(live))) : '',
      after: strategy.verb === 'delete' ? '' : objectText(hide(contentOf(predicted)), live),
    })),
    provides: changed
      .filter(({ strategy }) => strategy.verb !== 'delete')
      .map(({ object }) => `object:${labelOf(object)}`),
    data: plans,
  }
}
