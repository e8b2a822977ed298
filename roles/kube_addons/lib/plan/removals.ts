import type { KubeObject } from 'tsplay/roles/kube_modules/lib/manifest.js'
import {
  addonOf,
  chartOfConfig,
  isChart,
  isChartConfig,
  isData,
  isHelmChart,
  isRelease,
  markedRelease,
  releaseOf,
} from '../kinds.js'
import type { Entry } from '../state/record.js'
import { cascadeOf } from './cascade.js'
import { type Entries, managerOf, type Situation } from './ownership.js'

export interface Deletion {
  readonly live: KubeObject
  /** The names of the other objects with data that it takes with it. */
  readonly losses: readonly string[]
  /** Whether it has `state: absent`. */
  readonly isExplicit?: boolean
}

/** The fate of all that has left the inventory. */
export interface Removals {
  readonly deleted: Deletion[]
  /** Objects that stay in the cluster, and leave the record. */
  readonly forgotten: { readonly object: KubeObject; readonly reason: string }[]
  /** Entries that a later run may delete. */
  readonly kept: Entry[]
  /** The files of extra_manifests to delete. */
  readonly files: string[]
  readonly warnings: string[]
  readonly refusals: string[]
}

/** Returns the HelmCharts whose release moves to another namespace. k3s would leave the former release running. */
export const movedCharts = ({ request, cluster }: Situation): KubeObject[] =>
  request.objects.filter(isHelmChart).flatMap((chart) => {
    const live = cluster.get(chart)
    return live && cluster.releaseOf(live) && cluster.idOf(releaseOf(live)) !== cluster.idOf(releaseOf(chart))
      ? live
      : []
  })

const list = (names: readonly string[]): string => [...new Set(names)].join(', ')

/** Returns the questions that a removal asks about an object. */
function inquiryOf(situation: Situation, { requested }: Entries) {
  const { request, cluster } = situation
  const current = cluster.indexOf([...cluster.all(), ...request.objects])
  const objects = requested.map(({ object }) => current(object) ?? object)
  const charts = objects.filter(isChart)
  const rendered = charts.flatMap(cluster.renderedBy)
  const wanted = [...objects, ...charts.map(releaseOf), ...rendered, ...request.unmanaged.filter(cluster.get)]
  const [isWanted, isRendered, isUnmanaged] = [
    cluster.indexOf(wanted),
    cluster.indexOf(rendered),
    cluster.indexOf(request.unmanaged),
  ]
  const cascade = cascadeOf(cluster, wanted)
  /** The objects of a release that someone else has created again. */
  const replacedIn = (chart: KubeObject): KubeObject[] =>
    cascade(chart)
      .filter(cluster.indexOf(cluster.renderedBy(chart)))
      .filter(
        (live) =>
          cluster.get(live) && !isWanted(live) && markedRelease(live)?.metadata.name !== chart.metadata.name,
      )
  return {
    losses: (live: KubeObject): string[] =>
      [
        ...new Set([
          ...cascade(live).filter(isData).filter(cluster.get),
          ...(isChart(live) ? replacedIn(live) : []),
        ]),
      ].map(cluster.labelOf),
    dependents: (live: KubeObject): string[] => cascade(live).slice(1).filter(isWanted).map(cluster.labelOf),
    reasonToForget(entry: Entry): string | undefined {
      const live = cluster.get(entry.object)!
      if (isUnmanaged(live)) return 'it has state: unmanaged'
      if (isRendered(live)) return 'a requested chart has it'
      const manager = managerOf(live, entry, situation)
      if (manager) return `${manager} manages it`
      if (!entry.ours) return 'tsplay did not create it'
      const chart = isChartConfig(live) && entry.file === undefined && cluster.get(chartOfConfig(live))
      const isRecorded = cluster.indexOf(situation.record.entries.map(({ object }) => object))
      return chart && !isWanted(chart) && !isRecorded(chart) ? 'only its failure policy remains' : undefined
    },
  }
}

