import type { KubeObject } from '../../kubernetes/manifest.js'
import {
  isHelmChart,
  isKeptByHelm,
  isRelease,
  namespaceReference,
  ownersOf,
  releaseOf,
  uidOf,
} from '../kinds.js'
import type { Cluster } from '../state/cluster.js'

/** Returns the owners of an object, its namespace and its CRD. */
function parentsOf(object: KubeObject, cluster: Cluster): KubeObject[] {
  const { namespace } = cluster.locate(object).metadata
  return [
    ...ownersOf(object).filter((owner) => uidOf(cluster.get(owner)) === uidOf(owner)),
    ...(namespace === undefined ? [] : [namespaceReference(namespace)]),
    cluster.crdOf(object),
  ]
}

/**
 * Returns a function that lists an object and everything that its deletion takes with it.
 * @param expected objects that the survey has not read, or that do not exist yet
 */
export function cascadeOf(
  cluster: Cluster,
  expected: readonly KubeObject[] = [],
): (root: KubeObject) => KubeObject[] {
  const all = [...cluster.all(), ...expected.filter((object) => !cluster.get(object))]
  const find = cluster.indexOf(all)
  const children = new Map<string, KubeObject[]>()
  for (const object of all)
    for (const id of parentsOf(object, cluster).map(cluster.idOf)) children.getOrInsert(id, []).push(object)
  // An uninstall deletes by name, and reads `keep` only in the stored manifest.
  const uninstalledWith = (object: KubeObject): readonly KubeObject[] => {
    if (isHelmChart(object)) return [releaseOf(object)]
    return isRelease(object) ? cluster.renderedBy(object).filter((each) => !isKeptByHelm(each)) : []
  }
  return (root) => {
    const taken = new Set([find(root) ?? root])
    for (const object of taken)
      for (const next of [...(children.get(cluster.idOf(object)) ?? []), ...uninstalledWith(object)])
        taken.add(find(next) ?? object)
    return [...taken]
  }
}
