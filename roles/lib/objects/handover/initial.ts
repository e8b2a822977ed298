import type { KubeObject } from '../../kubernetes/manifest.js'
import { isApplied, objectsOf, type Request, releaseOfArgs } from '../input/request.js'
import type { Source } from '../input/source.js'
import {
  addonLabel,
  isChart,
  isHelmChart,
  isRelease,
  kindOf,
  labelsOf,
  ownersOf,
  releaseOf,
} from '../kinds.js'
import { isPolicyOnly } from '../plan/ownership.js'
import type { Situation } from '../plan/situation.js'
import { secretsOfChart } from '../secrets/chart-secrets.js'
import { jobOf } from '../state/jobs.js'
import type { Entry } from '../state/record.js'
import { isFileOrUrl, recordedObjects, recordedReleases } from './recorded.js'
import { toolOf, toolOfRelease } from './tools.js'

/*
 * `state: initial` is `present` until the first installation has succeeded, and `unmanaged` from then on. The record remembers
 * that by keys, so a new cluster starts over.
 */

export function objectKey(object: KubeObject): string {
  const named = isChart(object) ? releaseOf(object) : object
  return `${kindOf(named)} ${named.metadata.namespace}/${named.metadata.name}`
}

export const manifestKey = ({ origin, namespace }: Pick<Source, 'origin' | 'namespace'>): string =>
  `manifest ${namespace} ${origin}`

/** A chart, an inline object, or all files of an item of `cluster_manifests`. */
interface Item {
  readonly key: string
  readonly objects: readonly KubeObject[]
}

function initialItems({ request, cluster }: Situation): Item[] {
  const manifests = request.sources.filter((source) => source.state === 'initial' && isFileOrUrl(source))
  const isInManifest = cluster.isAmong(manifests.flatMap(objectsOf))
  return [
    ...[...new Set(manifests.map(manifestKey))].map((key) => ({
      key,
      objects: manifests.filter((source) => manifestKey(source) === key).flatMap(objectsOf),
    })),
    ...request.initial
      .filter((object) => !isInManifest(object))
      .map((object) => ({ key: objectKey(object), objects: [object] })),
  ]
}

/** Whether an object has been in the cluster. A chart of tsplay counts once Helm has succeeded. */
function wasInstalled(object: KubeObject, entry: Entry | undefined, { cluster }: Situation): boolean {
  const live = cluster.get(object)
  if (entry?.ran) return entry.ran !== 'failed'
  // tsplay gives a packaged chart such a HelmChartConfig, before the user's own.
  if (live && !entry && isPolicyOnly(live)) return false
  if (!isChart(object)) return (live ?? entry?.uid) !== undefined
  const release = cluster.releaseOf(live ?? object)
  if (release)
    return (
      release.attempts.some(({ status }) => status === 'deployed') ||
      toolOfRelease(release, cluster) !== undefined
    )
  // A Job without a policy is not that of klipper-helm, and may store no release.
  const job = jobOf(cluster.jobs, object)
  return job?.hasSucceeded === true && job.policy === undefined
}

/** Returns the objects that the first installation must still apply. Until it succeeds, it may correct those that it has created. */
function pendingObjects({ key, objects }: Item, situation: Situation): KubeObject[] {
  const { request, record, cluster } = situation
  const initialized = new Set(record.initialized)
  if (initialized.has(key)) return []
  const entries = new Map(record.entries.map((entry) => [cluster.idOf(entry.object), entry]))
  const entryOf = (object: KubeObject): Entry | undefined => entries.get(cluster.idOf(object))
  const isAwaited = cluster.isAmong(request.wait ? (record.waits ?? []).map(({ object }) => object) : [])
  const isTakenOver = (live: KubeObject): boolean =>
    (toolOf(live) ?? toolOfRelease(live, cluster)) !== undefined
  const open = objects.filter((object) => !initialized.has(objectKey(object)))
  const missing = open.filter((object) => !wasInstalled(object, entryOf(object), situation))
  const created = open.filter(
    (object) => entryOf(object)?.isInitial && !isTakenOver(cluster.get(object) ?? object),
  )
  return missing.length > 0 || created.some(isAwaited) ? [...missing, ...created] : []
}

/** An item that is `present` or `absent` again loses its keys. */
function initializedKeys({ request, record, cluster }: Situation, finished: readonly Item[]): string[] {
  const { initialized = [] } = record
  const isInitial = cluster.isAmong(request.initial)
  const managed = new Set([
    ...[...request.objects, ...request.absent, ...request.charts.map(releaseOfArgs)]
      .filter((object) => !isInitial(object))
      .map(objectKey),
    ...request.sources.filter(({ state }) => state === 'present' || state === 'absent').map(manifestKey),
  ])
  const added = finished
    .filter(({ key, objects }) => objects.length > 0 && !initialized.includes(key))
    .flatMap(({ key, objects }) => [key, ...objects.map(objectKey)])
  return [...new Set([...initialized.filter((key) => !managed.has(key)), ...added])].sort()
}

/** Whether tsplay may delete a live HelmChart. One of k3s, of an owner or of another tool would come back. */
export const isDetachable = (live: KubeObject): boolean =>
  isHelmChart(live) &&
  !live.metadata.deletionTimestamp &&
  !toolOf(live) &&
  ownersOf(live).length === 0 &&
  labelsOf(live)[addonLabel] === undefined

/** Returns the request in which all that `initial` has installed, and all that an unmanaged item means, is unmanaged. */
export function withHandOver(situation: Situation): Request {
  const { request, record, cluster } = situation
  const items = initialItems(situation)
  const isPending = cluster.isAmong(items.flatMap((item) => pendingObjects(item, situation)))
  const done = request.initial.filter((object) => !isPending(object))
  const isDone = cluster.isAmong(done)
  const isOpen = (object: KubeObject): boolean => !isDone(object)
  const isNamed = cluster.isAmong([
    ...request.objects,
    ...request.absent,
    ...request.charts.map(releaseOfArgs),
  ])
  const recordedFor = (state: 'initial' | 'unmanaged'): KubeObject[] =>
    [
      ...request.sources
        .filter((source) => source.state === state)
        .flatMap((source) => recordedObjects(source, record)),
      ...request[state].filter(isRelease).flatMap((release) => recordedReleases(release, record)),
    ].filter((object) => !isNamed(object))
  const installed = [...done, ...done.filter(isHelmChart).map(releaseOf), ...recordedFor('initial')]
  const sources = request.sources.map((source) =>
    source.state === 'initial'
      ? { ...source, objects: objectsOf(source).filter(isOpen), ignore_fields: undefined }
      : source,
  )
  const objects = sources.filter(isApplied).flatMap(objectsOf)
  return {
    ...request,
    objects,
    sources,
    charts: request.charts.filter((chart) => isOpen(releaseOfArgs(chart))),
    crdCharts: request.crdCharts.filter(isOpen),
    chartSecrets: request.chartSecrets.filter(cluster.isAmong(objects.flatMap(secretsOfChart))),
    initial: request.initial.filter(isOpen),
    unmanaged: [...request.unmanaged, ...recordedFor('unmanaged'), ...installed],
    handOver: {
      installed,
      helmCharts: done.flatMap((object) => cluster.get(object) ?? []).filter(isDetachable),
      keys: initializedKeys(
        situation,
        items.filter((item) => item.objects.every(isDone)),
      ),
    },
  }
}
