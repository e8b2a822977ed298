import { pure } from 'tsplay'
import { isOlder } from 'tsplay/roles/lib/cluster/releases.js'
import type { KubeObject } from 'tsplay/roles/lib/kubernetes/manifest.js'
import { objectsOf } from 'tsplay/roles/lib/objects/input/request.js'
import {
  chartSpec,
  configOf,
  firstConfigsFile,
  isChartConfig,
  packagedChart,
} from 'tsplay/roles/lib/objects/kinds.js'
import { k3sTraefikValues } from './charts.js'
import { k3sManifestSources, k3sManifests, k3sManifestTexts, kubeExpandDirectories } from './manifests.js'

type Manifests = Parameters<typeof k3sManifestSources>[0]['cluster_manifests']

/** Returns the HelmChartConfigs in the inventory and in its files. */
export function kubeChartConfigs(
  values: unknown,
  manifests: Manifests | undefined,
  playbookDir: string,
  inventoryDir: string = playbookDir,
): KubeObject[] {
  const ofManifests = k3sManifestSources({ cluster_manifests: manifests ?? null }).flatMap((item) => {
    try {
      const sources = kubeExpandDirectories([item], playbookDir, inventoryDir)
      const texts = k3sManifestTexts({
        k3s_addons_sources: sources,
        playbook_dir: playbookDir,
        inventory_dir: inventoryDir,
      })
      return k3sManifests({
        k3s_addons_sources: sources,
        k3s_addons_texts: texts.map((text) => (text.includes('HelmChartConfig') ? text : '')),
      })
    } catch {
      // kube_addons reports it.
      return []
    }
  })
  return [
    ...k3sTraefikValues({ k3s_traefik_values: values ?? null }).flatMap(({ objects }) => objects),
    ...ofManifests.filter(({ state }) => state === 'present').flatMap(objectsOf),
  ].filter((object) => isChartConfig(object) && object.metadata.namespace === 'kube-system')
}

const configFor = (name: string, configs: readonly KubeObject[]): KubeObject | undefined =>
  configs.find(({ metadata }) => metadata.name === name)

export const kubeTraefikValuesText = pure((...lists: (readonly KubeObject[])[]): string | null => {
  const { valuesContent } = chartSpec(configFor('traefik', lists.flat()))
  return typeof valuesContent === 'string' ? valuesContent : null
})

/**
 * The first version of each minor whose charts have the policy `retry`. A wrong guess costs one more run of Helm, because
 * kube_addons then corrects the policy.
 */
const retrySince = ['v1.33.13+k3s2', 'v1.34.10+k3s1', 'v1.35.7+k3s1', 'v1.36.3+k3s1']

const hasRetry = (release: string | null): boolean =>
  release !== null &&
  !isOlder(
    release,
    retrySince.find((first) => first.split('.')[1] === release.split('.')[1]) ?? retrySince.at(-1)!,
  )

/** The name of the file in `server/manifests`. */
export const kubeFirstConfigsFile = pure((): string => firstConfigsFile)

/**
 * Returns the HelmChartConfigs of a new cluster exactly as kube_addons would write them, so that Helm runs once.
 * @param release null if only the files of airgap_dir tell it
 * @param ofFiles those of extra_manifests, which k3s applies itself
 */
export const kubeFirstConfigs = pure(
  (
    charts: readonly string[],
    release: string | null,
    requested: readonly KubeObject[],
    ofFiles: readonly KubeObject[],
  ): KubeObject[] =>
    charts.flatMap((name) => {
      const found = configFor(name, requested)
      // The Job would wait for its Secrets.
      const own = chartSpec(found).valuesSecrets ? undefined : found
      if (configFor(name, ofFiles) || (!own && hasRetry(release))) return []
      const spec = { failurePolicy: hasRetry(release) ? 'retry' : 'abort', ...chartSpec(own) }
      return { ...(own ?? configOf(packagedChart(name))), spec }
    }),
)
