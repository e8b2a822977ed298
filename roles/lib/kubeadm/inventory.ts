import { type Reason, wrongSetting } from 'tsplay/kit'
import { minorOf } from '../cluster/releases.js'
import type { Settings, Text } from '../cluster/types.js'
import { type ClusterConfig, obsoleteSettings } from './obsolete.js'
import { type RegistrySettings, registryProblems } from './registries.js'
import type { Patch } from './types.js'

/** The variables of a host that can be checked before connecting. */
export interface HostVariables {
  readonly kubeadm_release: Text
  readonly kubeadm_cluster_config: ClusterConfig
  readonly kubeadm_kubelet_config: Settings
  readonly kubeadm_kubelet_args: Settings
  readonly kubeadm_patches: readonly Patch[]
  readonly kubeadm_files: Settings
  readonly kubeadm_pod_network: string
  readonly kubeadm_network_policy?: boolean | null
  readonly kubeadm_pod_subnet: string
  readonly kubeadm_install: string
  readonly kubeadm_registries: RegistrySettings
  readonly container_runtime: string
  readonly kubeadm_has_external_ca?: boolean
  readonly kube_has_own_cas?: boolean
  readonly kubeadm_etcd_layout?: { readonly problems: readonly string[] }
  readonly kubeadm_backup_schedule?: Text
  readonly airgap_dir?: Text
  readonly nvidia_runtime?: boolean
}

/** The fields that the roles manage and users must not set, each with the advice for the error message. */
const reserved = {
  kubeadm_cluster_config: {
    kubernetesVersion: 'use kubeadm_version',
    controlPlaneEndpoint: 'use api_endpoint or api_vip',
    networking: 'use kubeadm_pod_subnet, kubeadm_service_subnet and kubeadm_dns_domain',
    imageRepository: 'use kubeadm_image_repository',
    certificatesDir: 'certificates are in /etc/kubernetes/pki',
  },
  kubeadm_kubelet_config: {
    cgroupDriver: 'use cgroup_driver',
    containerRuntimeEndpoint: 'use container_runtime',
  },
  kubeadm_kubelet_args: {
    'cgroup-driver': 'use cgroup_driver',
    'container-runtime-endpoint': 'use container_runtime',
    'node-ip': 'use cluster_node_ip',
    'hostname-override': 'use kubeadm_hostname',
    'root-dir': 'mount a disk at /var/lib/kubelet',
  },
} as const

const targets = [
  ...['kube-apiserver', 'kube-controller-manager', 'kube-scheduler', 'etcd'],
  ...['kubeletconfiguration', 'corednsdeployment', 'kubeproxydaemonset'],
]

const isPatch = ({ target, type = 'strategic', patch }: Patch): boolean =>
  targets.includes(target) && ['strategic', 'merge', 'json'].includes(type) && patch !== undefined

function releaseProblem(release: Text): string | false {
  if (release === null) return 'kubeadm_version is not set: set it to a version such as v1.37.2'
  if (!/^v1\.\d+\.\d+(-(alpha|beta|rc)\.\d+)?$/.test(release))
    return `kubeadm_version ${release} is not a Kubernetes version, such as v1.37.2`
  return minorOf(release) < 32 && `kubeadm_version ${release} is too old: use v1.32 or later`
}

export function inventoryProblems(host: HostVariables): Reason[] {
  const network = host.kubeadm_pod_network
  const invalidRelease = releaseProblem(host.kubeadm_release)
  return [
    ...(invalidRelease
      ? [wrongSetting('kubeadm_version', invalidRelease)]
      : obsoleteSettings(host.kubeadm_release!, host.kubeadm_cluster_config, host.kubeadm_kubelet_args)),
    ...Object.entries(reserved).flatMap(([variable, fields]) =>
      Object.entries(fields).map(
        ([field, advice]) =>
          field in host[variable as keyof typeof reserved] &&
          wrongSetting({ setting: variable, path: [field] }, `${variable} cannot set ${field}: ${advice}`),
      ),
    ),
    !/^(\/[\w@][\w.@-]*)+\/?$/.test(String(host.kubeadm_cluster_config.etcd?.local?.dataDir ?? '/etcd')) &&
      wrongSetting(
        { setting: 'kubeadm_cluster_config', path: ['dataDir'] },
        'etcd.local.dataDir of kubeadm_cluster_config must be an absolute path without spaces',
      ),
    !host.kubeadm_patches.every(isPatch) &&
      wrongSetting(
        'kubeadm_patches',
        `each item of kubeadm_patches needs a patch and a target (${targets.join(', ')}), and can have the type strategic, merge or json`,
      ),
    !invalidRelease &&
      minorOf(host.kubeadm_release!) < 37 &&
      host.kubeadm_patches.some(({ target }) => target === 'kubeproxydaemonset') &&
      wrongSetting(
        { setting: 'kubeadm_patches', path: ['kubeproxydaemonset'] },
        'kubeadm ignores the target kubeproxydaemonset before v1.37: remove it from kubeadm_patches, or upgrade first',
      ),
    ...Object.keys(host.kubeadm_files).map(
      (name) =>
        !/^\w[\w.-]*$/.test(name) &&
        wrongSetting(
          { setting: 'kubeadm_files', path: [name] },
          `'${name}' in kubeadm_files is not a file name`,
        ),
    ),
    host.kubeadm_has_external_ca === true &&
      !host.kube_has_own_cas &&
      wrongSetting(
        'kubeadm_external_ca',
        'kubeadm_external_ca needs the CAs on your machine: set cluster_ca_dir',
      ),
    host.kubeadm_has_external_ca === true &&
      (host.kubeadm_kubelet_config.serverTLSBootstrap === true ||
        host.kubeadm_kubelet_config.rotateCertificates === true) &&
      wrongSetting(
        'kubeadm_kubelet_config',
        'with kubeadm_external_ca, nothing signs the requests of a kubelet: remove serverTLSBootstrap and rotateCertificates from kubeadm_kubelet_config',
      ),
    ...(host.kubeadm_etcd_layout?.problems ?? []),
    Boolean(host.kubeadm_backup_schedule) &&
      'external' in (host.kubeadm_cluster_config.etcd ?? {}) &&
      wrongSetting(
        'kubeadm_backup_schedule',
        'kubeadm_backup_schedule cannot save an etcd that you run yourself: remove it',
      ),
    ...registryProblems(host.kubeadm_registries).map((cause) =>
      wrongSetting('registries_config_yaml', cause),
    ),
    host.container_runtime === 'k3s' &&
      wrongSetting(
        'container_runtime',
        'container_runtime k3s is part of k3s: use containerd, crio or docker',
      ),
    host.nvidia_runtime === true &&
      wrongSetting(
        'nvidia_runtime',
        'nvidia_runtime is for k3s: configure the runtime with nvidia-ctk instead',
      ),
    network !== 'none' &&
      host.kubeadm_pod_subnet.includes(':') &&
      wrongSetting(
        'kubeadm_pod_subnet',
        `kubeadm_pod_network ${network} is set up for IPv4 only: use none, and install a network with IPv6`,
      ),
    ((network === 'none' && host.kubeadm_network_policy === true) ||
      (network === 'calico' && host.kubeadm_network_policy === false)) &&
      wrongSetting(
        'kubeadm_network_policy',
        `kubeadm_network_policy has no effect with kubeadm_pod_network ${network}: remove it`,
      ),
    host.kubeadm_install === 'packages' &&
      Boolean(host.airgap_dir) &&
      wrongSetting('kubeadm_install', 'airgap_dir has binaries: remove it, or kubeadm_install: packages'),
  ].filter((problem) => problem !== false)
}
