import type { KubeObject } from '../../kubernetes/manifest.js'
import { isChart, labelsOf } from '../kinds.js'
import type { Cluster } from '../state/cluster.js'

const toolMarks: readonly (readonly [tool: string, key: RegExp])[] = [
  ['Argo CD', /^argocd\.argoproj\.io\/(tracking-id|instance)$/],
  ['Flux', /^(kustomize|helm)\.toolkit\.fluxcd\.io\/name$/],
  ['Flux', /^(resourceset\.)?fluxcd\.controlplane\.io\/name$/],
  ['kapp', /^kapp\.k14s\.io\/app$/],
  ['an ApplySet', /^applyset\.kubernetes\.io\/part-of$/],
  ['kpt', /^config\.k8s\.io\/owning-inventory$/],
]

/** Names the other tool whose marks an object has. */
export function toolOf(object: KubeObject): string | undefined {
  const keys = Object.keys({ ...labelsOf(object), ...object.metadata.annotations })
  return toolMarks.find(([, mark]) => keys.some((key) => mark.test(key)))?.[0]
}

/** Names the tool that has taken over the release of a chart. Only its objects have the marks, so the survey must include them. */
export const toolOfRelease = (chart: KubeObject, cluster: Cluster): string | undefined =>
  (isChart(chart) ? cluster.renderedBy(chart) : [])
    .flatMap((object) => cluster.get(object) ?? [])
    .map(toolOf)
    .find(Boolean)
