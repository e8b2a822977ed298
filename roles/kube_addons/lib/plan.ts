import type { AddonSource, ClusterObject } from './object.js'

export interface AddonPlan {
  /** Namespaces and custom resource definitions. They are applied first, because other objects depend on them. */
  readonly bases: readonly AddonSource[]
  readonly others: readonly AddonSource[]
  /** The objects of `bases` and `others` with explicit namespaces, so that one kubectl call can apply each batch. */
  readonly batches: Readonly<Record<'bases' | 'others', readonly ClusterObject[]>>
  readonly deleted: readonly ClusterObject[]
  /** Objects that are no longer requested, but are not deleted. */
  readonly kept: readonly string[]
  /** Objects that are requested more than once. */
  readonly duplicates: readonly string[]
  /** One line for each requested object: `apps/v1 Deployment shop/web`. */
  readonly requested: readonly string[]
  /** Objects from earlier runs that are no longer requested. */
  readonly dropped: readonly string[]
}

const baseKinds = ['Namespace', 'CustomResourceDefinition']
/** These kinds are never deleted implicitly, because they contain data or other objects depend on them. */
const keptKinds = [...baseKinds, 'PersistentVolume', 'PersistentVolumeClaim']

const isBase = ({ kind }: ClusterObject): boolean => baseKinds.includes(kind)

const lineOf = ({ apiVersion, kind, metadata }: ClusterObject, { namespace }: AddonSource): string =>
  `${apiVersion} ${kind} ${metadata.namespace ?? namespace}/${metadata.name}`

function objectOf(line: string): ClusterObject {
  const [apiVersion = '', kind = '', path = ''] = line.split(' ')
  const [namespace, name = ''] = path.split('/')
  return { apiVersion, kind, metadata: { name, namespace } }
}

const filterObjects = (
  sources: readonly AddonSource[],
  wanted: (object: ClusterObject) => boolean,
): AddonSource[] =>
  sources
    .map((source) => ({ ...source, objects: source.objects.filter(wanted) }))
    .filter(({ objects }) => objects.length > 0)

/**
 * Plans the objects to apply and to delete.
 * @param recorded the objects that earlier runs applied, in the format of `AddonPlan.requested`
 */
export function planAddons(sources: readonly AddonSource[], recorded: readonly string[]): AddonPlan {
  const present = sources.filter(({ state }) => state === 'present')
  const requested = present.flatMap((source) => source.objects.map((object) => lineOf(object, source))).sort()
  const dropped = recorded.filter((line) => !requested.includes(line))
  const kept = dropped.filter((line) => keptKinds.includes(objectOf(line).kind))
  const absent = sources
    .filter(({ state }) => state === 'absent')
    .flatMap((source) => source.objects.map((object) => objectOf(lineOf(object, source))))
  const deleted = [...dropped.filter((line) => !kept.includes(line)).map(objectOf), ...absent]
  const namespaced = present.flatMap(({ objects, namespace }) =>
    objects.map((object) => ({
      ...object,
      metadata: { ...object.metadata, namespace: object.metadata.namespace ?? namespace },
    })),
  )
  return {
    batches: { bases: namespaced.filter(isBase), others: namespaced.filter((object) => !isBase(object)) },
    bases: filterObjects(present, isBase),
    others: filterObjects(present, (object) => !isBase(object)),
    deleted: [...deleted.filter((object) => !isBase(object)), ...deleted.filter(isBase)],
    kept,
    duplicates: [...new Set(requested.filter((line, at) => requested.indexOf(line) !== at))],
    requested,
    dropped,
  }
}
