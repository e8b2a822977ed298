import { didYouMean, isMapping, optionText, type Problem, refusal, sha256 } from 'tsplay/kit'
import type { KubeObject } from '../../kubernetes/manifest.js'
import { objectsOf, sourceKey } from '../input/request.js'
import { isChart, isJob } from '../kinds.js'
import type { Situation } from './situation.js'

const ttlOf = (job: KubeObject): unknown => Object(job.spec).ttlSecondsAfterFinished

/** Whether Kubernetes deletes an object when it has finished. The record then tells that it has run. */
export const isExpiring = (object: KubeObject): boolean => isJob(object) && typeof ttlOf(object) === 'number'

/** The order of keys does not count. */
export const jobDigest = (job: KubeObject): string =>
  sha256(
    JSON.stringify(job, (_key, value) =>
      isMapping(value)
        ? Object.fromEntries(Object.entries(value).sort(([a], [b]) => (a < b ? -1 : 1)))
        : value,
    ),
  ).slice(0, 12)

export function resultOf(live: KubeObject): 'Complete' | 'Failed' | undefined {
  const { conditions } = Object(live.status) as { conditions?: { type: string; status: string }[] }
  return (['Failed', 'Complete'] as const).find((result) =>
    conditions?.some(({ type, status }) => type === result && status === 'True'),
  )
}

const nameOf = ({ metadata }: KubeObject): string => `${metadata.namespace}/${metadata.name}`

export const rerunAdvice = (job: KubeObject): string =>
  `To run it again, add ${optionText('rerun_jobs', nameOf(job))}`

const entryOf = (job: KubeObject, { record, cluster }: Situation) =>
  record.entries.find(({ object }) => cluster.idOf(object) === cluster.idOf(job))

/** 0.6.0 left out a Job that was gone before its run ended. This is a generous length of a run, in seconds. */
const longRun = 600

/** Whether an older record has the Job, or the rest of its manifest. */
function ranEarlier(job: KubeObject, situation: Situation): boolean {
  const { request, record, cluster } = situation
  if (!record.lacksOrigins) return false
  if (entryOf(job, situation)) return true
  const { origin } = request.sources.find((each) => cluster.indexOf(objectsOf(each))(job)) ?? {}
  const keys = request.sources
    .filter((each) => each.origin === origin)
    .map((each) => each.file && sourceKey(each))
  return (
    !record.needsMigration &&
    Number(ttlOf(job)) < longRun &&
    record.entries.some(
      ({ object, source, file }) => !isChart(object) && file === undefined && keys.includes(source),
    )
  )
}

/** Returns `ran` for the entry of a requested object. */
export function lastRun(job: KubeObject, situation: Situation): string | undefined {
  if (!isExpiring(job)) return undefined
  const live = situation.cluster.get(job)
  const { ran } = entryOf(job, situation) ?? {}
  if (!live) return ran ?? (ranEarlier(job, situation) ? jobDigest(job) : undefined)
  if (resultOf(live) === 'Failed') return 'failed'
  return ran && ran !== 'failed' ? ran : jobDigest(job)
}

/** Whether a requested Job is gone, and must not be created again. */
export const hasExpired = (job: KubeObject, situation: Situation): boolean =>
  isExpiring(job) &&
  !situation.cluster.get(job) &&
  lastRun(job, situation) === jobDigest(job) &&
  !situation.request.rerun_jobs.includes(nameOf(job))

/** An older record does not tell which text has run. */
export const assumedRuns = (situation: Situation): Problem[] =>
  situation.request.objects
    .filter((job) => situation.record.lacksOrigins && hasExpired(job, situation))
    .map((job) =>
      refusal(
        `Job ${nameOf(job)} counts as finished, because an earlier version of tsplay has applied its manifest`,
        rerunAdvice(job),
      ),
    )

export function rerunProblems({ request, cluster }: Situation): Problem[] {
  const jobs = request.objects.filter(isJob)
  return request.rerun_jobs.flatMap((name) => {
    const job = jobs.find((each) => nameOf(each) === name)
    const guess =
      jobs.map(nameOf).find((each) => each.endsWith(`/${name}`)) ?? didYouMean(name, jobs.map(nameOf))
    if (!job) return refusal(`cluster_manifests has no Job ${name}`, `Write ${guess ?? 'NAMESPACE/NAME'}`)
    const lines = [`kubectl delete job -n ${job.metadata.namespace} ${job.metadata.name}`]
    return cluster.get(job) ? refusal(`Job ${name} still exists`, { text: 'Delete it first', lines }) : []
  })
}
