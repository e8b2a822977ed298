import type { KubeObject } from 'tsplay/roles/kube_modules/lib/manifest.js'
import { inlineOrigin, originOf } from '../../input/origin.js'
import { objectsOf, sourceKey } from '../../input/request.js'
import { isChart, isCrd, isData, releaseOf } from '../../kinds.js'
import type { Entry } from '../../state/record.js'
import type { Entries } from '../ownership.js'
import type { Situation } from '../situation.js'

/** The objects that have left one chart or manifest. */
export interface LeavingSource {
  /** Its name for `discard_sources`. */
  readonly name: string
  readonly label: string
  readonly entries: readonly Entry[]
  /** Its live objects, with those of its charts. */
  readonly members: readonly KubeObject[]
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

/** Groups what has left the inventory, or is `absent`, by its source. */
export function leavingSources(
  { request, record, cluster }: Situation,
  { dropped, requested }: Entries,
): LeavingSource[] {
  const [isRequested, isAbsent] = [
    cluster.indexOf(requested.map(({ object }) => object)),
    cluster.indexOf(request.absent),
  ]
  const labelOf = (entry: Entry): string =>
    isOwnSource(entry) ? cluster.labelOf(entry.object) : `manifest ${manifestName(entry)}`
  const remaining = new Set(record.entries.filter(({ object }) => isRequested(object)).map(labelOf))
  const sourcesOf = (all: readonly Entry[], isExplicit: boolean): LeavingSource[] =>
    [...new Set(all.map(labelOf))].map((label) => {
      const entries = all.filter((entry) => labelOf(entry) === label)
      const [first, lives] = [entries[0]!, entries.flatMap(({ object }) => cluster.get(object) ?? [])]
      const name = isOwnSource(first) ? first.object.metadata.name : manifestName(first)
      const names = isOwnSource(first)
        ? lives
            .flatMap((chart) => [chart, releaseOf(chart)])
            .map(({ metadata }) => `${metadata.namespace}/${name}`)
        : []
      return {
        ...{ name, label, entries, isExplicit, isPartial: remaining.has(label) },
        members: [
          ...new Set([
            ...lives,
            ...lives
              .filter(isChart)
              .flatMap(cluster.providedBy)
              .flatMap((object) => cluster.get(object) ?? []),
          ]),
        ],
        consents: request.discard_sources.filter(
          (given) => [name, ...names].includes(originOf(given)) || sourceKey({ label: given }) === name,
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
