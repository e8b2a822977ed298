import { ModuleFailure } from 'tsplay'
import { refusal } from 'tsplay/kit'
import { type Client, mustKubectl, objectWords } from '../../kubernetes/client.js'
import type { KubeObject } from '../../kubernetes/manifest.js'
import { objectKey, withHandOver } from '../handover/initial.js'
import type { Request } from '../input/request.js'
import { isChart, isHelmChart, releaseOf, uidOf, unmanagedAnnotation } from '../kinds.js'
import { Cluster } from '../state/cluster.js'
import { logAdvice } from '../state/jobs.js'
import type { StoredRecord } from '../state/record.js'
import { discover, readHelmCharts, readMore } from '../state/survey.js'
import { deleteUnusedChartSecrets } from './deletions.js'
import { settle } from './helm-job.js'
import { deleteObjects, type Execution } from './objects.js'
import { loadRecord, save } from './record.js'

/** Reads what `withHandOver` needs, and returns its request. */
export async function readHandOver(client: Client, request: Request, record: StoredRecord): Promise<Request> {
  const cluster = new Cluster()
  if (request.sources.some(({ state }) => state === 'initial' || state === 'unmanaged'))
    await discover(client, cluster)
  if (request.initial.some(isHelmChart)) await readHelmCharts(client, cluster)
  const open = request.initial.filter((object) => !record.initialized?.includes(objectKey(object)))
  const releases = open.filter(isChart).map((chart) => releaseOf(cluster.get(chart) ?? chart))
  await readMore(client, cluster, [...open, ...releases])
  await readMore(client, cluster, releases.flatMap(cluster.renderedBy))
  return withHandOver({ request, record, cluster })
}

/** The controller of k3s uninstalls the release before it removes this. */
const isUninstallFinalizer = (name: string): boolean => name.startsWith('wrangler.cattle.io/')

/** Deletes HelmCharts, and leaves their releases. With the annotation, k3s does not add its finalizer again. @throws ModuleFailure */
export async function detachCharts(execution: Execution, charts: readonly KubeObject[]): Promise<void> {
  if (charts.length === 0) return
  for (const chart of charts) {
    if ((await settle(execution, chart)).isBusy)
      throw new ModuleFailure(
        refusal(
          `Helm is still at work on ${chart.metadata.name}; ${logAdvice(chart)}`,
          'Apply again when it has finished',
        ),
      )
    const finalizers = ((chart.metadata.finalizers ?? []) as string[]).filter(
      (name) => !isUninstallFinalizer(name),
    )
    const metadata = { uid: uidOf(chart), annotations: { [unmanagedAnnotation]: 'true' }, finalizers }
    await mustKubectl(
      execution.client,
      ['patch', ...objectWords(chart), '--type=merge', '--patch-file=/dev/stdin'],
      [{ metadata }],
    )
  }
  await deleteObjects(execution, charts)
  await deleteUnusedChartSecrets(execution)
}

/** Records what this run has installed for `state: initial`, and stops tracking it. */
export async function finishHandOver(execution: Execution, given: Request): Promise<StoredRecord> {
  const { client, warnings } = execution
  const record = await loadRecord(client)
  const request = await readHandOver(client, given, record)
  const { installed, helmCharts } = request.handOver!
  // The run may have added kinds.
  const cluster = new Cluster()
  await discover(client, cluster)
  const after = { ...execution, request, cluster }
  await detachCharts(after, helmCharts)
  for (const { metadata } of request.initial.filter(isHelmChart))
    warnings.push(
      refusal(
        `k3s still manages the chart ${metadata.name}`,
        'Apply again when it is installed, to hand it over',
      ),
    )
  const isInstalled = cluster.isAmong(installed)
  return save(
    after,
    record,
    record.entries.filter(({ object }) => !isInstalled(object)),
  )
}
