import { X509Certificate } from 'node:crypto'
import { cidrHost, combine, readAddress, writeAddress } from 'tsplay/kit'
import { serverUrl } from '../../cluster/address.js'
import type { Settings } from '../../cluster/types.js'
import { yamlOf } from '../documents.js'
import { type Found, staticPod } from '../found.js'
import type { Texts } from '../node-files.js'
import type { ClusterDocument } from '../types.js'
import { manifestSettings } from './manifests.js'
import { maskSecrets } from './secrets.js'
import type { ClusterReading } from './types.js'

/** Returns the ClusterConfiguration from the ConfigMap. A missing `controlPlaneEndpoint` defaults to the node's endpoint. */
export function clusterDocument(
  { cluster, addons }: ClusterReading,
  node: Found,
): ClusterDocument & Settings {
  const local = node.advertise === null ? node.endpoint : serverUrl(node.advertise, node.port!).slice(8)
  const endpoint = cluster.controlPlaneEndpoint || local
  const hasPort = /^(\[.*\]|[^:]*):\d+$/.test(endpoint)
  const port = node.port ?? node.endpoint.split(':').at(-1)!
  const disabled = Object.entries(addons).filter(([, state]) => state !== 'unchanged')
  return combine(
    cluster,
    { controlPlaneEndpoint: hasPort ? endpoint : serverUrl(endpoint, port).slice(8) },
    { networking: { podSubnet: cluster.networking.podSubnet ?? '' } },
    Object.fromEntries(disabled.map(([name]) => [name, { disabled: true }])),
    node.etcd_dir === null ? {} : { etcd: { local: { dataDir: node.etcd_dir } } },
  ) as ClusterDocument & Settings
}

/** Returns the configuration from which kubeadm generates the unedited manifests of a server. */
export const generatorConfig = (reading: ClusterReading, node: Found): string =>
  yamlOf(
    {
      apiVersion: reading.cluster.apiVersion,
      kind: 'InitConfiguration',
      localAPIEndpoint: { advertiseAddress: node.advertise, bindPort: node.port },
      nodeRegistration: { name: node.name, criSocket: node.socket },
    },
    { ...clusterDocument(reading, node), kubernetesVersion: node.api_release },
  )

function canonical(name: string): string {
  const address = readAddress(name)
  return address ? writeAddress(address) : name
}

/** Returns the SANs of the API server's certificate that kubeadm would omit from a new certificate. */
function addedNames(pem: string | undefined, cluster: ClusterDocument, node: Found): string[] {
  const { serviceSubnet, dnsDomain } = cluster.networking
  const defaultNames = [
    ...['kubernetes', 'kubernetes.default', 'kubernetes.default.svc', `kubernetes.default.svc.${dnsDomain}`],
    ...[node.name, node.advertise!, cidrHost(serviceSubnet.split(',')[0], 1)],
    cluster.controlPlaneEndpoint.replace(/^\[|\]?:\d+$/g, ''),
    ...(cluster.apiServer?.certSANs ?? []),
  ].map(canonical)
  const names = pem ? (new X509Certificate(pem).subjectAltName?.split(', ') ?? []) : []
  return names
    .map((name) => canonical(name.replace(/^[^:]+:/, '')))
    .filter((name) => !defaultNames.includes(name))
}

const sections = {
  'kube-apiserver': 'apiServer',
  'kube-controller-manager': 'controllerManager',
  'kube-scheduler': 'scheduler',
  etcd: 'etcd',
} as const

export const components = Object.keys(sections)

/** Returns the ClusterConfiguration and the patches that reproduce the manifests of a server. */
export function controlPlaneSettings(texts: Texts, generated: Texts, reading: ClusterReading, node: Found) {
  const stored = clusterDocument(reading, node)
  const certSANs = [
    ...(stored.apiServer?.certSANs ?? []),
    ...addedNames(texts['/etc/kubernetes/pki/apiserver.crt'], stored, node),
  ]
  const cluster: Record<string, unknown> = { ...stored, apiServer: { ...stored.apiServer, certSANs } }
  const results = Object.entries(sections).flatMap(([target, key]) => {
    const [actual, defaults] = maskSecrets([texts, generated].map((each) => staticPod(each, target) ?? null))
    if (!actual || !defaults) return []
    const section = ((key === 'etcd' ? stored.etcd?.local : cluster[key]) ?? {}) as Settings
    const result = manifestSettings({ target, actual, generated: defaults, section, node })
    cluster[key] = key === 'etcd' ? { local: result.section } : result.section
    return result
  })
  return {
    cluster: cluster as unknown as ClusterDocument,
    patches: results.flatMap(({ patches }) => patches),
    losses: results.flatMap(({ losses }) => losses),
  }
}
