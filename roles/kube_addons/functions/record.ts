import { pure } from 'tsplay'
import type { Chart } from 'tsplay/roles/kube_cluster/lib/types.js'
import { labelOf, lineOf, recordData } from '../lib/lines.js'
import type { ClusterObject } from '../lib/object.js'

/** Returns the ConfigMap that records these lines. */
export const kubeAddonsRecord = pure((lines: readonly string[]) => ({
  apiVersion: 'v1',
  kind: 'ConfigMap',
  metadata: { name: 'tsplay-addons', namespace: 'kube-system' },
  data: recordData(lines),
}))

export const kubeReleaseLines = pure((charts: readonly Chart[]) =>
  charts.map(({ name, namespace = 'default' }) => `release ${namespace}/${name}`),
)

/** k3s overwrites these files at each start, so their objects are its own. */
const packaged = /^(ccm|coredns|local-storage|rolebindings|runtimes|traefik)\.yaml$/

export const kubeFileLines = pure((paths: readonly string[] = []) =>
  [...new Set(paths.map((path) => path.split('/').at(-1)!))]
    .filter((name) => !packaged.test(name))
    .map((name) => `file ${name}`),
)

/** Returns each pair of a server and a file, for a loop. */
export const kubeServerFiles = pure((hosts: readonly string[], names: readonly string[]) =>
  hosts.flatMap((host) => names.map((name) => ({ host, name }))),
)

/** Returns the files that such a loop has found. */
export const kubeFoundFiles = pure((results: readonly { item: { name: string }; stdout: string }[] = []) =>
  results.map(({ item, stdout }) => ({ name: item.name, text: stdout })),
)

/** Returns the names of the objects that tasks of k8s_manifest have changed. */
export const kubeChangedObjects = pure(
  (...results: readonly { changed_objects?: readonly ClusterObject[] }[]) =>
    results
      .flatMap((result) => result.changed_objects ?? [])
      .map((object) => labelOf(lineOf(object, 'default'))),
)

/** Returns the names of the releases that a loop over their charts has changed. */
export const kubeChangedCharts = pure((lines: readonly string[], results: readonly { changed: boolean }[]) =>
  lines.filter((_, at) => results[at]!.changed).map(labelOf),
)
