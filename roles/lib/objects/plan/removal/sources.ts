import type { KubeObject } from '../../../kubernetes/manifest.js'
import { inlineOrigin, originOf } from '../../input/origin.js'
import { objectsOf, sourceKey } from '../../input/request.js'
import { isChart, isCrd, isData, releaseOf } from '../../kinds.js'
import type { Entry } from '../../state/record.js'
import type { Entries } from '../ownership.js'
import type { Situation } from '../situation.js'
import { withAccess } from './access.js'

/** The objects that have left one chart or manifest. */
export interface LeavingSource {
  /** Its name for `discard_sources`. */
  readonly name: string
  readonly label: string
  readonly entries: readonly Entry[]
  /** Its live objects, with those of its charts. */
  readonly members: readonly KubeObject[]
  /** Its members, and the other parts of their operators. */
  readonly parts: readonly KubeObject[]
  /** The names in `discard_sources` that mean it. */
  readonly consents: readonly string[]
  /** Whether the inventory still requests other objects of it. */
  readonly isPartial: boolean
  /** Whether it has `state: absent`. */
  readonly isExplicit: boolean
}

const isOwnSource = ({ object, origin, file }: Entry): boolean =>
  isChart(object) && (origin ?? file) === undefined

/** Data without a manifest is its own source: a namespace of cluster_namespaces, or a PVC that has left its chart. */
const dataName = (object: KubeObject): string | undefined =>
  isData(object) && !isCrd(object)
    ? [object.kind.toLowerCase(), object.metadata.namespace ?? [], object.metadata.name].flat().join('/')
    : undefined

/** A record of 0.6.0 has only a digest of a manifest's name. */
const manifestName = ({ object, file, origin, source }: Entry): string =>
  file ?? origin ?? source ?? dataName(object) ?? inlineOrigin

const shortName = (entry: Entry): string =>
  isOwnSource(entry) ? entry.object.metadata.name : manifestName(entry)

/** Returns the names of a source. A chart also has `NAMESPACE/NAME`, which it needs if another source has its name. */
const namesOf = (first: Entry, existing: readonly KubeObject[]): string[] => [
  shortName(first),
  ...(isOwnSource(first) ? existing : [])
    .flatMap((chart) => [releaseOf(chart), chart])
    .map(({ metadata }) => `${metadata.namespace}/${metadata.name}`),
]

/** Groups what has left the inventory, or is `absent`, by its source. */
export function leavingSources(
  { request, record, cluster }: Situation,
  { dropped, requested }: Entries,
): LeavingSource[] {
  const isRequested = cluster.isAmong(requested.map(({ object }) => object))
  const isAbsent = cluster.isAmong(request.absent)
  const labelOf = (entry: Entry): string =>
    isOwnSource(entry) ? cluster.labelOf(entry.object) : `manifest ${manifestName(entry)}`
  const remaining = new Set(record.entries.filter(({ object }) => isRequested(object)).map(labelOf))
  const existingObjects = (entries: readonly Entry[]): KubeObject[] =>
    entries.flatMap(({ object }) => cluster.get(object) ?? [])
  const leaving = existingObjects(dropped)
  const sourcesOf = (all: readonly Entry[], isExplicit: boolean): LeavingSource[] =>
    [...new Set(all.map(labelOf))].map((label) => {
      const entries = all.filter((entry) => labelOf(entry) === label)
      const existing = existingObjects(entries)
      const provided = existing.filter(isChart).flatMap(cluster.providedBy)
      const members = [...new Set([...existing, ...provided.flatMap((object) => cluster.get(object) ?? [])])]
      const others = all.filter((entry) => labelOf(entry) !== label)
      const names = namesOf(entries[0]!, existing).filter(
        (name) => !isOwnSource(entries[0]!) || !others.some((entry) => shortName(entry) === name),
      )
      return {
        ...{ name: names[0] ?? shortName(entries[0]!), label, entries, members, isExplicit },
        isPartial: remaining.has(label),
        parts: withAccess(members, leaving, cluster),
        consents: request.discard_sources.filter(
          (given) => names.includes(originOf(given)) || names.includes(sourceKey({ label: given })),
        ),
      }
    })
  const absent = request.sources
    .filter(({ state }) => state === 'absent')
    .flatMap((source) =>
      objectsOf(source)
        .filter(cluster.get)
        .map((object) => ({ object, origin: source.origin })),
    )
  return [
    ...sourcesOf(absent, true),
    ...sourcesOf(
      dropped.filter(({ object }) => !isAbsent(object)),
      false,
    ),
  ]
}
