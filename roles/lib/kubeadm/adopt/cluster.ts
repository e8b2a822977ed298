import { fromYaml } from 'tsplay/kit'
import type { Settings } from '../../cluster/types.js'
import { flagsOf, type Texts } from '../node-files.js'
import type { ClusterNode, ClusterReading, KubeletReading } from './types.js'

/** The fields that this file reads from Kubernetes objects. */
interface Item {
  readonly kind: string
  readonly metadata: {
    readonly name: string
    readonly labels?: Settings
    readonly annotations?: Readonly<Record<string, string>>
    readonly managedFields?: readonly {
      manager: string
      fieldsV1?: { 'f:spec'?: { 'f:template'?: Settings } }
    }[]
  }
  readonly data?: Readonly<Record<string, string>>
  readonly spec: { readonly nodeName?: string; readonly taints?: readonly { key: string; effect: string }[] }
  readonly status: {
    readonly addresses?: readonly { type: string; address: string }[]
    readonly nodeInfo: { readonly kubeletVersion: string }
  }
}

const itemsOf = (json: string | undefined): readonly Item[] => {
  const parsed = JSON.parse(json || '{"items":[]}')
  return parsed.items ?? [parsed]
}

const serverRole = 'node-role.kubernetes.io/control-plane'

function kubeletOf(texts: Texts, name: string): KubeletReading | null {
  const [config, command] = [texts[`configz/${name}`], texts[`cmdline/${name}`]]
  return config && command
    ? { flags: flagsOf(command.split('\0')), config: JSON.parse(config).kubeletconfig }
    : null
}

function nodeOf(
  { metadata: { name, labels = {} }, spec, status }: Item,
  pods: readonly Item[],
  texts: Texts,
): ClusterNode {
  const api = pods.find((pod) => pod.spec.nodeName === name)
  const endpoint =
    api?.metadata.annotations?.['kubeadm.kubernetes.io/kube-apiserver.advertise-address.endpoint']
  const internal = (status.addresses ?? [])
    .filter(({ type }) => type === 'InternalIP')
    .map(({ address }) => address)
  return {
    name,
    server: serverRole in labels || api !== undefined,
    // A cloud provider may list more addresses, but the kubelet accepts only one per IP family.
    addresses: internal.filter(
      (each, at) => internal.findIndex((other) => other.includes(':') === each.includes(':')) === at,
    ),
    release: status.nodeInfo.kubeletVersion,
    schedulable: !spec.taints?.some(({ key, effect }) => key === serverRole && effect === 'NoSchedule'),
    advertise: endpoint?.replace(/^\[|\]?:\d+$/g, '') ?? null,
    kubelet: kubeletOf(texts, name),
  }
}

/** Returns `edited` if a manager other than kubeadm has changed the pod spec. Scaling and restarting do not change it. */
function addonState(item: Item | undefined): ClusterReading['addons']['dns'] {
  if (item === undefined) return 'absent'
  const isEdited = item.metadata.managedFields?.some(
    ({ manager, fieldsV1 }) => manager !== 'kubeadm' && fieldsV1?.['f:spec']?.['f:template']?.['f:spec'],
  )
  return isEdited ? 'edited' : 'unchanged'
}

/** Parses the cluster settings from the output of kubectl and kubeadm. Returns null if kubeadm-config is missing. */
export function readCluster(texts: Texts): ClusterReading | null {
  const objects = itemsOf(texts.objects)
  const find = (kind: string, name: string) =>
    objects.find((item) => item.kind === kind && item.metadata.name === name)
  const configOf = (name: string, key: string) =>
    (fromYaml(find('ConfigMap', name)?.data?.[key] ?? '') ?? {}) as Settings
  const printed = (texts.defaults ?? '').split(/^---$/m).map((text) => (fromYaml(text) ?? {}) as Settings)
  const defaultsOf = (kind: string) => printed.find((document) => document.kind === kind) ?? {}
  const cluster = configOf('kubeadm-config', 'ClusterConfiguration')
  if (cluster.networking === undefined) return null
  const pods = itemsOf(texts.pods)
  return {
    cluster: cluster as ClusterReading['cluster'],
    kubelet: configOf('kubelet-config', 'kubelet'),
    proxy: configOf('kube-proxy', 'config.conf'),
    defaults: { kubelet: defaultsOf('KubeletConfiguration'), proxy: defaultsOf('KubeProxyConfiguration') },
    addons: {
      dns: addonState(find('Deployment', 'coredns')),
      proxy: addonState(find('DaemonSet', 'kube-proxy')),
    },
    nodes: itemsOf(texts.nodes).map((node) => nodeOf(node, pods, texts)),
  }
}
