import { type Problem, type Remedy, refusal, wrongSetting } from 'tsplay/kit'
import type { KubeObject } from '../../kubernetes/manifest.js'
import { isHelmChart } from '../kinds.js'
import type { Cluster } from '../state/cluster.js'
import { isWebhookDown } from '../state/dry-run.js'
import { jobOf, logAdvice } from '../state/jobs.js'
import { isPending, type Release } from '../state/releases.js'
import type { ChartStep } from './charts.js'

/** Returns a problem at the line of a chart in the inventory. */
export function chartProblem(
  { metadata }: KubeObject,
  cause: string,
  ...remedies: (string | Remedy)[]
): Problem {
  const isTraefik = metadata.name === 'traefik' && metadata.namespace === 'kube-system'
  return wrongSetting(
    isTraefik ? 'k3s_traefik_values' : { setting: 'cluster_charts', path: ['name', metadata.name] },
    cause,
    ...remedies,
  )
}

export const pendingCause = ({ revision, status }: Release): string =>
  `its revision ${revision} is ${status}, so Helm was interrupted or is still at work`

/** Without its pending revision, Helm continues from the one before. Unlike a rollback, this runs no hook and deletes no object. */
function pendingRemedy({ attempts, status, metadata: release }: Release): Remedy {
  const { kind, metadata } = attempts.at(-1)!.stored
  const line =
    status === 'uninstalling'
      ? `helm rollback -n ${release.namespace} ${release.name}`
      : `kubectl delete ${kind.toLowerCase()} -n ${metadata.namespace} ${metadata.name}`
  return { text: 'If no Helm is at work, run this, and apply again', lines: [line] }
}

/** Returns the way out of an error of Helm. */
export function helmRemedy(
  { chart, host, preview }: ChartStep,
  error: string,
  cluster: Cluster,
): string | Remedy {
  const release = cluster.releaseOf(chart)
  if (host && release && isPending(release)) return pendingRemedy(release)
  if (/\b401\b|403 Forbidden|unauthorized|credential not found|basic auth credentials/.test(error))
    return 'Give the chart a username and a password that its repository accepts'
  if (isWebhookDown(error)) return 'Apply again when the pods of the webhook run'
  if (/conflicts? (with|occurred)/.test(error))
    return 'To overwrite these fields, give the chart force_conflicts: true'
  if (
    release &&
    preview?.crds?.length &&
    /not declared in schema|unknown field|no matches for kind/.test(error)
  )
    return 'If the chart needs its newer CRDs, give it update_crds: true'
  return preview?.obstacle?.kind === 'unreachable'
    ? 'Correct its address, or apply again when the repository is back'
    : 'Correct the chart or its values, and apply again'
}

/** Describes a chart that an earlier run has left unfinished. */
export function unfinishedProblem(
  { chart, state }: Pick<ChartStep, 'chart' | 'state'>,
  cluster: Cluster,
  error?: string,
): Problem {
  const label = cluster.labelOf(chart)
  const release = cluster.releaseOf(chart)
  const job = jobOf(cluster.jobs, chart)
  if (state === 'pending') return refusal(`${label} is not installed yet: ${logAdvice(chart)}`)
  const isIdle = !isHelmChart(chart) || job?.hasSucceeded !== false
  const again = { text: 'Let Helm try again', command: 'apply' }
  if (isIdle && !release)
    return refusal(`${label} has failed: its Job has finished, but it has no Helm release`, again)
  if (isIdle && release && isPending(release))
    return refusal(
      `${label} has failed: ${pendingCause(release)}`,
      isHelmChart(chart) ? again : pendingRemedy(release),
    )
  const failure = release?.failures.length
    ? release.attempts.findLast(({ status }) => status === 'failed')
    : undefined
  return refusal(
    `${label} has failed: ${failure?.description ?? error ?? (isHelmChart(chart) ? logAdvice(chart) : release?.description)}`,
  )
}
