import { ModuleFailure, type ProbeHost, z } from 'tsplay'
import { bool, seconds, shellScript, text } from 'tsplay/kit'
import type { KubeObject } from './manifest.js'

export const waitArgs = {
  wait: bool
    .default(false)
    .describe('Wait until the objects exist, and Deployments, DaemonSets, StatefulSets and Pods are ready.'),
  wait_timeout: seconds.default(120).describe('Time limit of `wait`, in seconds.'),
  wait_sleep: seconds.default(2).describe('Seconds between two checks of `wait`.'),
  wait_condition: z
    .strictObject({
      type: text.optional().describe('Type of the condition, such as `Complete`.'),
      status: z
        .union([bool.transform(String), text])
        .default('True')
        .describe('Requested status of the condition.'),
      reason: text.optional().describe('Requested reason of the condition.'),
    })
    .optional()
    .describe('With `wait`: the condition to wait for, instead of the usual one of the kind.'),
}

type WaitArgs = z.output<z.ZodObject<typeof waitArgs>>
type Condition = NonNullable<WaitArgs['wait_condition']>

interface WorkloadSpec {
  readonly replicas?: number
  readonly updateStrategy?: {
    readonly type?: string
    readonly rollingUpdate?: { readonly partition?: number }
  }
}

/** Whether the object meets the condition. Without a condition, whether it has finished its rollout. */
export function isReady(object: KubeObject, condition?: Condition): boolean {
  if (condition?.type) return hasCondition(object, condition)
  if (object.kind === 'Pod') return hasCondition(object, { type: 'Ready', status: 'True' })
  const count = (field: string): number => (object.status as Record<string, number> | undefined)?.[field] ?? 0
  const { replicas = 1, updateStrategy } = (object.spec ?? {}) as WorkloadSpec
  const isRolledOut = (wanted: number, updated: string, ...fields: string[]): boolean =>
    count('observedGeneration') === object.metadata.generation &&
    fields.every((field) => count(field) === wanted) &&
    (updateStrategy?.type === 'OnDelete' ||
      count(updated) >= wanted - (updateStrategy?.rollingUpdate?.partition ?? 0))
  if (object.kind === 'Deployment')
    return isRolledOut(replicas, 'updatedReplicas', 'replicas', 'availableReplicas')
  if (object.kind === 'StatefulSet')
    return isRolledOut(replicas, 'updatedReplicas', 'replicas', 'readyReplicas')
  if (object.kind === 'DaemonSet')
    return isRolledOut(count('desiredNumberScheduled'), 'updatedNumberScheduled', 'numberReady')
  return true
}

function hasCondition(object: KubeObject, { type, status, reason }: Condition): boolean {
  const { conditions } = (object.status ?? {}) as {
    conditions?: readonly (Condition & { observedGeneration?: number })[]
  }
  const found = conditions?.find((one) => one.type?.toLowerCase() === type?.toLowerCase())
  if (!found || (found.observedGeneration ?? Infinity) < Number(object.metadata.generation)) return false
  return found.status.toLowerCase() === status.toLowerCase() && (!reason || found.reason === reason)
}

// Sleeps on the host, so that a task timeout or an interrupt cancels the wait.
const pauseScript = shellScript('pause-between-checks', 'probe', ['pause'], 'sleep "$pause"')

/** Polls until `accept` passes or the timeout expires, and returns the last value. Failed reads are retried until the timeout. */
export async function poll<T>(
  host: ProbeHost,
  args: Pick<WaitArgs, 'wait_timeout' | 'wait_sleep'>,
  read: () => Promise<T>,
  accept: (value: T) => boolean,
): Promise<T> {
  const end = Date.now() + args.wait_timeout * 1000
  for (;;) {
    try {
      const value = await read()
      if (accept(value) || Date.now() >= end) return value
    } catch (error) {
      if (!(error instanceof ModuleFailure) || Date.now() >= end) throw error
    }
    const pause = Math.max(0.2, Math.min(args.wait_sleep, (end - Date.now()) / 1000))
    await host.query(pauseScript({ pause: `${pause}` }, { timeoutMs: Math.ceil(pause + 60) * 1000 }))
  }
}
