import { posix } from 'node:path'
import { minorOf } from '../../cluster/releases.js'
import { type Found, kubeletFlags, manifestPath, podFlags, staticPod } from '../found.js'
import { lastOf, type Texts, unitProperty } from '../node-files.js'
import { runtimeOf } from '../runtimes.js'
import { components } from './control-plane.js'
import type { ClusterReading } from './types.js'

/** The kubelet flags that must have these values for the roles to work. */
export const fixedFlags: Readonly<Record<string, string>> = {
  'bootstrap-kubeconfig': '/etc/kubernetes/bootstrap-kubelet.conf',
  kubeconfig: '/etc/kubernetes/kubelet.conf',
  config: '/var/lib/kubelet/config.yaml',
  'root-dir': '/var/lib/kubelet',
}

function kubeletObstacles(texts: Texts, node: Found): (string | false)[] {
  const flags = kubeletFlags(texts)
  const overridingDropIns = unitProperty(texts, 'DropInPaths')
    .flatMap((line) => line.split(' '))
    .filter((path) => posix.basename(path) > '20-tsplay.conf' && /^\s*ExecStart\s*=/m.test(texts[path] ?? ''))
  return [
    node.release === null && 'the unit kubelet does not start a kubelet directly',
    ...Object.entries(fixedFlags).map(
      ([name, defaultValue]) =>
        posix.resolve('/', lastOf(flags, name) ?? defaultValue) !== defaultValue &&
        `the kubelet has --${name}=${lastOf(flags, name)}, but tsplay supports only ${defaultValue}`,
    ),
    ...overridingDropIns.map(
      (path) =>
        `${path} sets ExecStart after tsplay's 20-tsplay.conf: rename it to 15-${posix.basename(path)}`,
    ),
    runtimeOf(node.socket) === undefined &&
      `the CRI socket ${node.socket} is not the usual one of containerd, CRI-O or cri-dockerd`,
  ]
}

function serverObstacles(texts: Texts, node: Found, { cluster }: ClusterReading): (string | false)[] {
  const expected = components.filter((name) => name !== 'etcd' || cluster.etcd?.external === undefined)
  const api = staticPod(texts, 'kube-apiserver')
  const bindAddress = (api && lastOf(podFlags(api), 'bind-address')) ?? '::'
  const kubeadm = texts.kubeadm || null
  return [
    ...expected.map((name) => texts[manifestPath(name)] === undefined && `${manifestPath(name)} is missing`),
    !['::', '0.0.0.0'].includes(bindAddress) &&
      `the API server has --bind-address=${bindAddress}, but tsplay reaches it at 127.0.0.1`,
    cluster.certificatesDir !== '/etc/kubernetes/pki' &&
      `the certificates are in ${cluster.certificatesDir}, but tsplay supports only /etc/kubernetes/pki`,
    kubeadm !== null &&
      node.api_release !== null &&
      minorOf(kubeadm) !== minorOf(node.api_release) &&
      `kubeadm is ${kubeadm}, but the control plane runs ${node.api_release}: finish that upgrade, or install kubeadm ${node.api_release}`,
  ]
}

/** Returns the reasons why tsplay cannot manage a node. */
export function obstaclesOf(texts: Texts, node: Found, reading: ClusterReading): string[] {
  if (node.errors.length > 0) return [...node.errors]
  const release = node.api_release ?? node.release
  return [
    ...kubeletObstacles(texts, node),
    ...(node.server ? serverObstacles(texts, node, reading) : []),
    ...(texts.missing?.split('\n').filter(Boolean) ?? []).map(
      (path) => `${path} is missing, and tsplay needs it`,
    ),
    release !== null && minorOf(release) < 32 && `it runs ${release}: upgrade it to v1.32 with kubeadm first`,
  ].filter((obstacle) => obstacle !== false)
}
