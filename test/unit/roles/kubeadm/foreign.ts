import { stringify } from 'yaml'
import type { AdoptionRequest, Candidate } from '../../../../roles/lib/kubeadm/adopt/adoption.js'
import { readNode } from '../../../../roles/lib/kubeadm/adopt/node.js'
import { maskSecrets } from '../../../../roles/lib/kubeadm/adopt/secrets.js'
import type { ClusterNode, ClusterReading } from '../../../../roles/lib/kubeadm/adopt/types.js'
import { foundNode, manifestPath } from '../../../../roles/lib/kubeadm/found.js'
import type { Texts } from '../../../../roles/lib/kubeadm/node-files.js'
import type { NodeSettings } from '../../../../roles/lib/kubeadm/types.js'
import { addressOf, settings } from './given.js'

const flagsOf: Readonly<Record<string, string[]>> = {
  'kube-apiserver': ['--advertise-address=192.0.2.11', '--secure-port=6443', '--allow-privileged=true'],
  'kube-controller-manager': ['--bind-address=127.0.0.1'],
  'kube-scheduler': ['--bind-address=127.0.0.1'],
  etcd: ['--data-dir=/var/lib/etcd', '--initial-cluster=s1=https://192.0.2.11:2380'],
}

function manifest(name: string): string {
  const [volume, path] =
    name === 'etcd' ? ['etcd-data', '/var/lib/etcd'] : ['k8s-certs', '/etc/kubernetes/pki']
  const container = {
    ...{ name, image: `registry.k8s.io/${name}:${name === 'etcd' ? '3.5.21-0' : 'v1.33.4'}` },
    livenessProbe: { httpGet: { host: '127.0.0.1' } },
    ...{ command: [name, ...flagsOf[name]!], volumeMounts: [{ name: volume, mountPath: path }] },
  }
  return stringify({ spec: { containers: [container], volumes: [{ name: volume, hostPath: { path } }] } })
}

const manifests = Object.fromEntries(Object.keys(flagsOf).map((name) => [manifestPath(name), manifest(name)]))

/** Returns a manifest of the server s1 with one edit applied. */
export const edited = (name: string, from: string | RegExp, to: string): Texts => ({
  [manifestPath(name)]: manifest(name).replace(from, to),
})

/** Returns the files of a node that was installed from packages. */
export const filesOf = (name: string, changes: Texts = {}): Texts => ({
  unit: [
    'ExecStart={ path=/usr/bin/kubelet ; argv[]=/usr/bin/kubelet $KUBELET_CONFIG_ARGS $KUBELET_KUBEADM_ARGS $KUBELET_EXTRA_ARGS ; ignore_errors=no ; pid=0 }',
    'Environment="KUBELET_CONFIG_ARGS=--config=/var/lib/kubelet/config.yaml --kubeconfig=/etc/kubernetes/kubelet.conf"',
    'EnvironmentFiles=/var/lib/kubelet/kubeadm-flags.env (ignore_errors=yes)',
    'EnvironmentFiles=/etc/default/kubelet (ignore_errors=yes)',
    'DropInPaths=/usr/lib/systemd/system/kubelet.service.d/10-kubeadm.conf /etc/systemd/system/kubelet.service.d/override.conf',
  ].join('\n'),
  '/var/lib/kubelet/kubeadm-flags.env':
    'KUBELET_KUBEADM_ARGS="--container-runtime-endpoint=unix:///var/run/containerd/containerd.sock"',
  '/var/lib/kubelet/config.yaml':
    'cgroupDriver: systemd\nclusterDNS: [10.96.0.10]\nrotateCertificates: true\nmaxPods: 150',
  ...{
    hostname: name,
    server: 'https://192.0.2.11:6443',
    release: 'Kubernetes v1.33.4',
    kubeadm: 'v1.33.4',
    package: 'yes',
  },
  ...(name.startsWith('s') ? manifests : {}),
  ...changes,
})

const { controlPlaneEndpoint: _, ...stored } = settings('s1').cluster

export const clusterNode = (name: string, changes: Partial<ClusterNode> = {}): ClusterNode => ({
  ...{ name, server: name.startsWith('s'), addresses: [addressOf(name)], release: 'v1.33.4' },
  ...{
    schedulable: !name.startsWith('s'),
    advertise: name.startsWith('s') ? addressOf(name) : null,
    kubelet: null,
  },
  ...changes,
})

/** A cluster without controlPlaneEndpoint. */
export const cluster = {
  cluster: { ...stored, certificatesDir: '/etc/kubernetes/pki', clusterName: 'kubernetes' },
  kubelet: { cgroupDriver: 'systemd', rotateCertificates: true, maxPods: 150 },
  proxy: { mode: '', clusterCIDR: '10.244.0.0/16' },
  defaults: { kubelet: { rotateCertificates: true }, proxy: { mode: '' } },
  addons: { dns: 'unchanged', proxy: 'unchanged' },
  nodes: [clusterNode('s1'), clusterNode('a1')],
} as unknown as ClusterReading

export function readForeignNode(name: string, changes: Texts = {}, reading = cluster) {
  const texts = filesOf(name, changes)
  return maskSecrets(readNode(texts, foundNode(texts), reading, manifests))
}

export const document = { ...stored, controlPlaneEndpoint: '192.0.2.11:6443' }

/** Returns a node with the given edits, and inventory settings that describe the unedited node. */
export const candidate = (
  name: string,
  edits: Texts = {},
  inventory: Partial<NodeSettings> = {},
): Candidate => ({
  ...{
    host: name,
    reading: readForeignNode(name, edits),
    schedulable: false,
    vip: false,
    closes_ports: false,
  },
  wanted: settings(name, {
    install: 'packages',
    bin: '/usr/bin',
    network: 'none',
    cluster: document,
    ...inventory,
  }),
})

export const request = (
  candidates: Candidate[],
  changes: Partial<AdoptionRequest> = {},
): AdoptionRequest => ({
  ...{ mode: 'cluster', candidates, cluster, is_managed: false, discard: false },
  ...changes,
})
