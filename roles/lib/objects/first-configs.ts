import type { KubeObject } from '../kubernetes/manifest.js'
import { addonOf, chartSpec, configOf, firstConfigsFile } from './kinds.js'
import { withChartSecrets } from './secrets/recognized.js'

function document(object: KubeObject): string {
  const annotations = {
    ...object.metadata.annotations,
    // kube_addons knows its objects by this mark, which k3s sets too.
    'objectset.rio.cattle.io/owner-name': addonOf(firstConfigsFile).metadata.name,
    'kubectl.kubernetes.io/last-applied-configuration': JSON.stringify(object),
  }
  return `---\n${JSON.stringify({ ...object, metadata: { ...object.metadata, annotations } })}\n`
}

/**
 * Returns the manifest with the first HelmChartConfigs and their Secrets. It leaves out values that would expose a secret.
 * @param variables the values of the secret variables
 */
export const firstConfigsText = (
  configs: readonly KubeObject[],
  variables: readonly string[],
  release: string | null,
): string =>
  configs
    .flatMap((config) => {
      const given = { label: '', namespace: 'kube-system', state: 'present' as const, objects: [config] }
      const { objects, chart_secrets = [], exposed = [] } = withChartSecrets(given, variables, release)
      return exposed.length > 0
        ? { ...configOf(config), spec: { failurePolicy: chartSpec(config).failurePolicy } }
        : [...chart_secrets, ...objects]
    })
    .map(document)
    .join('')
