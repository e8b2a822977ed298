import type { Setting } from '../state/request.js'
import type { NodeState } from './types.js'

/** `inputs` matches the names of the settings that the addon's phase reads. The phase replaces the `objects`; the first runs the pods. */
export const addons = [
  {
    phase: 'kube-proxy',
    key: 'proxy',
    inputs: /^(proxy\.|kube-proxy\.|imageRepository$|patch kubeproxydaemonset)/,
    objects: ['DaemonSet kube-system/kube-proxy', 'ConfigMap kube-system/kube-proxy'],
  },
  {
    phase: 'coredns',
    key: 'dns',
    inputs: /^(dns\.|imageRepository$|patch corednsdeployment)/,
    objects: ['Deployment kube-system/coredns', 'Service kube-system/kube-dns'],
  },
] as const

export type AddonHashes = Pick<NodeState, 'dns_addon' | 'proxy_addon'>

/**
 * Returns the hashes of the inputs that the addons have in the cluster.
 * @param changed the differences between a server's files and the inventory. They decide if no server has a hash
 */
export function appliedHashes(
  servers: readonly Partial<NodeState>[],
  wanted: NodeState,
  changed: readonly Setting[],
): AddonHashes {
  const isUploaded = servers.every(({ cluster }) => cluster === wanted.cluster)
  const entries = addons.map(({ key, inputs }) => {
    const name = `${key}_addon` as const
    const recorded = servers.flatMap((state) => state[name] ?? [])
    if (recorded.length > 0) return [name, recorded.find((hash) => hash !== wanted[name]) ?? wanted[name]]
    // Without a difference, an interrupted run has replaced the files, and the former settings are unknown.
    const isUnaffected = changed.length > 0 && !changed.some((setting) => inputs.test(setting.name))
    return [name, isUploaded || isUnaffected ? wanted[name] : 'outdated']
  })
  return Object.fromEntries(entries)
}
