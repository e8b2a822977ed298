import { cidrHost, combine } from 'tsplay/kit'
import type { Settings } from '../../cluster/types.js'
import { type Found, kubeletConfig, kubeletFlags, manifestPath, socketOf } from '../found.js'
import { lastOf, type Texts } from '../node-files.js'
import { clusterDocument, components, controlPlaneSettings } from './control-plane.js'
import { omit, without } from './data.js'
import { argumentMapping } from './manifests.js'
import { fixedFlags, obstaclesOf } from './obstacles.js'
import type { ClusterReading, KubeletReading, NodeReading } from './types.js'

/** The kubelet flags that have dedicated variables, or that kubeadm and tsplay set. */
const managedFlags = [
  ...Object.keys(fixedFlags),
  ...['config-dir', 'pod-infra-container-image', 'container-runtime-endpoint', 'cgroup-driver'],
  ...['node-ip', 'hostname-override'],
]

/** Returns the settings of a kubelet that differ from kubeadm's defaults. */
export function kubeletSettings({ flags, config }: KubeletReading, { cluster, defaults }: ClusterReading) {
  const { serviceSubnet, dnsDomain } = cluster.networking
  const derived = { clusterDomain: dnsDomain, clusterDNS: [cidrHost(serviceSubnet.split(',')[0], 10)] }
  const settings = omit(config, ['apiVersion', 'kind', 'cgroupDriver', 'containerRuntimeEndpoint'])
  return {
    socket: socketOf(flags, config),
    driver: lastOf(flags, 'cgroup-driver') ?? String(config.cgroupDriver ?? 'cgroupfs'),
    kubelet: without(settings, combine(defaults.kubelet, derived)),
    kubeletArgs: omit(flags, managedFlags),
  }
}

export const encryptionFlag = 'encryption-provider-config'
export const hasOwnEncryption = (extraArgs: unknown): boolean =>
  argumentMapping(extraArgs)[encryptionFlag] === '/etc/kubernetes/pki/encryption.yaml'

function serverNotes(texts: Texts, cluster: Settings): string[] {
  const others = Object.keys(texts).filter(
    (path) => path.startsWith(manifestPath('').slice(0, -5)) && !components.map(manifestPath).includes(path),
  )
  const sections = ['apiServer', 'controllerManager', 'scheduler'].map(
    (key) => cluster[key] as Settings | undefined,
  )
  const files = sections
    .flatMap((section) => Object.entries(argumentMapping(section?.extraArgs)))
    .flatMap(([name, value]) => (/(file|config)$/.test(name) ? value : []))
    .filter((path) => !/^\/etc\/kubernetes\/pki\/(ca\.crt|encryption\.yaml)$/.test(path))
  const needed = [...new Set([...others, ...files])]
  return needed.length === 0
    ? []
    : [
        `The inventory lacks these files of the servers, so put them on a new server before it joins: ${needed.join(', ')}.`,
      ]
}

/**
 * Returns the effective settings of a node.
 * @param generated the manifests that kubeadm generates from the ConfigMap
 */
export function readNode(texts: Texts, node: Found, reading: ClusterReading, generated: Texts): NodeReading {
  const isValid = node.errors.length === 0
  const kubelet = isValid
    ? { flags: kubeletFlags(texts), config: kubeletConfig(texts) }
    : { flags: {}, config: {} }
  const { cluster, patches, losses } =
    node.server && isValid
      ? controlPlaneSettings(texts, generated, reading, node)
      : { cluster: clusterDocument(reading, node), patches: [], losses: [] }
  const listed = reading.nodes.find(({ name }) => name === node.name)
  const proxy = omit(reading.proxy, ['apiVersion', 'kind'])
  return {
    settings: {
      ...{ server: node.server, name: node.name, advertise: node.advertise, port: node.port ?? 6443 },
      addresses: listed?.addresses.join(',') || (lastOf(kubelet.flags, 'node-ip') ?? ''),
      ...{ release: node.release ?? '', install: texts.package ? 'packages' : 'binaries', bin: node.bin },
      ...{
        network: 'none',
        encrypts: hasOwnEncryption(cluster.apiServer?.extraArgs),
        cluster,
        patches,
        files: {},
      },
      proxy: without(proxy, { ...reading.defaults.proxy, clusterCIDR: cluster.networking.podSubnet }),
      ...kubeletSettings(kubelet, reading),
    },
    kubelet: kubelet.config,
    api_release: node.api_release,
    losses,
    obstacles: obstaclesOf(texts, node, reading),
    notes: node.server ? serverNotes(texts, { ...cluster }) : [],
  }
}
