import { mainContainer } from './manifests.js'

interface ContainerStatus {
  readonly name: string
  readonly state?: {
    readonly waiting?: Explained
    readonly running?: object
    readonly terminated?: Explained & { readonly exitCode: number }
  }
}

interface Explained {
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
  readonly status?: Explained & {
    readonly phase?: string
    readonly conditions?: readonly (Explained & { readonly type: string; readonly status: string })[]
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
  readonly patienceMs: number
  /** The reason why the pod is waiting, if it is worth reporting. */
  readonly obstacle?: string | undefined
}

export const startMs = 300_000

export const shardOfPod = ({ metadata }: Pod): number =>
  Number(metadata.annotations?.['batch.kubernetes.io/job-completion-index']) + 1

export function waitingState(obstacle: string | undefined): PodState {
  const text = `did not start within ${startMs / 1000} s${obstacle ? `: ${obstacle}` : ''}`
  return { kind: 'waiting', text, patienceMs: startMs, obstacle }
}

const explain = (...parts: readonly (Explained | undefined)[]): string =>
  parts
    .flatMap((part) => [part?.reason, part?.message?.trim()])
    .filter((text) => text && text !== 'Error' && text !== 'Completed')
    .join(': ')

/** Waiting reasons that never resolve by themselves. */
const fatalReasons = ['InvalidImageName', 'ErrImageNeverPull']
const usual = ['PodInitializing', 'ContainerCreating']

export function stateOf({ metadata, status = {} }: Pod): PodState {
  const { conditions = [], initContainerStatuses = [], containerStatuses = [] } = status
  const main = containerStatuses.find(({ name }) => name === mainContainer)?.state
  const failedInit = initContainerStatuses.find(({ state }) => state?.terminated?.exitCode)?.state?.terminated
  const disruption = conditions.find(({ type }) => type === 'DisruptionTarget')
  const isNot = (type: string) => conditions.find((each) => each.type === type && each.status === 'False')
  if (failedInit) return { kind: 'gone', text: `could not start: ${explain(failedInit)}`, patienceMs: 0 }
  if (main?.terminated) {
    const why = explain(main.terminated, disruption ?? status)
    const text = `ended with exit code ${main.terminated.exitCode}${why && ` (${why})`}`
    return { kind: 'ended', text, patienceMs: 30_000 }
  }
  if (status.phase === 'Failed')
    return {
      kind: 'gone',
      text: `failed: ${explain(disruption ?? status) || 'it was deleted'}`,
      patienceMs: 5000,
    }
  if (!main?.running) {
    const waiting = [...initContainerStatuses, ...containerStatuses]
      .map(({ state }) => state?.waiting)
      .find((each) => each?.reason !== undefined && !usual.includes(each.reason))
    if (fatalReasons.includes(waiting?.reason ?? ''))
      return { kind: 'gone', text: `could not start: ${explain(waiting)}`, patienceMs: 0 }
    return waitingState(explain(waiting ?? isNot('PodScheduled')) || undefined)
  }
  const grace = metadata.deletionGracePeriodSeconds
  if (grace !== undefined) return { kind: 'ending', text: 'was deleted', patienceMs: (grace + 30) * 1000 }
  // Ready is false while ContainersReady is not. Only the control plane does that, when the node stops responding.
  if (isNot('Ready') && !isNot('ContainersReady'))
    return {
      kind: 'silent',
      text: 'is on a node that does not answer, and may still run',
      patienceMs: 60_000,
    }
  return { kind: 'running', text: 'runs', patienceMs: Number.POSITIVE_INFINITY }
}
