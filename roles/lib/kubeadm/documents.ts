import { combine, toYaml } from 'tsplay/kit'
import type { Settings } from '../cluster/types.js'
import { unitWord } from '../ownership/unit-word.js'
import { defaultEtcdDir } from './node-files.js'
import type { Argument, ClusterDocument, NodeSettings } from './types.js'

export const apiVersion = 'kubeadm.k8s.io/v1beta4'
const patches = { directory: '/etc/kubernetes/tsplay/patches' }

/** Returns the address that a server advertises. If it were unset, etcd would advertise the address of the default route. */
export const addressOf = ({ advertise, addresses }: Pick<NodeSettings, 'advertise' | 'addresses'>): string =>
  advertise ?? addresses.split(',')[0]!.trim()

export { defaultEtcdDir }

export const etcdDirOf = ({ etcd }: Pick<ClusterDocument, 'etcd'>): string =>
  etcd?.local?.dataDir ?? defaultEtcdDir

/** Converts flags to v1beta4's list of names and string values. Also accepts a mapping, in which a list repeats the flag. */
export function argumentList(given: unknown): Argument[] {
  const pairs = Array.isArray(given)
    ? given.map(({ name, value }) => [name, value] as const)
    : Object.entries(given ?? {})
  return pairs.flatMap(([name, value]) => [value].flat().map((each) => ({ name, value: String(each) })))
}

function taintOf(text: string): Settings {
  const [, key, value, effect] = /^([^=:]+)(?:=(.*))?:(\w+)$/.exec(text) ?? [text, text]
  return { key, ...(value ? { value } : {}), effect }
}

const registration = (node: NodeSettings): Settings => ({
  nodeRegistration: {
    name: node.name,
    criSocket: node.socket,
    taints: node.taints.map(taintOf),
    kubeletExtraArgs: argumentList(node.labels.length > 0 ? { 'node-labels': node.labels.join(',') } : {}),
  },
  patches,
})

/** Returns the preflight errors to ignore. Always includes the etcd directory check, which would fail on lost+found. */
export const ignoredChecks = ({ ignoredChecks: configured, cluster, externalCa }: NodeSettings): string =>
  configured.includes('all')
    ? 'all'
    : [
        `DirAvailable-${etcdDirOf(cluster).replaceAll('/', '-')}`,
        ...(externalCa ? ['FileAvailable--etc-kubernetes-kubelet.conf'] : []),
        ...configured,
      ].join(',')

/** kubeadm's other time limits are never set below its defaults, which correspond to a `timeout` of 300 s. */
const longerTimeouts = (timeout: number): Settings =>
  timeout > 300
    ? {
        kubernetesAPICall: `${Math.ceil(timeout / 5)}s`,
        tlsBootstrap: `${timeout}s`,
        discovery: `${timeout}s`,
      }
    : {}

const timeouts = ({ timeout }: NodeSettings): Settings => ({
  ...Object.fromEntries(
    ['controlPlaneComponentHealthCheck', 'kubeletHealthCheck', 'etcdAPICall', 'upgradeManifests'].map(
      (name) => [name, `${timeout}s`],
    ),
  ),
  ...longerTimeouts(timeout),
})

const localEndpoint = (node: NodeSettings): Settings => ({
  localAPIEndpoint: { advertiseAddress: addressOf(node), bindPort: node.port },
})

/** Builds the kubelet's configuration drop-in. kubeadm never rewrites it, so each node can have its own settings. */
export const kubeletDocument = ({ kubelet, driver, externalCa }: NodeSettings): Settings => ({
  apiVersion: 'kubelet.config.k8s.io/v1beta1',
  kind: 'KubeletConfiguration',
  ...kubelet,
  cgroupDriver: driver,
  // Nothing in the cluster could sign its request.
  ...(externalCa && { rotateCertificates: false }),
})

/** Builds the documents for `kubeadm init` and its phases. */
export const initDocuments = (node: NodeSettings): unknown[] => [
  {
    apiVersion,
    kind: 'InitConfiguration',
    bootstrapTokens: [{ ttl: '1m' }],
    ...localEndpoint(node),
    ...registration(node),
    timeouts: timeouts(node),
  },
  combine(node.cluster, { kubernetesVersion: node.release }),
  { apiVersion: 'kubeproxy.config.k8s.io/v1alpha1', kind: 'KubeProxyConfiguration', ...node.proxy },
]

export const joinDocument = (node: NodeSettings): Settings => ({
  apiVersion,
  kind: 'JoinConfiguration',
  discovery: { file: { kubeConfigPath: '/run/tsplay-kubeadm/bootstrap.conf' } },
  ...(node.server ? { controlPlane: localEndpoint(node) } : {}),
  ...registration(node),
  timeouts: timeouts(node),
})

export function upgradeDocument(node: NodeSettings): Settings {
  const common = { patches, ignorePreflightErrors: node.ignoredChecks }
  return { apiVersion, kind: 'UpgradeConfiguration', apply: common, node: common, timeouts: timeouts(node) }
}

export const yamlOf = (...documents: readonly unknown[]): string =>
  documents.map((document) => `${toYaml(document)}\n`).join('---\n')

/** Returns the kubelet's unit and configuration drop-ins, in the order in which the `kubelet_files` fact hashes them. */
export function kubeletFiles(node: NodeSettings): { dest: string; content: string }[] {
  const flags = argumentList({
    'node-ip': node.addresses,
    'hostname-override': node.name,
    ...node.kubeletArgs,
  })
  const words = [
    `${node.bin}/kubelet`,
    '--bootstrap-kubeconfig=/etc/kubernetes/bootstrap-kubelet.conf',
    '--kubeconfig=/etc/kubernetes/kubelet.conf',
    '--config=/var/lib/kubelet/config.yaml',
    '--config-dir=/etc/kubernetes/tsplay/kubelet',
    '$KUBELET_KUBEADM_ARGS',
    ...flags.map(({ name, value }) => unitWord(`--${name}=${value}`)),
  ]
  const service = [
    '[Service]',
    'EnvironmentFile=-/var/lib/kubelet/kubeadm-flags.env',
    'ExecStart=',
    `ExecStart=${words.join(' \\\n  ')}\n`,
  ]
  return [
    { dest: '/etc/systemd/system/kubelet.service.d/20-tsplay.conf', content: service.join('\n') },
    { dest: '/etc/kubernetes/tsplay/kubelet/50-tsplay.conf', content: yamlOf(kubeletDocument(node)) },
  ]
}
