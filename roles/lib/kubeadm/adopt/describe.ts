import { isOlder } from '../../cluster/releases.js'
import type { Settings } from '../../cluster/types.js'
import { isSame, omit, without } from './data.js'
import { kubeletSettings } from './node.js'
import { hostVariables } from './refusal.js'
import { dropSecrets } from './secrets.js'
import type { ClusterNode, ClusterReading, KubeletReading, NodeReading } from './types.js'
import { fixedVariables, kubeletVariables, serverVariables } from './variables.js'

/** The settings of a cluster, read on one of its servers. */
export interface DescribeRequest {
  readonly cluster: ClusterReading
  readonly server: NodeReading
  /** The immutable settings from the server's recorded state; null if tsplay has not configured the server. */
  readonly recorded: Settings | null
  readonly nftables: boolean
  /** Whether tsplay has set `resolvConf` on the server. */
  readonly hasOwnResolver?: boolean
}

const defaults = {
  ...{ api_port: 6443, kubeadm_listen_port: 6443, kubeadm_encrypt_secrets: false },
  ...{ kubeadm_dns_domain: 'cluster.local', kubeadm_image_repository: 'registry.k8s.io' },
  ...{ kubeadm_install: 'binaries', kubeadm_bin_dir: '/usr/local/bin' },
  ...{ container_runtime: 'containerd', cgroup_driver: 'systemd' },
}

/**
 * Estimates the configured settings of a running kubelet, whose report also includes all defaults.
 * If a value equals that of the server's kubelet, it is taken from the server's files, or dropped if they do not set it.
 */
function kubeletOf(node: KubeletReading, server: KubeletReading, files: Settings): KubeletReading {
  const entries = Object.entries({ ...files, ...node.config }).flatMap(([key, value]) => {
    const nodeValue = isSame(node.config[key], server.config[key])
      ? files[key]
      : key in node.config
        ? value
        : undefined
    return nodeValue === undefined ? [] : [[key, nodeValue]]
  })
  return { flags: node.flags, config: Object.fromEntries(entries) }
}

/** Returns the kubelet settings from the ConfigMap, which apply to every new node. */
const sharedKubelet = (cluster: ClusterReading) =>
  kubeletSettings({ flags: {}, config: cluster.kubelet }, cluster)

function nodeVariables(node: ClusterNode, { cluster, server }: DescribeRequest): Settings {
  const serverSettings = server.settings
  const reference = cluster.nodes.find(({ name }) => name === serverSettings.name)?.kubelet
  const reported = node.kubelet && reference ? kubeletOf(node.kubelet, reference, server.kubelet) : null
  const kubelet =
    node.name === serverSettings.name
      ? serverSettings
      : kubeletSettings(reported ?? { flags: {}, config: cluster.kubelet }, cluster)
  const { container_runtime, cgroup_driver } = fixedVariables({ ...serverSettings, ...kubelet })
  const shared = sharedPatches(server)
  const hasOwnPatches = node.name === serverSettings.name && shared.length < serverSettings.patches.length
  const variables = {
    kubeadm_hostname: node.name,
    cluster_node_ip: node.addresses.join(','),
    ...(node.server
      ? { kubeadm_schedulable: node.schedulable, kubeadm_advertise_address: node.advertise }
      : {}),
    ...(node.server
      ? { kubeadm_patches: hasOwnPatches ? serverVariables(serverSettings).kubeadm_patches : shared }
      : {}),
    ...{ container_runtime, cgroup_driver },
    ...kubeletVariables(kubelet),
    ...(isSame(kubelet.kubelet, sharedKubelet(cluster).kubelet) ? { kubeadm_kubelet_config: undefined } : {}),
  }
  return without(variables, { ...defaults, kubeadm_advertise_address: node.addresses[0] })
}

/** Returns the patches that all servers can share: those that do not contain this server's address or name. */
const sharedPatches = ({ settings }: NodeReading) =>
  serverVariables(settings).kubeadm_patches.filter(
    ({ type, patch }) =>
      type !== 'json' && !JSON.stringify(patch).includes(settings.advertise ?? settings.name),
  )

