import type { Kubectl } from './kubectl.js'

// The Job's deadline works as a lease that tsplay keeps extending. If tsplay is killed, the deadline expires, and Kubernetes
// stops the pods and deletes the Job and its Secret.

const leaseSeconds = 180
const renewalMs = 20_000
/** How long the pod logs stay available after the Job has ended. */
const logRetentionSeconds = 120

/** The relevant fields of a Job's spec. */
interface Timing {
  readonly completions: number
  readonly activeDeadlineSeconds?: number
}

/** @param maxDeadline the deadline from `--job-patch`, which is never exceeded */
const deadlineAfter = (seconds: number, maxDeadline = Number.POSITIVE_INFINITY): number =>
  Math.min(Math.ceil(seconds) + leaseSeconds, maxDeadline)

/** Returns the lease fields of a Job's spec. `suspend` is forced off, because a suspended Job never reaches its deadline. */
export const leasedSpec = (spec: Timing) => ({
  suspend: false,
  activeDeadlineSeconds: deadlineAfter(0, spec.activeDeadlineSeconds),
  ttlSecondsAfterFinished: logRetentionSeconds,
})

/** Extends the deadline until the returned function is called. Call it before the Job is created. */
export function keepExtending(
  kubectl: Kubectl,
  name: string,
  spec: Timing,
  warn: (text: string) => void,
): () => void {
  // Unlike performance.now(), Date.now() includes the time that this machine spends suspended.
  const started = Date.now()
  let isStopped = false
  const timer = setInterval(() => {
    const activeDeadlineSeconds = deadlineAfter((Date.now() - started) / 1000, spec.activeDeadlineSeconds)
    kubectl
      .run([
        'patch',
        `job/${name}`,
        '--type=merge',
        `--patch=${JSON.stringify({ spec: { activeDeadlineSeconds } })}`,
      ])
      .catch(({ message }: Error) => {
        if (!isStopped && !message.includes('(NotFound)'))
          warn(`the deadline of the Job cannot be extended: ${message}`)
      })
  }, renewalMs)
  return () => {
    isStopped = true
    clearInterval(timer)
  }
}
