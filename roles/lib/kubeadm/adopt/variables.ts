import type { Settings } from '../../cluster/types.js'
import { addressOf, defaultEtcdDir, etcdDirOf } from '../documents.js'
import { runtimeOf } from '../runtimes.js'
import { omit, without } from './data.js'
import { argumentMapping } from './manifests.js'
import { encryptionFlag } from './node.js'
import type { EffectiveSettings } from './types.js'

/** Returns the variables that adoption can never change, even with `discard_settings`. */
export function fixedVariables(node: EffectiveSettings): Settings {
  const { controlPlaneEndpoint, networking, etcd } = node.cluster
  const [, host, port] = /^\[?(.*?)\]?:(\d+)$/.exec(controlPlaneEndpoint) ?? []
  const serverOnly = {
    kubeadm_advertise_address: addressOf(node),
    kubeadm_listen_port: node.port,
    kubeadm_encrypt_secrets: node.encrypts,
    kubeadm_cluster_config: {
      etcd: etcd?.external ? { external: etcd.external } : { local: { dataDir: etcdDirOf(node.cluster) } },
    },
  }
  return {
    api_endpoint: host,
    api_port: Number(port),
    kubeadm_pod_network: node.network,
    kubeadm_pod_subnet: networking.podSubnet,
    kubeadm_service_subnet: networking.serviceSubnet,
    kubeadm_dns_domain: networking.dnsDomain,
    kubeadm_install: node.install,
    kubeadm_bin_dir: node.install === 'packages' ? undefined : node.bin,
    container_runtime: runtimeOf(node.socket),
    cgroup_driver: node.driver,
    kubeadm_hostname: node.name,
    cluster_node_ip: node.addresses || undefined,
    ...(node.server ? serverOnly : {}),
  }
}

const clusterDefaults = {
  clusterName: 'kubernetes',
  caCertificateValidityPeriod: '87600h0m0s',
  certificateValidityPeriod: '8760h0m0s',
  encryptionAlgorithm: 'RSA-2048',
  dns: { disabled: false },
  proxy: { disabled: false },
  etcd: { local: { dataDir: defaultEtcdDir } },
}

function component(section: unknown, ignored: readonly string[] = []): Settings {
  const { extraArgs, extraVolumes = [], ...rest } = (section ?? {}) as Settings
  return {
    ...rest,
    extraArgs: omit(argumentMapping(extraArgs), ignored),
    extraVolumes: (extraVolumes as Settings[]).map((volume) => without(volume, { readOnly: false })),
  }
}

/** Returns the normalized `kubeadm_cluster_config`, without kubeadm's defaults. */
function clusterConfig({ cluster, encrypts }: EffectiveSettings): Settings {
  const reserved = ['apiVersion', 'kind', 'kubernetesVersion', 'controlPlaneEndpoint', 'networking']
  const customConfig = omit({ ...cluster }, [...reserved, 'imageRepository', 'certificatesDir'])
  const normalized = {
    ...customConfig,
    apiServer: component(customConfig.apiServer, encrypts ? [encryptionFlag] : []),
    controllerManager: component(customConfig.controllerManager),
    scheduler: component(customConfig.scheduler),
    ...(cluster.etcd?.local ? { etcd: { local: component(cluster.etcd.local) } } : {}),
  }
  return without(normalized, clusterDefaults)
}

/** Returns the inventory variables for the control plane and the addons. */
export const serverVariables = (node: EffectiveSettings) => ({
  kubeadm_image_repository: node.cluster.imageRepository,
  kubeadm_cluster_config: clusterConfig(node),
  kubeadm_patches: node.patches
    .filter(({ target }) => target !== 'kubeletconfiguration')
    .map(({ target, type = 'strategic', patch }) => ({ target, type, patch })),
  kubeadm_proxy_config: node.proxy,
  kubeadm_files: node.files,
})

export const kubeletVariables = (node: Pick<EffectiveSettings, 'kubelet' | 'kubeletArgs'>) => ({
  kubeadm_kubelet_config: node.kubelet,
  kubeadm_kubelet_args: argumentMapping(node.kubeletArgs),
})
