import { fromYaml } from 'tsplay/kit'
import type { Settings } from '../../cluster/types.js'
import { addressesOf } from '../../kubernetes/api/fields.js'
import type { Node, Pod } from '../../kubernetes/api/kinds.js'
import { flagsOf } from '../node-files.js'
import type { ClusterNode, ClusterReading } from './types.js'

/** A ConfigMap or an addon of kubeadm. */
export interface SystemObject {
  readonly kind: string
  readonly metadata: {
    readonly name: string
    readonly managedFields?: readonly {
      manager: string
      fieldsV1?: { 'f:spec'?: { 'f:template'?: Settings } }
    }[]
  }
  readonly data?: Readonly<Record<string, string>>
}

export interface ClusterAnswers {
  readonly objects: readonly SystemObject[]
  readonly nodes: readonly Node[]
  /** The pods of the API servers. */
  readonly pods: readonly Pod[]
  /** The output of `kubeadm config print init-defaults`. */
  readonly defaults: string
  /** The configuration and the command line of each kubelet that has answered. */
  readonly kubelets: Readonly<Record<string, { readonly config: string; readonly command: string }>>
}

const serverRole = 'node-role.kubernetes.io/control-plane'

function nodeOf(node: Node, { pods, kubelets }: ClusterAnswers): ClusterNode {
  const { name, labels = {} } = node.metadata
  const kubelet = kubelets[name]
  const api = pods.find((pod) => pod.spec?.nodeName === name)
  const endpoint =
    api?.metadata.annotations?.['kubeadm.kubernetes.io/kube-apiserver.advertise-address.endpoint']
  const internal = addressesOf(node, 'InternalIP')
  return {
    name,
    server: serverRole in labels || api !== undefined,
    // A cloud provider may list more addresses, but the kubelet accepts only one per IP family.
    addresses: internal.filter(
      (each, at) => internal.findIndex((other) => other.includes(':') === each.includes(':')) === at,
    ),
    release: node.status?.nodeInfo?.kubeletVersion ?? '',
    schedulable: !node.spec?.taints?.some(({ key, effect }) => key === serverRole && effect === 'NoSchedule'),
    advertise: endpoint?.replace(/^\[|\]?:\d+$/g, '') ?? null,
    kubelet: kubelet
      ? { flags: flagsOf(kubelet.command.split('\0')), config: JSON.parse(kubelet.config).kubeletconfig }
      : null,
  }
}

/** Returns `edited` if a manager other than kubeadm has changed the pod spec. Scaling and restarting do not change it. */
function addonState(item: SystemObject | undefined): ClusterReading['addons']['dns'] {
  if (item === undefined) return 'absent'
  const isEdited = item.metadata.managedFields?.some(
    ({ manager, fieldsV1 }) => manager !== 'kubeadm' && fieldsV1?.['f:spec']?.['f:template']?.['f:spec'],
  )
  return isEdited ? 'edited' : 'unchanged'
}

/** Returns the settings of a cluster. Returns null if kubeadm-config is missing. */
export function readCluster(answers: ClusterAnswers): ClusterReading | null {
  const find = (kind: string, name: string) =>
    answers.objects.find((item) => item.kind === kind && item.metadata.name === name)
  const configOf = (name: string, key: string) =>
    (fromYaml(find('ConfigMap', name)?.data?.[key] ?? '') ?? {}) as Settings
  const printed = answers.defaults.split(/^---$/m).map((text) => (fromYaml(text) ?? {}) as Settings)
  const defaultsOf = (kind: string) => printed.find((document) => document.kind === kind) ?? {}
  const cluster = configOf('kubeadm-config', 'ClusterConfiguration')
  if (cluster.networking === undefined) return null
  return {
    cluster: cluster as ClusterReading['cluster'],
    kubelet: configOf('kubelet-config', 'kubelet'),
    proxy: configOf('kube-proxy', 'config.conf'),
    defaults: { kubelet: defaultsOf('KubeletConfiguration'), proxy: defaultsOf('KubeProxyConfiguration') },
    addons: {
      dns: addonState(find('Deployment', 'coredns')),
      proxy: addonState(find('DaemonSet', 'kube-proxy')),
    },
    nodes: answers.nodes.map((node) => nodeOf(node, answers)),
  }
}
