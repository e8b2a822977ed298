import { createHash } from 'node:crypto'
import type { KubeObject } from '../kubernetes/manifest.js'

export const groupOf = (apiVersion: string): string => apiVersion.replace(/\/?[^/]*$/, '')

/** Returns `GROUP/KIND`, which is the same in all versions of an API. */
export const kindOf = ({ apiVersion, kind }: Pick<KubeObject, 'apiVersion' | 'kind'>): string =>
  `${groupOf(apiVersion)}/${kind}`

const isOneOf =
  (...kinds: string[]) =>
  (object: KubeObject): boolean =>
    kinds.includes(kindOf(object))

export const isNamespace = isOneOf('/Namespace')
export const isCrd = isOneOf('apiextensions.k8s.io/CustomResourceDefinition')
export const isWorkload = isOneOf('apps/Deployment', 'apps/StatefulSet', 'apps/DaemonSet')
export const isHelmChart = isOneOf('helm.cattle.io/HelmChart')
export const isChartConfig = isOneOf('helm.cattle.io/HelmChartConfig')
export const isRelease = isOneOf('helm.sh/Release')
export const isJob = isOneOf('batch/Job')
const isVolume = isOneOf('/PersistentVolume', '/PersistentVolumeClaim')

export const isChart = (object: KubeObject): boolean => isHelmChart(object) || isRelease(object)
/** Whether other objects exist inside this one. */
export const isBase = (object: KubeObject): boolean => isNamespace(object) || isCrd(object)
export const isData = (object: KubeObject): boolean => isBase(object) || isVolume(object)

export const reference = (
  apiVersion: string,
  kind: string,
  name: string,
  namespace?: string,
): KubeObject => ({
  apiVersion,
  kind,
  metadata: { name, ...(namespace && { namespace }) },
})

/** A release of Helm is planned like an object, although the API has no such kind. */
export const releaseReference = (namespace: string, name: string): KubeObject =>
  reference('helm.sh/v3', 'Release', name, namespace)

export const namespaceReference = (name: string): KubeObject => reference('v1', 'Namespace', name)

export const crdReference = (name: string): KubeObject =>
  reference('apiextensions.k8s.io/v1', 'CustomResourceDefinition', name)

/** The object with which k3s tracks a file of its manifest directory. */
export const addonOf = (file: string): KubeObject =>
  reference('k3s.cattle.io/v1', 'Addon', file.split('.')[0]!, 'kube-system')

export const packagedChart = (name: string): KubeObject =>
  reference('helm.cattle.io/v1', 'HelmChart', name, 'kube-system')

export const configOf = ({ apiVersion, metadata }: KubeObject): KubeObject =>
  reference(apiVersion, 'HelmChartConfig', metadata.name, metadata.namespace)

export const chartOfConfig = (config: KubeObject): KubeObject => ({ ...configOf(config), kind: 'HelmChart' })

/** The fields of a HelmChart or HelmChartConfig that tsplay reads. */
export interface ChartSpec {
  readonly chart?: string
  readonly repo?: string
  readonly chartContent?: string
  readonly valuesContent?: string
  readonly values?: Readonly<Record<string, unknown>>
  readonly set?: Readonly<Record<string, unknown>>
  readonly version?: string
  readonly targetNamespace?: string
  readonly createNamespace?: boolean
  readonly failurePolicy?: string
  readonly authSecret?: { readonly name: string }
  readonly dockerRegistrySecret?: { readonly name: string }
  readonly bootstrap?: boolean
  readonly valuesSecrets?: readonly { readonly name: string; readonly ignoreUpdates?: boolean }[]
}

export const chartSpec = (object: KubeObject | undefined): ChartSpec => (object?.spec ?? {}) as ChartSpec

/** Returns the release of a HelmChart. A release is its own release. */
export const releaseOf = (chart: KubeObject): KubeObject =>
  releaseReference(chartSpec(chart).targetNamespace || chart.metadata.namespace!, chart.metadata.name)

/** Returns the release that Helm's annotations on an object name. */
export function markedRelease({ metadata: { annotations = {} } }: KubeObject): KubeObject | undefined {
  const { 'meta.helm.sh/release-name': name, 'meta.helm.sh/release-namespace': namespace } = annotations
  return name && namespace ? releaseReference(namespace, name) : undefined
}

/** The controller of k3s ignores a HelmChart with this annotation. */
export const unmanagedAnnotation = 'helmcharts.helm.cattle.io/unmanaged'

export const keepAnnotation = 'helm.sh/resource-policy'

/** Marks the objects to which tsplay has added `keep` for the time of an upgrade. */
export const protectedAnnotation = 'tsplay.dev/protected'

/** Marks the PVCs to which tsplay has added their namespace as an owner. */
export const heldAnnotation = 'tsplay.dev/held'

export const hasFinalizers = ({ metadata }: KubeObject): boolean => Object(metadata.finalizers).length > 0

/** The file with which a new cluster gets the HelmChartConfigs of its packaged charts. k3s reads it before theirs. */
export const firstConfigsFile = '00-tsplay-charts.yaml'

export const isFirstConfig = (live: KubeObject | undefined): boolean =>
  live?.metadata.annotations?.['objectset.rio.cattle.io/owner-name'] ===
  addonOf(firstConfigsFile).metadata.name

export const isKeptByHelm = ({ metadata }: KubeObject): boolean =>
  metadata.annotations?.[keepAnnotation] === 'keep'

/** k3s deletes the objects with this label that their file no longer has. */
export const addonLabel = 'objectset.rio.cattle.io/hash'

/** Selects the objects of an Addon. */
export const addonSelector = ({ metadata: { name, namespace } }: KubeObject): string =>
  `${addonLabel}=${createHash('sha1').update(`k3s.cattle.io/v1, Kind=Addon${name}${namespace}`).digest('hex')}`

export const labelsOf = ({ metadata }: KubeObject): Readonly<Record<string, string | undefined>> =>
  (metadata.labels ?? {}) as Record<string, string>

export const uidOf = (object: KubeObject | undefined): string | undefined =>
  object?.metadata.uid as string | undefined

export const ownersOf = ({ metadata }: KubeObject): KubeObject[] =>
  ((metadata.ownerReferences ?? []) as readonly Record<'apiVersion' | 'kind' | 'name' | 'uid', string>[]).map(
    ({ apiVersion, kind, name, uid }) => ({
      apiVersion,
      kind,
      metadata: { name, namespace: metadata.namespace, uid },
    }),
  )
