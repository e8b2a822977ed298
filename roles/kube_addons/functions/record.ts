import { pure } from 'tsplay'
import type { Chart } from 'tsplay/roles/kube_cluster/lib/types.js'
import { recordData } from '../lib/lines.js'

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
export const kubeFoundFiles = pure(
  (results: readonly { item: { name: string }; lines: readonly string[] }[] = []) =>
    results.map(({ item, lines }) => ({ name: item.name, lines })),
)
