import { defineModule, z } from 'tsplay'
import { bool, independentReads, type Problem, problemText, refusal, seconds } from 'tsplay/kit'
import { kubectl, kubectlLine } from 'tsplay/roles/lib/kubernetes/args.js'
import { type Client, getObjects } from 'tsplay/roles/lib/kubernetes/client.js'
import type { KubeObject } from 'tsplay/roles/lib/kubernetes/manifest.js'
import {
  configOf,
  isChartConfig,
  isHelmChart,
  isRelease,
  isWorkload,
  releaseOf,
} from 'tsplay/roles/lib/objects/kinds.js'
import { unfinishedProblem } from 'tsplay/roles/lib/objects/plan/chart-problems.js'
import { unfinishedState } from 'tsplay/roles/lib/objects/plan/charts.js'
import { hangingServices } from 'tsplay/roles/lib/objects/plan/leaving-charts.js'
import { isPolicyOnly } from 'tsplay/roles/lib/objects/plan/ownership.js'
import { loadRecord } from 'tsplay/roles/lib/objects/run/record.js'
import { hasSecretValues } from 'tsplay/roles/lib/objects/secrets/chart-secrets.js'
import { Cluster } from 'tsplay/roles/lib/objects/state/cluster.js'
import { readHeads } from 'tsplay/roles/lib/objects/state/heads.js'
import { jobError, jobName, jobOf, readJobs } from 'tsplay/roles/lib/objects/state/jobs.js'
import { listHelmCharts, readMore } from 'tsplay/roles/lib/objects/state/survey.js'

/** Helm creates a missing object again in any upgrade. */
function repairOf(chart: KubeObject): string {
  const { name, namespace } = chart.metadata
  return isHelmChart(chart)
    ? `kubectl delete job -n ${namespace} ${jobName(name)}`
    : `helm rollback -n ${namespace} ${name} ${chart.revision} --no-hooks`
}

async function missingWorkloads(
  client: Client,
  cluster: Cluster,
  charts: readonly KubeObject[],
): Promise<Problem[]> {
  const workloadsOf = (chart: KubeObject): KubeObject[] => cluster.renderedBy(chart).filter(isWorkload)
  cluster.add(await getObjects(client, charts.flatMap(workloadsOf)))
  return charts.flatMap((chart) => {
    const names = workloadsOf(chart).flatMap((object) => (cluster.get(object) ? [] : cluster.labelOf(object)))
    if (names.length === 0) return []
    return refusal(`${cluster.labelOf(chart)} lacks its ${names.join(', ')}`, {
      text: 'Let Helm create what is missing',
      lines: [repairOf(cluster.get(chart)!)],
    })
  })
}

export const kubeFailedCharts = defineModule({
  name: 'kube_failed_charts',
  doc: {
    summary: 'List the charts that have failed, or that lack a workload, and Services whose deletion hangs',
    description:
      'Runs on a server. Returns `problems`, and the charts that are `configured` by a HelmChartConfig. Changes nothing.',
    examples: ['- kube_failed_charts: { controller: true }\n  register: found'],
  },
  args: z.strictObject({
    controller: bool.describe('Read the HelmCharts of k3s, in place of the recorded releases.'),
    kubectl,
    timeout: seconds.default(60).describe('Time limit of each request, in seconds.'),
  }),
  canPrefetch: true,
  async probe(host, { controller, kubectl, timeout }) {
    const client = { host: independentReads(host), kubectl: kubectlLine(kubectl), timeout }
    const cluster = new Cluster()
    const [found, jobs, services] = controller
      ? await Promise.all([listHelmCharts(client), readJobs(client), readHeads(client, ['services'])])
      : [[], [], []]
    cluster.add(found)
    cluster.jobs = jobs
    const entries = controller ? [] : (await loadRecord(client)).entries
    const recorded = entries.map(({ object }) => object)
    const isEncrypted = cluster.indexOf(entries.flatMap((entry) => (entry.isEncrypted ? entry.object : [])))
    const charts = [...cluster.all().filter(isHelmChart), ...recorded.filter(isRelease)].filter(
      ({ metadata }) => !metadata.deletionTimestamp,
    )
    await readMore(client, cluster, charts.map(releaseOf))
    const reasons = hangingServices(services)
    for (const chart of charts.filter((each) => unfinishedState(each, cluster) === 'failed')) {
      const [release, job] = [cluster.releaseOf(chart), jobOf(cluster.jobs, chart)]
      const error = job && release?.status !== 'failed' ? await jobError(client, job) : undefined
      // Helm's error may quote a value. Only a run that decrypts it can mask it.
      reasons.push(
        isEncrypted(chart) || [chart, cluster.get(configOf(chart)) ?? chart].some(hasSecretValues)
          ? refusal(`${cluster.labelOf(chart)} has failed`, { text: "Show Helm's error", command: 'plan' })
          : unfinishedProblem({ chart, state: 'failed' }, cluster, error),
      )
    }
    const installed = charts.filter((chart) => !unfinishedState(chart, cluster))
    reasons.push(...(await missingWorkloads(client, cluster, installed)))
    const configs = cluster.all().filter((live) => isChartConfig(live) && !isPolicyOnly(live))
    return { problems: reasons.map(problemText), configured: configs.map(({ metadata }) => metadata.name) }
  },
  neverChanges: true,
  diff: () => undefined,
  apply: async () => ({}),
  result: (_args, found) => found,
})
