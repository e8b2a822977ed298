import { type Client, getObjects } from '../../kubernetes/client.js'
import type { KubeObject } from '../../kubernetes/manifest.js'
import { isExactVersion } from '../chart/versions.js'
import { type Request, releaseOfArgs } from '../input/request.js'
import { configOf, isHelmChart, markedRelease, packagedChart, releaseOf } from '../kinds.js'
import type { ChartCrds } from '../plan/chart-crds.js'
import { type ChartStep, upgrades } from '../plan/charts.js'
import { withLiveFields } from '../plan/fields.js'
import { heldAt } from '../plan/held-version.js'
import type { Situation } from '../plan/situation.js'
import { withoutHelm } from '../preview/by-index.js'
import type { Preview } from '../preview/preview.js'
import { previewChart, previewHelmChart } from '../preview/read.js'
import { withInlineValues } from '../secrets/chart-secrets.js'
import { dryRunOnServer } from '../state/dry-run.js'
import type { HostChart } from '../state/host-charts.js'

/** Returns the step with an exact version, so that Helm installs what the plan shows. */
function pinned(step: ChartStep, version: string | undefined): ChartStep {
  const { chart, writes, host } = step
  if (version === undefined) return step
  if (host)
    return host.digest || isExactVersion(host.args.chart_version) || /[:@][^/]*$/.test(host.args.chart_ref!)
      ? step
      : { ...step, host: { ...host, args: { ...host.args, chart_version: version } } }
  return {
    ...step,
    chart: heldAt(chart, version),
    writes: writes.map((write) => ({
      ...write,
      object: heldAt(write.object, version),
      predicted: write.predicted && heldAt(write.predicted, version),
    })),
  }
}

/** The repository may have got a newer version since the user saw the plan. */
const approvedVersion = ({ approved = [] }: Request, name: string): string | undefined =>
  approved
    .flatMap(({ data }): { name: string; version?: string }[] => Object(data).objects ?? [])
    .find((object) => object.name === name && object.version)?.version

async function compareCrds(
  client: Client,
  { request, cluster }: Situation,
  chart: KubeObject,
  preview: Preview,
): Promise<ChartCrds> {
  const isListed = cluster.indexOf([
    ...request.objects,
    ...request.unmanaged,
    ...request.absent,
    ...request.contents.flatMap(({ objects = [] }) => objects),
  ])
  const crds = (preview.crds ?? []).filter((crd) => !isListed(crd))
  const found = await getObjects(client, crds)
  const isOwn = (live: KubeObject): boolean =>
    cluster.idOf(markedRelease(live) ?? releaseOf(chart)) === cluster.idOf(releaseOf(chart))
  const pairs = crds
    .map((crd, at) => withLiveFields(crd, found[at]))
    // The first installation creates the missing ones.
    .filter(({ live }) => (live ? isOwn(live) : cluster.releaseOf(chart)))
  return { chart, preview, writes: await dryRunOnServer(client, pairs) }
}

/** Resolves the charts that change, and compares their CRDs. An unchanged chart is read only once, when it gets `update_crds`. */
export async function readPreviews(
  client: Client,
  situation: Situation,
  objects: readonly KubeObject[],
  hostCharts: readonly HostChart[],
  planned: readonly ChartStep[],
): Promise<{ steps: ChartStep[]; crds: ChartCrds[] }> {
  const { request, record, cluster } = situation
  const [current, isPackaged] = [
    cluster.indexOf([...cluster.all(), ...objects, ...request.chartSecrets]),
    cluster.indexOf(request.packaged.map(packagedChart)),
  ]
  const access = { mayUseHelm: request.has_helm, hasProxy: cluster.jobs.some(({ hasProxy }) => hasProxy) }
  const crds: ChartCrds[] = []
  const look = async (chart: KubeObject, host: HostChart | undefined): Promise<Preview> => {
    const config = current(configOf(chart))
    const preview = await (host
      ? previewChart(client, host.args, request.has_helm)
      : previewHelmChart(
          client,
          withInlineValues(chart, current),
          config && withInlineValues(config, current),
          access,
        ))
    crds.push(await compareCrds(client, situation, chart, preview))
    return preview
  }
  const steps: ChartStep[] = []
  for (const given of planned) {
    const step = pinned(given, approvedVersion(request, cluster.labelOf(given.chart)))
    const preview = upgrades(step) && !isPackaged(step.chart) ? await look(step.chart, step.host) : undefined
    steps.push({ ...pinned(step, preview?.version), preview })
  }
  const isDone = cluster.indexOf([
    ...crds.map(({ chart }) => chart),
    ...record.entries.flatMap(({ object, hasCrds }) => (hasCrds ? object : [])),
  ])
  for (const chart of request.crdCharts.filter((each) => !isDone(each)))
    if (isHelmChart(chart)) await look(heldAt(chart, cluster.releaseOf(chart)?.chart.version), undefined)
    else
      await look(
        chart,
        hostCharts.find(({ args }) => cluster.idOf(releaseOfArgs(args)) === cluster.idOf(chart)),
      )
  return { steps, crds }
}

/** Resolves the charts of a cluster whose API does not answer, or that does not exist yet. */
export async function readFirstPreviews(client: Client, { objects, charts }: Request): Promise<ChartStep[]> {
  const steps: ChartStep[] = []
  const step = { state: 'changed', writes: [] } as const
  for (const chart of objects.filter(isHelmChart))
    steps.push({
      ...step,
      chart,
      preview: await previewHelmChart(client, chart, undefined, { mayUseHelm: false, hasProxy: false }),
    })
  for (const args of charts)
    steps.push({
      ...step,
      chart: releaseOfArgs(args),
      host: { args, change: undefined, digest: undefined },
      preview: await previewChart(client, args, false),
    })
  return steps.map((step) =>
    step.preview?.unchecked === withoutHelm
      ? { ...step, preview: { ...step.preview, unchecked: 'Helm has no cluster to ask yet' } }
      : step,
  )
}
