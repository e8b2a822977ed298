import type { KubeObject } from '../../../kubernetes/manifest.js'
import { crdReference, isCrd, isWorkload, kindOf, reference } from '../../kinds.js'
import type { Cluster } from '../../state/cluster.js'
import { provisionerAnnotation } from '../../state/heads.js'

type Rule = Partial<Record<'apiGroups' | 'resources' | 'verbs', readonly string[] | null>>

export const isRole = (object: KubeObject): boolean =>
  kindOf(object) === 'rbac.authorization.k8s.io/ClusterRole'

/** Returns `RESOURCE.GROUP` for each resource on which the ClusterRoles among the objects allow one of the verbs. */
const grantsOf = (objects: readonly KubeObject[], verbs: readonly string[]): string[] =>
  objects
    .filter(isRole)
    .flatMap(({ rules }) => (Array.isArray(rules) ? (rules as Rule[]) : []))
    .filter((rule) => rule.verbs?.some((verb) => verb === '*' || verbs.includes(verb)))
    .flatMap(({ apiGroups, resources }) =>
      (apiGroups ?? []).flatMap((group) => (resources ?? []).map((name) => `${name}.${group}`)),
    )

/** An operator may get its CRDs from elsewhere, or create them itself. But only it writes the status and finalizers of their objects. */
export const crdsControlledBy = (objects: readonly KubeObject[]): KubeObject[] =>
  (objects.some(isWorkload) ? grantsOf(objects, ['update', 'patch']) : [])
    .filter((grant) => /\/(status|finalizers)\./.test(grant))
    .map((grant) => crdReference(grant.replace(/\/\w+/, '')))

/** Returns the existing CRDs that these objects define or control. */
export const crdsServedBy = (members: readonly KubeObject[], cluster: Cluster): KubeObject[] => [
  ...new Set(
    [...members.filter(isCrd), ...crdsControlledBy(members)].flatMap((crd) => cluster.get(crd) ?? []),
  ),
]

/** Whether the objects are the storage driver of this name. A driver may create its CSIDriver itself, in the domain of its CRDs. */
export function providesDriver(objects: readonly KubeObject[], driver: string): boolean {
  const workloads = objects.filter(isWorkload)
  const provisions = (): boolean =>
    grantsOf(objects, ['create']).includes('persistentvolumes.') ||
    workloads.some(({ spec }) => JSON.stringify(spec ?? {}).includes(driver))
  return objects.some((object) => {
    const { name } = object.metadata
    if (kindOf(object) === 'storage.k8s.io/CSIDriver') return name === driver
    if (workloads.length === 0) return false
    if (isCrd(object)) return `.${driver.split('/')[0]}`.endsWith(name.slice(name.indexOf('.')))
    return kindOf(object) === 'storage.k8s.io/StorageClass' && object.provisioner === driver && provisions()
  })
}

/** Returns the volumes with their drivers. Users know a volume by its PVC, if it has one. */
export const volumesOf = (cluster: Cluster): { driver: string; user: KubeObject }[] =>
  cluster.all().flatMap((volume) => {
    if (kindOf(volume) !== '/PersistentVolume') return []
    const { csi, claimRef } = Object(volume.spec) as {
      csi?: { driver: string }
      claimRef?: { name: string; namespace: string }
    }
    const driver = csi?.driver ?? volume.metadata.annotations?.[provisionerAnnotation]
    const claim =
      claimRef && cluster.get(reference('v1', 'PersistentVolumeClaim', claimRef.name, claimRef.namespace))
    return driver ? { driver, user: claim ?? volume } : []
  })
