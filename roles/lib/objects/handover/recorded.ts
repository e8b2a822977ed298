import { posix } from 'node:path'
import { didYouMean, type Problem, wrongSetting } from 'tsplay/kit'
import type { KubeObject } from '../../kubernetes/manifest.js'
import { inlineOrigin } from '../input/origin.js'
import { isApplied, objectsOf, sourceKey } from '../input/request.js'
import type { Source } from '../input/source.js'
import { isChart, isRelease } from '../kinds.js'
import type { Deletion } from '../plan/removal/decide.js'
import type { Situation } from '../plan/situation.js'
import type { Entry, StoredRecord } from '../state/record.js'

/*
 * An item with `state: unmanaged` or `initial` means what the record has for it. Its file may be edited or gone.
 */

export const isFileOrUrl = ({ origin }: Source): boolean => origin !== undefined && origin !== inlineOrigin

function isOfSource(entry: Entry, source: Source, record: StoredRecord): boolean {
  if (entry.file !== undefined) return entry.file === posix.basename(source.label)
  const isInside = (inner = '', outer = ''): boolean => `${inner}/`.startsWith(`${outer}/`)
  const isSameFile = entry.source === sourceKey(source)
  // An older record does not tell the manifest of each object.
  if (record.lacksOrigins) return isSameFile || (source.objects.length === 0 && !isChart(entry.object))
  return (
    entry.origin !== undefined &&
    (isInside(entry.origin, source.origin) || (isSameFile && isInside(source.origin, entry.origin)))
  )
}

export const recordedObjects = (source: Source, record: StoredRecord): KubeObject[] =>
  isFileOrUrl(source)
    ? record.entries.filter((entry) => isOfSource(entry, source, record)).map(({ object }) => object)
    : []

/** An item may leave out the namespace, so a release that is not recorded means its namesakes. */
export function recordedReleases({ metadata }: KubeObject, record: StoredRecord): KubeObject[] {
  const namesakes = record.entries
    .map(({ object }) => object)
    .filter((object) => isRelease(object) && object.metadata.name === metadata.name)
  const exact = namesakes.filter((release) => release.metadata.namespace === metadata.namespace)
  return exact.length > 0 ? exact : namesakes
}

/** Refuses the deletion of a source whose name is like that of an unmanaged item that matches nothing. */
export function mismatchProblems(
  { request, record, cluster }: Situation,
  deleted: readonly Deletion[],
): Problem[] {
  const implicit = deleted.filter(({ isExplicit }) => !isExplicit)
  const problem = (setting: string, given: string, names: readonly string[]): Problem[] => {
    const stemOf = (name: string): string => posix.parse(name).name
    const meant = names.find(
      (name) => stemOf(name) === stemOf(given) || didYouMean(stemOf(given), [stemOf(name)]),
    )
    if (meant === undefined) return []
    const cause = `${given} has state: unmanaged, but matches nothing, and ${meant} would be deleted`
    return [
      wrongSetting(
        { setting, path: [given] },
        cause,
        `To keep ${meant}, give the item that name. To delete it, remove the item`,
      ),
    ]
  }
  const isHandedOver = cluster.isAmong(request.handOver?.installed ?? [])
  const charts = request.unmanaged.filter(
    (chart) =>
      isChart(chart) &&
      !isHandedOver(chart) &&
      !cluster.get(chart) &&
      recordedReleases(chart, record).length === 0,
  )
  const manifests = request.sources
    .filter((source) => source.state === 'unmanaged' && isFileOrUrl(source))
    .filter((source) => recordedObjects(source, record).length === 0 && !objectsOf(source).some(cluster.get))
  const requestedOrigins = request.sources.filter(isApplied).map(({ origin }) => origin)
  const chartNames = implicit.flatMap(({ live }) => (isChart(live) ? live.metadata.name : []))
  const origins = implicit
    .flatMap(({ origin }) => origin ?? [])
    .filter((origin) => !requestedOrigins.includes(origin))
  return [
    ...charts.flatMap(({ metadata }) => problem('cluster_charts', metadata.name, chartNames)),
    ...manifests.flatMap(({ origin }) => problem('cluster_manifests', origin!, origins)),
  ]
}
