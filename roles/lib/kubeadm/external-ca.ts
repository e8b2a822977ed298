import { createPublicKey, generateKeyPairSync, type KeyObject } from 'node:crypto'
import { cidrHost } from 'tsplay/kit'
import { serverUrl } from '../cluster/address.js'
import { minorOf } from '../cluster/releases.js'
import type { HostFile } from '../pki/authorities.js'
import { keyText } from '../pki/pem.js'
import { newKey, type Signer, type Subject, signCertificate, yearMs } from '../pki/sign.js'
import { addressOf, yamlOf } from './documents.js'
import { pairFiles, publicFile, secretFile } from './signed.js'
import type { NodeSettings } from './types.js'

// The subjects are those of https://kubernetes.io/docs/setup/best-practices/certificates/
const pki = '/etc/kubernetes/pki'
const kubeletPem = '/var/lib/kubelet/pki/kubelet-client-current.pem'
const client = (name: string, ...groups: string[]): Subject => ({ name, groups, usages: ['client'] })
const base64 = (text: string): string => Buffer.from(text).toString('base64')
const rsaKey = (modulusLength: number): KeyObject => generateKeyPairSync('rsa', { modulusLength }).privateKey

function keyOf(algorithm = 'ECDSA-P256'): KeyObject {
  if (algorithm.startsWith('RSA-')) return rsaKey(Number(algorithm.slice(4)))
  return algorithm === 'ECDSA-P384' ? generateKeyPairSync('ec', { namedCurve: 'P-384' }).privateKey : newKey()
}

const unitMs = { h: 3_600_000, m: 60_000, s: 1000 }
/** Converts a duration of Go, such as 8760h0m0s. */
const lifetimeOf = (duration = ''): number =>
  [...duration.matchAll(/([\d.]+)([hms])/g)].reduce(
    (sum, [, count, unit]) => sum + Number(count) * unitMs[unit as 'h'],
    0,
  ) || yearMs

/** Returns the certificates of a server, each with its file and its CA. */
function serverSubjects(node: NodeSettings): [file: string, ca: string, Subject][] {
  const { networking, controlPlaneEndpoint, apiServer, etcd } = node.cluster
  const apiHosts = [
    ...[node.name, 'kubernetes', 'kubernetes.default', 'kubernetes.default.svc'],
    `kubernetes.default.svc.${networking.dnsDomain}`,
    ...[cidrHost(networking.serviceSubnet.split(',')[0]!.trim(), 1), addressOf(node)],
    controlPlaneEndpoint.replace(/^\[|\]?:\d+$/g, ''),
    ...(apiServer.certSANs ?? []),
  ]
  const member = (more: readonly string[] = []): Subject => ({
    name: node.name,
    usages: ['server', 'client'],
    hosts: [node.name, 'localhost', addressOf(node), '127.0.0.1', '::1', ...more],
  })
  const ofEtcd: [string, string, Subject][] = [
    ['etcd/server', 'etcd/ca', member(etcd?.local?.serverCertSANs)],
    ['etcd/peer', 'etcd/ca', member(etcd?.local?.peerCertSANs)],
    ['etcd/healthcheck-client', 'etcd/ca', client('kube-etcd-healthcheck-client')],
    ['apiserver-etcd-client', 'etcd/ca', client('kube-apiserver-etcd-client')],
  ]
  // From v1.37 on, kubeadm binds this user to a role for the kubelets alone.
  const kubeletClientGroups = minorOf(node.release) >= 37 ? [] : ['kubeadm:cluster-admins']
  return [
    ['apiserver', 'ca', { name: 'kube-apiserver', usages: ['server'], hosts: apiHosts }],
    ['apiserver-kubelet-client', 'ca', client('kube-apiserver-kubelet-client', ...kubeletClientGroups)],
    ['front-proxy-client', 'front-proxy-ca', client('front-proxy-client')],
    ...(etcd?.external ? [] : ofEtcd),
  ]
}

/** Returns the files that kubeadm and the kubelet cannot make without the keys of the CAs. None has such a key. */
export async function signedFiles(
  node: NodeSettings,
  cas: Readonly<Record<string, Signer>>,
  now: number,
): Promise<HostFile[]> {
  const { cluster } = node
  const issue = async (ca: string, subject: Subject) => {
    const key = keyOf(cluster.encryptionAlgorithm)
    return [
      key,
      await signCertificate(cas[ca]!, subject, key, now, lifetimeOf(cluster.certificateValidityPeriod)),
    ] as const
  }
  const kubeconfig = (file: string, server: string, name: string, user: object): HostFile => {
    const authority = { server, 'certificate-authority-data': base64(cas.ca!.certificate.toString()) }
    const config = {
      ...{ apiVersion: 'v1', kind: 'Config', 'current-context': `${name}@kubernetes` },
      clusters: [{ name: 'kubernetes', cluster: authority }],
      users: [{ name, user }],
      contexts: [{ name: `${name}@kubernetes`, context: { cluster: 'kubernetes', user: name } }],
    }
    return secretFile(`/etc/kubernetes/${file}.conf`, yamlOf(config))
  }
  const embedded = async (file: string, server: string, subject: Subject): Promise<HostFile> => {
    const [key, certificate] = await issue('ca', subject)
    const user = { 'client-certificate-data': base64(certificate), 'client-key-data': base64(keyText(key)) }
    return kubeconfig(file, server, subject.name, user)
  }

  const [endpoint, local] = [`https://${cluster.controlPlaneEndpoint}`, serverUrl(addressOf(node), node.port)]
  const kubelet = client(`system:node:${node.name}`, 'system:nodes')
  const [key, certificate] = await issue('ca', kubelet)
  const ofKubelet = [
    secretFile(kubeletPem, certificate + keyText(key)),
    kubeconfig('kubelet', endpoint, kubelet.name, {
      'client-certificate': kubeletPem,
      'client-key': kubeletPem,
    }),
  ]
  if (!node.server) return ofKubelet
  const pairs = serverSubjects(node).map(async ([file, ca, subject]) =>
    pairFiles(`${pki}/${file}`, ...(await issue(ca, subject))),
  )
  return [
    ...Object.entries(cas).map(([name, ca]) => publicFile(`${pki}/${name}.crt`, ca.certificate.toString())),
    ...(cluster.etcd?.external
      ? []
      : [publicFile(`${pki}/etcd/ca.external`, 'The key is on the controller.\n')]),
    ...(await Promise.all(pairs)).flat(),
    await embedded('admin', endpoint, client('kubernetes-admin', 'kubeadm:cluster-admins')),
    // Every phase of kubeadm init requires this file, on every server.
    await embedded('super-admin', endpoint, client('kubernetes-super-admin', 'system:masters')),
    await embedded('controller-manager', local, client('system:kube-controller-manager')),
    await embedded('scheduler', local, client('system:kube-scheduler')),
    ...ofKubelet,
  ]
}

/** Returns the keys for the tokens of service accounts. With an external CA, kubeadm makes none. */
export function serviceKeyFiles(given: readonly KeyObject[]): HostFile[] {
  const keys = given.length > 0 ? given : [rsaKey(2048)]
  const publicKeys = keys.map((key) => createPublicKey(key).export({ type: 'spki', format: 'pem' }))
  return [
    secretFile(`${pki}/sa.pub`, publicKeys.join('')),
    secretFile(`${pki}/sa.key`, keys.map(keyText).join('')),
  ]
}
