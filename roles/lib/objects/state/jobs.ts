import { outputText } from 'tsplay/kit'
import { pullLimitText } from '../../cluster/pulls.js'
import { type Client, getKind, runKubectl } from '../../kubernetes/client.js'
import type { KubeObject } from '../../kubernetes/manifest.js'
import { ownersOf, reference, uidOf } from '../kinds.js'

/** The Job in which k3s runs Helm for a HelmChart. */
export interface ChartJob {
  readonly object: KubeObject
  readonly hasSucceeded: boolean
  /** The number of failed attempts. */
  readonly failures: number
  readonly policy: string | undefined
  /** Whether its container runs, so that Helm may be at work. */
  readonly isRunning: boolean
  /** The digest of its settings, with the newer controllers. */
  readonly configHash: string | undefined
  readonly hasProxy: boolean
  /** Why its pod cannot start. */
  readonly obstacle: string | undefined
  /** Whether Kubernetes has not seen it. That can happen to a Job that reuses a name, and k3s then never replaces it. */
  readonly isOverlooked: boolean
  /** The arguments of `kubectl logs` for the last failed attempt. */
  readonly log: readonly string[] | undefined
}

/** The attempts after which an error no longer counts as transient. They take about a minute. */
export const toleratedFailures = 4

/** The Job controller gives every Job that it sees a status within this time. */
const noticeMs = 30_000

interface PodStatus {
  readonly conditions?: readonly { readonly reason?: string; readonly message?: string }[]
  readonly containerStatuses?: readonly {
    readonly restartCount: number
    readonly state: {
      readonly running?: object
      readonly terminated?: { readonly exitCode: number }
      readonly waiting?: { readonly reason?: string; readonly message?: string }
    }
    readonly image: string
  }[]
}

const statusOf = (pod: KubeObject | undefined): PodStatus => (pod?.status ?? {}) as PodStatus
const containerOf = (pod: KubeObject) => statusOf(pod).containerStatuses?.[0]

function failuresOf(pod: KubeObject): number {
  const { restartCount = 0, state } = containerOf(pod) ?? {}
  return restartCount + (state?.terminated?.exitCode || state?.waiting?.reason === 'CrashLoopBackOff' ? 1 : 0)
}

export const noNode = 'no node can run its pod'

function obstacleOf(pod: KubeObject): string | undefined {
  const container = containerOf(pod)
  if (/ImagePull/.test(container?.state.waiting?.reason ?? ''))
    return `the image ${container!.image} cannot be pulled${pullLimitText(container!.state.waiting?.message)}`
  return statusOf(pod).conditions?.some(({ reason }) => reason === 'Unschedulable') ? noNode : undefined
}

export function jobFrom(object: KubeObject, all: readonly KubeObject[]): ChartJob {
  const pods = all.filter((pod) => ownersOf(pod).some((owner) => uidOf(owner) === uidOf(object)))
  const { succeeded = 0, failed = 0 } = (object.status ?? {}) as { succeeded?: number; failed?: number }
  const { template } = object.spec as {
    template?: { spec: { containers: { env?: { name: string; value?: string }[] }[] } }
  }
  const variable = (wanted: string): string | undefined =>
    template?.spec.containers[0]?.env?.find(({ name }) => name.toUpperCase() === wanted)?.value
  const failing = pods.findLast((pod) => failuresOf(pod) > 0)
  return {
    object,
    hasSucceeded: succeeded > 0,
    failures: succeeded > 0 ? 0 : Math.max(failed, ...pods.map(failuresOf)),
    policy: variable('FAILURE_POLICY'),
    isRunning: pods.some((pod) => containerOf(pod)?.state.running !== undefined),
    configHash: variable('CONFIG_HASH'),
    hasProxy: ['HTTP_PROXY', 'HTTPS_PROXY', 'ALL_PROXY'].some(variable),
    obstacle: pods.map(obstacleOf).find((text) => text !== undefined),
    isOverlooked:
      pods.length + Object.keys(object.status ?? {}).length === 0 &&
      Date.now() - Date.parse(String(object.metadata.creationTimestamp)) > noticeMs,
    log: failing && [failing.metadata.name, `--previous=${!containerOf(failing)?.state.terminated}`],
  }
}

export async function readJobs(client: Client): Promise<ChartJob[]> {
  const all =
    (await getKind(client, [
      'jobs,pods',
      '--all-namespaces',
      '--selector=helmcharts.helm.cattle.io/chart',
    ])) ?? []
  return all.filter(({ kind }) => kind === 'Job').map((job) => jobFrom(job, all))
}

export const jobName = (chart: string): string => `helm-install-${chart}`

/** Returns a reference to the Job of a HelmChart. */
export const jobReference = ({ metadata }: KubeObject): KubeObject =>
  reference('batch/v1', 'Job', jobName(metadata.name), metadata.namespace)

export const jobOf = (jobs: readonly ChartJob[], { metadata: chart }: KubeObject): ChartJob | undefined =>
  jobs.find(
    ({ object: { metadata } }) =>
      metadata.namespace === chart.namespace && metadata.name === jobName(chart.name),
  )

/** Returns Helm's last error in the log, which also has a trace of the Job's script. */
export async function jobError(
  client: Client,
  { object, log, isOverlooked }: ChartJob,
): Promise<string | undefined> {
  if (isOverlooked) return 'Kubernetes has not started its Job'
  if (log === undefined) return undefined
  const { stdout } = await runKubectl(client, [
    'logs',
    ...log,
    `--namespace=${object.metadata.namespace}`,
    '--tail=60',
  ])
  return [
    ...outputText(stdout).matchAll(/^Error: (?!no repo|release: not found)(.*(?:\n(?!\+|Error: ).+)*)/gm),
  ].at(-1)?.[1]
}

export const logAdvice = ({ metadata }: KubeObject): string =>
  `see kubectl logs -n ${metadata.namespace} job/${jobName(metadata.name)}`