function notesOf({ cluster, server, recorded, nftables }: DescribeRequest, release: string): string[] {
  const { name } = server.settings
  const names = (test: (node: ClusterNode) => boolean) =>
    cluster.nodes
      .filter(test)
      .map((node) => node.name)
      .join(', ')
  const older = names(
    (node) => node.release !== release || (node.name === name && server.api_release !== release),
  )
  const unresponsive = names((node) => node.name !== name && node.kubelet === null)
  const others = names((node) => node.name !== name && node.server)
  const addons = { dns: 'CoreDNS', proxy: 'kube-proxy' } as const
  const tag = (server.settings.cluster.etcd?.local as Settings | undefined)?.imageTag
  return [
    recorded &&
      `tsplay has configured ${name}: the inventory of that run has settings that cannot be read, such as api_vip and addons.`,
    ...server.obstacles.map((text) => `tsplay cannot adopt ${name}: ${text}.`),
    ...server.losses.map((text) => `On ${name}, ${text}; tsplay apply needs --discard-settings for that.`),
    ...server.notes,
    !recorded &&
      'The pod network and the settings of the container runtime are not in the inventory: they stay as they are, and new nodes get the defaults of the runtime.',
    ...Object.entries(addons).map(
      ([key, title]) =>
        cluster.addons[key as keyof typeof addons] === 'edited' &&
        `The pods of ${title} were edited, so ${key}.disabled keeps kubeadm from replacing or upgrading them.`,
    ),
    tag !== undefined && `etcd.local.imageTag keeps etcd at ${tag}, also in upgrades.`,
    older && `Parts of ${older} are older than ${release}: adopt the cluster with tsplay upgrade.`,
    unresponsive &&
      `The kubelets of ${unresponsive} did not report their settings: tsplay apply prints the lines that they need.`,
    others &&
      `Only the manifests of ${name} were read: tsplay apply gives their edits to ${others} too, and prints the lines for other edits.`,
    nftables &&
      'manage_firewall is false, because the rules of tsplay for nftables would close the ports of the nodes to other hosts.',
  ].filter((note) => typeof note === 'string' && note !== '') as string[]
}

/** tsplay chooses `resolvConf` for each host. In the inventory, it would also apply to hosts with systemd-resolved. */
const withoutResolver = ({ kubelet, settings, ...rest }: NodeReading): NodeReading => ({
  ...rest,
  kubelet: omit(kubelet, ['resolvConf']),
  settings: { ...settings, kubelet: omit(settings.kubelet, ['resolvConf']) },
})

/** Builds the value of `kube_description`. */
export function describeCluster(given: DescribeRequest) {
  const request = given.hasOwnResolver ? { ...given, server: withoutResolver(given.server) } : given
  const { cluster, server, recorded } = request
  const { settings } = server
  const releases = [server.api_release ?? settings.release, ...cluster.nodes.map((node) => node.release)]
  const release = releases.reduce((newest, each) => (isOlder(newest, each) ? each : newest))
  const variables = {
    distribution: 'kubeadm',
    kubeadm_version: release,
    ...omit(fixedVariables(settings), [...hostVariables, 'container_runtime', 'cgroup_driver']),
    ...omit(serverVariables(settings), ['kubeadm_patches']),
    kubeadm_kubelet_config: sharedKubelet(cluster).kubelet,
    kubeadm_pod_network: recorded?.kubeadm_pod_network ?? 'none',
    manage_firewall: request.nftables && !recorded ? false : undefined,
  }
  const nodes = cluster.nodes.map((node) => ({
    ...{ name: node.name, address: node.addresses[0] ?? node.name, server: node.server },
    variables: nodeVariables(node, request),
  }))
  // Always write the pod subnet, because an empty value differs from the default.
  const shared = {
    ...without(variables, defaults),
    kubeadm_pod_subnet: settings.cluster.networking.podSubnet,
  }
  const { data: description, names } = dropSecrets({ variables: shared, nodes })
  const secrets = names.map(
    (name) => `The value of ${name} is secret and was left out: tsplay apply prints its place.`,
  )
  return { ...description, notes: [...notesOf(request, release), ...secrets] }
}
