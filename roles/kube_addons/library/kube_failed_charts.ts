import { defineModule, z } from 'tsplay'
import { bool, seconds } from 'tsplay/kit'
import { kubectl, kubectlLine } from 'tsplay/roles/kube_modules/lib/args.js'
import { getObjects } from 'tsplay/roles/kube_modules/lib/client.js'
import { isHelmChart, isRelease, releaseOf } from '../lib/kinds.js'
import { unfinishedState } from '../lib/plan/charts.js'
import { Cluster } from '../lib/state/cluster.js'
import { jobError, jobOf, logAdvice } from '../lib/state/jobs.js'
import { readRecord, recordObject } from '../lib/state/record.js'
import { readHelmCharts, readMore } from '../lib/state/survey.js'

export const kubeFailedCharts = defineModule({
  name: 'kube_failed_charts',
  doc: {
    summary: "List the charts that have failed, with Helm's errors",
    description: 'Runs on a server. Returns `problems`. Changes nothing.',
    examples: ['- kube_failed_charts: { controller: true }\n  register: found'],
  },
  args: z.strictObject({
    controller: bool.describe('Read the HelmCharts of k3s, in place of the recorded releases.'),
    kubectl,
    timeout: seconds.default(60).describe('Time limit of each request, in seconds.'),
  }),
  async probe(host, { controller, kubectl, timeout }) {
    const [client, cluster] = [{ host, kubectl: kubectlLine(kubectl), timeout }, new Cluster()]
    if (controller) await readHelmCharts(client, cluster)
    const [stored] = controller ? [] : await getObjects(client, [recordObject({ entries: [], files: [] })])
    const recorded = readRecord(stored ? JSON.stringify(stored) : '').entries.map(({ object }) => object)
    const charts = [...cluster.all().filter(isHelmChart), ...recorded.filter(isRelease)]
    await readMore(client, cluster, charts.map(releaseOf))
    const problems: string[] = []
    for (const chart of charts.filter((each) => unfinishedState(each, cluster) === 'failed')) {
      const [release, job] = [cluster.releaseOf(chart), jobOf(cluster.jobs, chart)]
      const cause = job && release?.status !== 'failed' ? await jobError(client, job) : release?.description
      problems.push(`${cluster.labelOf(chart)} has failed: ${cause ?? logAdvice(chart)}`)
    }
    return { problems }
  },
  neverChanges: true,
  diff: () => undefined,
  apply: async () => ({}),
  result: (_args, found) => found,
})
