import { mainContainer } from './manifests.js'

interface ContainerStatus {
  readonly name: string
  readonly state?: {
    readonly waiting?: StatusReason
    readonly running?: object
    readonly terminated?: StatusReason & { readonly exitCode: number }
  }
}

interface StatusReason {
  readonly reason?: string
  readonly message?: string
}

/** The fields of a pod that tsplay reads. */
export interface Pod {
  readonly metadata: {
    readonly name: string
    readonly annotations?: Readonly<Record<string, string>>
    readonly deletionGracePeriodSeconds?: number
  }
  readonly status?: StatusReason & {
    readonly phase?: string
    readonly conditions?: readonly (StatusReason & { readonly type: string; readonly status: string })[]
    readonly initContainerStatuses?: readonly ContainerStatus[]
    readonly containerStatuses?: readonly ContainerStatus[]
  }
}

/** The state of a shard's pod. */
export interface PodState {
  readonly kind: 'waiting' | 'running' | 'ending' | 'silent' | 'ended' | 'gone'
  /** Completes the sentence "its pod …". */
  readonly text: string
  /** The shard is considered lost if this state lasts that long without an event. */
  readonly timeoutMs: number
  /** The reason why the pod is waiting, if it is worth reporting. */
  readonly waitingReason?: string | undefined
}

export const startTimeoutMs = 300_000

export const shardOfPod = ({ metadata }: Pod): number =>
  Number(metadata.annotations?.['batch.kubernetes.io/job-completion-index']) + 1

export function waitingState(waitingReason: string | undefined): PodState {
  const text = `did not start within ${startTimeoutMs / 1000} s${waitingReason ? `: ${waitingReason}` : ''}`
  return { kind: 'waiting', text, timeoutMs: startTimeoutMs, waitingReason }
}

const explain = (...parts: readonly (StatusReason | undefined)[]): string =>
  parts
    .flatMap((part) => [part?.reason, part?.message?.trim()])
    .filter((text) => text && text !== 'Error' && text !== 'Completed')
    .join(': ')

/** Waiting reasons that never resolve by themselves. */
const fatalReasons = ['InvalidImageName', 'ErrImageNeverPull']
const startupReasons = ['PodInitializing', 'ContainerCreating']

export function stateOf({ metadata, status = {} }: Pod): PodState {
  const { conditions = [], initContainerStatuses = [], containerStatuses = [] } = status
  const main = containerStatuses.find(({ name }) => name === mainContainer)?.state
  const failedInit = initContainerStatuses.find(({ state }) => state?.terminated?.exitCode)?.state?.terminated
  const disruption = conditions.find(({ type }) => type === 'DisruptionTarget')
  const falseCondition = (type: string) =>
    conditions.find((each) => each.type === type && each.status === 'False')
  if (failedInit) return { kind: 'gone', text: `could not start: ${explain(failedInit)}`, timeoutMs: 0 }
  if (main?.terminated) {
    const explanation = explain(main.terminated, disruption ?? status)
    const text = `ended with exit code ${main.terminated.exitCode}${explanation && ` (${explanation})`}`
    return { kind: 'ended', text, timeoutMs: 30_000 }
  }
  if (status.phase === 'Failed')
    return {
      kind: 'gone',
      text: `failed: ${explain(disruption ?? status) || 'it was deleted'}`,
      timeoutMs: 5000,
    }
  if (!main?.running) {
    const waiting = [...initContainerStatuses, ...containerStatuses]
      .map(({ state }) => state?.waiting)
      .find((each) => each?.reason !== undefined && !startupReasons.includes(each.reason))
    if (fatalReasons.includes(waiting?.reason ?? ''))
      return { kind: 'gone', text: `could not start: ${explain(waiting)}`, timeoutMs: 0 }
    return waitingState(explain(waiting ?? falseCondition('PodScheduled')) || undefined)
  }
  const grace = metadata.deletionGracePeriodSeconds
  if (grace !== undefined) return { kind: 'ending', text: 'was deleted', timeoutMs: (grace + 30) * 1000 }
  // If Ready is false but ContainersReady is not, the control plane has marked the pod because its node stopped responding.
  if (falseCondition('Ready') && !falseCondition('ContainersReady'))
    return {
      kind: 'silent',
      text: 'is on an unreachable node, and may still run',
      timeoutMs: 60_000,
    }
  return { kind: 'running', text: 'runs', timeoutMs: Number.POSITIVE_INFINITY }
}