/** Decides which objects to delete, to keep and to forget. The survey must include their dependents. */
export function planRemovals(situation: Situation, entries: Entries): Removals {
  const { request, record, cluster } = situation
  const result: Removals = { deleted: [], forgotten: [], kept: [], files: [], warnings: [], refusals: [] }
  const absent = request.absent.flatMap((object) => cluster.get(object) ?? [])
  const files = record.files.filter((name) => !request.files.includes(name))
  const moved = movedCharts(situation)
  if (entries.dropped.length + absent.length + files.length + moved.length === 0) return result
  const { losses, dependents, reasonToForget } = inquiryOf(situation, entries)

  const objection = (
    label: string,
    objects: readonly KubeObject[],
    isInScope: boolean,
  ): string | undefined => {
    const data = objects.flatMap(losses).map((name) => (name === label ? 'its content' : name))
    if (data.length > 0 && !(request.scope === 'all' && request.discard_data))
      return `To delete it with ${list(data)}, run tsplay apply -e discard_data=true`
    if (!isInScope) return 'To delete it, run tsplay apply without --limit'
    const needed = objects.filter((live) => !isChart(live)).flatMap(dependents)
    return needed.length > 0 ? `Its deletion would take the requested ${list(needed)} with it` : undefined
  }
  const remove = (live: KubeObject, isExplicit = false): void => {
    const [label, needed] = [cluster.labelOf(live), dependents(live)]
    const advice = isExplicit
      ? 'Remove one of the two requests'
      : 'Keep the chart, give it state: unmanaged, or request these objects after the uninstall'
    if (needed.length > 0)
      result.refusals.push(`deleting ${label} would also delete the requested ${list(needed)}. ${advice}`)
    result.deleted.push({ live, losses: losses(live).filter((name) => name !== label), isExplicit })
  }
  /** Removes all entries of a group, or none. */
  const decide = (label: string, group: readonly Entry[], isInScope: boolean): boolean => {
    const reasons = new Map(group.map((entry) => [entry, reasonToForget(entry)]))
    const ours = group.filter((entry) => !reasons.get(entry)).map(({ object }) => cluster.get(object)!)
    const advice = objection(label, ours, isInScope)
    if (advice !== undefined) {
      result.kept.push(
        ...group.map((entry) => (files.includes(entry.file!) ? entry : { ...entry, file: undefined })),
      )
      result.warnings.push(`${label} is no longer requested, and is kept. ${advice}`)
      return false
    }
    for (const [{ object }, reason] of reasons) if (reason) result.forgotten.push({ object, reason })
    for (const live of ours) remove(live)
    return true
  }

  for (const live of new Set(absent)) remove(live, true)
  const dropped = entries.dropped.filter(({ object }) => !absent.includes(cluster.get(object)!))
  for (const entry of dropped.filter(({ file }) => !files.includes(file!))) {
    const { object, file, ours } = entry
    const isForgotten = reasonToForget(entry) !== undefined && !(ours && isChartConfig(object))
    // Without tsplay, k3s would have deleted an object that has left its file.
    const isInScope =
      request.scope === 'all' || file !== undefined || (request.scope === 'objects' && !isRelease(object))
    decide(cluster.labelOf(object), [entry], isInScope || isForgotten)
  }
  for (const name of files) {
    if (
      !decide(
        `manifest ${name}`,
        dropped.filter(({ file }) => file === name),
        request.scope === 'all',
      )
    )
      continue
    result.files.push(name)
    const addon = cluster.get(addonOf(name))
    if (addon && !cluster.indexOf(request.files.map(addonOf))(addon))
      result.deleted.push({ live: addon, losses: [] })
  }
  const isOurs = cluster.indexOf(entries.requested.flatMap(({ object, ours }) => (ours ? object : [])))
  for (const live of moved) {
    const label = cluster.labelOf(releaseOf(live))
    const advice = isOurs(live)
      ? objection(label, [live], request.scope !== 'nothing')
      : 'tsplay did not install it, so delete its HelmChart yourself'
    if (advice === undefined) remove(live)
    else result.refusals.push(`${label} must be uninstalled to move to another namespace. ${advice}`)
  }
  return result
}
