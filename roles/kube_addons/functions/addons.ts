import { pure } from 'tsplay'
import { combine, fromYaml, readFile, sha256, toYaml } from 'tsplay/kit'
import type { AddonObject, ManifestSource } from 'tsplay/roles/k3s_cluster/lib/types.js'
import { kubeInventoryPath } from 'tsplay/roles/kube_cluster/functions/paths.js'
import type { Chart, LoopResult } from 'tsplay/roles/kube_cluster/lib/types.js'

/** Normalizes each item of cluster_manifests to a mapping with `file`, `url` or `objects`. */
export const k3sManifestSources = pure(
  ({
    cluster_manifests: given,
  }: {
    cluster_manifests: readonly (string | AddonObject | ManifestSource)[] | null
  }): ManifestSource[] =>
    (given ?? []).map((item) => {
      if (typeof item === 'string') return /^https?:\/\//.test(item) ? { url: item } : { file: item }
      return 'apiVersion' in item ? { objects: [item] } : item
    }),
)

const keys = ['file', 'url', 'sha256', 'objects', 'namespace', 'state']

/** Returns the invalid items of cluster_manifests. */
export const k3sUnclearManifests = pure(
  ({ k3s_addons_sources: sources }: { k3s_addons_sources: readonly ManifestSource[] }) =>
    sources
      .filter((item) => {
        const origins = [item.file, item.url, item.objects].filter((origin) => origin !== undefined)
        const isKnown = Object.keys(item).every((key) => keys.includes(key))
        return origins.length !== 1 || !isKnown || !['present', 'absent', undefined].includes(item.state)
      })
      .map((item) => JSON.stringify(item)),
)

/** Parses the manifests into objects. A file may contain several documents and `List` objects. */
export const k3sManifests = pure(
  ({
    k3s_addons_sources: sources,
    k3s_addons_texts: texts,
  }: {
    k3s_addons_sources: readonly ManifestSource[]
    k3s_addons_texts: readonly string[]
  }) =>
    sources.map((item, at) => ({
      label:
        item.file ??
        item.url ??
        item.objects!.map(({ kind, metadata }) => `${kind} ${metadata.name}`).join(', '),
      namespace: item.namespace ?? 'default',
      state: item.state ?? 'present',
      objects: (item.objects ?? documentsOf(texts[at]!)).flatMap((object) =>
        object.kind === 'List' ? object.items! : [object],
      ),
    })),
)

const documentsOf = (text: string): AddonObject[] =>
  text
    .split(/^---(?=\s|$)/m)
    .map((part) => fromYaml(part) as AddonObject | null)
    .filter((part) => part !== null)

const valuesText = (values: unknown): string => (typeof values === 'string' ? values : toYaml(values))

/** Wraps an object for k3s's Helm controller as a source for k3s_addons_plan. */
const helmObject = (label: string, kind: string, name: string, spec: unknown) => ({
  label,
  namespace: 'kube-system',
  state: 'present',
  objects: [{ apiVersion: 'helm.cattle.io/v1', kind, metadata: { name, namespace: 'kube-system' }, spec }],
})

const specOf = ({ name, chart, namespace, repo, version, values, spec }: Chart) =>
  combine(
    { chart: chart ?? name, targetNamespace: namespace ?? 'default', createNamespace: true },
    repo === undefined ? {} : { repo },
    version === undefined ? {} : { version },
    values === undefined ? {} : { valuesContent: valuesText(values) },
    spec ?? {},
  )

export const k3sCharts = pure(({ cluster_charts: charts }: { cluster_charts: readonly Chart[] | null }) =>
  (charts ?? []).map((chart) => helmObject(`chart ${chart.name}`, 'HelmChart', chart.name, specOf(chart))),
)

export const k3sTraefikValues = pure(({ k3s_traefik_values: values }: { k3s_traefik_values: unknown }) =>
  values === null
    ? []
    : [helmObject('values of Traefik', 'HelmChartConfig', 'traefik', { valuesContent: valuesText(values) })],
)

/** Returns the error message for invalid addon settings. */
export const k3sAddonsProblem = pure(
  ({
    k3s_addons_invalid_sources: invalidSources,
    k3s_traefik_values: values,
    k3s_disabled: disabled,
  }: {
    k3s_addons_invalid_sources: readonly string[]
    k3s_traefik_values: unknown
    k3s_disabled: readonly string[]
  }) => {
    if (invalidSources.length > 0)
      return `cluster_manifests: each item must have one of file, url and objects, and can have sha256, namespace and state: ${invalidSources.join('; ')}`
    if (values !== null && disabled.includes('traefik'))
      return 'k3s_traefik_values has no effect, because k3s_disable disables Traefik: remove one of them'
    return 'cluster_charts requires k3s_helm_controller'
  },
)

/** Returns the content of each manifest that is a local file or a download. */
export const k3sManifestTexts = ({
  k3s_addons_sources: sources,
  playbook_dir: dir,
  inventory_dir: inventoryDir = dir,
  k3s_addons_fetched: fetched,
}: {
  k3s_addons_sources: readonly ManifestSource[]
  playbook_dir: string
  inventory_dir?: string
  k3s_addons_fetched?: LoopResult<{ url: string; sha256?: string }>
}) =>
  sources.map(({ file, url }) => {
    if (file !== undefined) return readFile(kubeInventoryPath(file, dir, inventoryDir))
    return (fetched?.results ?? []).find(({ item }) => item.url === url)?.content ?? ''
  })

/** Returns the URLs of downloads with a checksum mismatch. */
export const k3sAlteredManifests = pure(
  ({ k3s_addons_fetched: fetched }: { k3s_addons_fetched?: LoopResult<{ url: string; sha256?: string }> }) =>
    (fetched?.results ?? [])
      .filter(
        ({ item, content }) => item.sha256 !== undefined && sha256(content) !== item.sha256.toLowerCase(),
      )
      .map(({ item }) => item.url),
)

/** Whether the etcd archive matches its checksum in SHA256SUMS. */
export const k3sEtcdctlIsGood = ({
  k3s_etcdctl_archive_stat: { stat },
  k3s_etcdctl_source_dir: folder,
  k3s_etcdctl_name: name,
}: {
  k3s_etcdctl_archive_stat: { stat: { exists: boolean; checksum?: string } }
  k3s_etcdctl_source_dir: string
  k3s_etcdctl_name: string
}) =>
  stat.exists &&
  readFile(`${folder}/SHA256SUMS`)
    .split('\n')
    .map((line) => line.split(/\s+\*?/))
    .some(([sum, file]) => sum === stat.checksum && file === `${name}.tar.gz`)
