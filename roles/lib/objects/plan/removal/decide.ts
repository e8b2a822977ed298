import { type Problem, type Reason, refusal } from 'tsplay/kit'
import type { KubeObject } from '../../../kubernetes/manifest.js'
import { toolOfRelease } from '../../handover/tools.js'
import { addonOf, addonSelector, isChart, releaseOf } from '../../kinds.js'
import type { Entry } from '../../state/record.js'
import { allOf } from '../names.js'
import type { LeavingSource } from './sources.js'
import { dataObstacle, type RemovalContext, reasonToKeep, scopeAdvice, verdictOf } from './verdict.js'

export interface Deletion {
  readonly live: KubeObject
  /** The names of the other objects with data that it takes with it. */
  readonly losses: readonly string[]
  /** Whether it has `state: absent`. */
  readonly isExplicit?: boolean
  /** The name of its manifest. */
  readonly origin?: string | undefined
  /** Set for an object of a CRD that goes before this operator. */
  readonly operator?: string
  /** Set for a part of an operator that is in use. It is deleted only if a new chart takes over. */
  readonly needsSuccessor?: boolean
  /** The CRDs that Helm does not delete with a chart. */
  readonly leaves?: readonly string[]
}

/** The fate of all that has left the inventory. */
export interface Removals {
  readonly deleted: readonly Deletion[]
  /** Objects that stay in the cluster, and leave the record. */
  readonly forgotten: readonly {
    readonly object: KubeObject
    readonly reason: string
    readonly origin?: string | undefined
  }[]
  /** Entries that a later run may delete. */
  readonly kept: readonly Entry[]
  /** The files of extra_manifests to delete. */
  readonly files: readonly string[]
  readonly warnings: readonly Reason[]
  readonly risks: readonly string[]
  readonly refusals: readonly Problem[]
}

/** Joins the decisions about several sources. An object is deleted once. */
export function joinRemovals(parts: readonly Partial<Removals>[]): Removals {
  const deleted = parts.flatMap((part) => part.deleted ?? [])
  return {
    deleted: deleted.filter((deletion) => deleted.find(({ live }) => live === deletion.live) === deletion),
    forgotten: parts.flatMap((part) => part.forgotten ?? []),
    kept: parts.flatMap((part) => part.kept ?? []),
    files: parts.flatMap((part) => part.files ?? []),
    warnings: parts.flatMap((part) => part.warnings ?? []),
    risks: parts.flatMap((part) => part.risks ?? []),
    refusals: parts.flatMap((part) => part.refusals ?? []),
  }
}

function deleteObject(
  live: KubeObject,
  { cluster, dependencies }: RemovalContext,
  origin?: string,
  isExplicit = false,
): Partial<Removals> {
  const label = cluster.labelOf(live)
  const losses = dependencies.losses(live).filter((name) => name !== label)
  const requested = allOf(dependencies.dependents(live))
  const advice = isExplicit
    ? 'Remove one of the two requests'
    : 'Keep the chart, give it state: unmanaged, or request these objects after the uninstall'
  return {
    deleted: [{ live, losses, isExplicit, origin }],
    refusals: requested
      ? [refusal(`deleting ${label} would also delete the requested ${requested}`, advice)]
      : [],
  }
}

/** An entry that still named a requested file would count as requested. */
export const keepEntries = (
  entries: readonly Entry[],
  { droppedFiles }: RemovalContext,
): Partial<Removals> => ({
  kept: entries.map((entry) =>
    droppedFiles.includes(entry.file!)
      ? entry
      : { ...entry, file: undefined, origin: entry.origin ?? entry.file },
  ),
})

const keptWarning = (label: string, advice: string): Problem =>
  refusal(`${label} is no longer requested, and is kept`, advice)

/** A source with more kept objects gets one warning. */
const maxWarnings = 3

/** Carries out the verdicts on the objects of a source. A file of extra_manifests goes whole, or not at all. */
export function decideSource(source: LeavingSource, context: RemovalContext): Partial<Removals> {
  const { cluster, droppedFiles } = context
  const { entries, isExplicit, isPartial, name, label } = source
  const verdicts = entries.map((entry) => verdictOf(entry, source, context))
  const kept = verdicts.flatMap(({ entry, action }) => (action === 'keep' ? entry : []))
  const warnOnce = (some: readonly Entry[]): Partial<Removals> => {
    const subject = some.length < entries.length || isPartial ? `a part of the ${label}` : label
    return { warnings: [keptWarning(subject, reasonToKeep(some, source, context)!)] }
  }
  if (kept.length > 0 && droppedFiles.includes(name))
    return { ...keepEntries(entries, context), ...warnOnce(entries) }
  const isSummedUp = kept.length > maxWarnings
  const parts = verdicts.map(({ entry: { object }, action, reason }): Partial<Removals> => {
    const origin = isChart(object) ? undefined : name
    if (action === 'delete') return deleteObject(cluster.get(object)!, context, origin, isExplicit)
    if (action === 'forget') return { forgotten: [{ object, reason, origin }] }
    return isSummedUp ? {} : { warnings: [keptWarning(cluster.labelOf(object), reason)] }
  })
  return joinRemovals([...parts, keepEntries(kept, context), isSummedUp ? warnOnce(kept) : {}])
}

/** Deletes a file without kept objects, and its Addon. */
export function decideFile(name: string, { request, record, cluster }: RemovalContext): Partial<Removals> {
  if (request.scope !== 'all') return { warnings: [keptWarning(`manifest ${name}`, scopeAdvice())] }
  const addon = cluster.get(addonOf(name))
  const isStillUsed = cluster.isAmong(request.files.map(addonOf))
  if (!addon || isStillUsed(addon)) return { files: [name] }
  const removal = { files: [name], deleted: [{ live: addon, losses: [] }] }
  const kinds = addon.metadata.annotations?.['addon.k3s.cattle.io/gvks']?.match(/(?<=Kind=)\w+/g)
  const areObjectsKnown =
    record.entries.some(({ file }) => file === name) ||
    request.contents.some((each) => each.name === name && each.former.length > 0)
  if (!kinds || areObjectsKnown) return removal
  const warning = refusal(
    `the objects of the manifest ${name} stay, because no server has that file any more`,
    {
      text: 'List them, and delete those that you do not need',
      lines: [`kubectl get ${kinds.join(',')} -A -l ${addonSelector(addon)}`],
    },
  )
  return { ...removal, warnings: [warning] }
}

function obstacleToMove(live: KubeObject, isOurs: boolean, context: RemovalContext): string | undefined {
  if (!isOurs) return 'tsplay did not install it, so delete its HelmChart yourself'
  const tool = toolOfRelease(live, context.cluster)
  if (tool) return `${tool} manages it, so move it there, and give the chart state: initial`
  return dataObstacle([live], context) ?? (context.request.scope === 'nothing' ? scopeAdvice() : undefined)
}

/** Uninstalls a HelmChart whose release moves to another namespace. */
export function decideMove(live: KubeObject, isOurs: boolean, context: RemovalContext): Partial<Removals> {
  const obstacle = obstacleToMove(live, isOurs, context)
  if (obstacle === undefined) return deleteObject(live, context)
  const release = context.cluster.labelOf(releaseOf(live))
  return { refusals: [refusal(`${release} must be uninstalled to move to another namespace`, obstacle)] }
}
