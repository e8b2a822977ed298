import { defineControl, z } from 'tsplay'
import { bool, text } from 'tsplay/kit'
import { pairFiles, publicFile, secretFile, signedText } from 'tsplay/roles/lib/kubeadm/signed.js'
import { certificatesIn, keysIn, keyText } from 'tsplay/roles/lib/pki/pem.js'
import {
  newAuthority,
  newKey,
  type Signer,
  type Subject,
  signCertificate,
} from 'tsplay/roles/lib/pki/sign.js'
import { readSource, signersOf, sourceArgument } from 'tsplay/roles/lib/pki/source.js'

const storedCa = (pem: string): Signer => ({
  certificate: certificatesIn('ca.crt', pem)[0],
  key: keysIn('ca.key', pem)[0],
})

export const kubeadmEtcdSign = defineControl({
  name: 'kubeadm_etcd_sign',
  doc: {
    summary: 'Sign the certificates of etcd hosts, and those of their clients',
    description:
      'Returns the files of each host in `texts`. Without `source` and `stored`, it creates a CA. Use it with `no_log`.',
    examples: [
      '- kubeadm_etcd_sign: { hosts: [etcd-1, server-1], addresses: { etcd-1: 192.0.2.31 } }\n  no_log: true',
    ],
  },
  args: z.strictObject({
    hosts: z.array(text).describe('The hosts that get a certificate.'),
    addresses: z
      .record(z.string(), text)
      .describe('The address of each etcd host. All other hosts are servers.'),
    source: sourceArgument.nullable().default(null).describe('The CA on the controller.'),
    stored: z.string().default('').describe('The certificate and the key of the CA, from an etcd host.'),
    with_key: bool.default(true).describe('Whether the etcd hosts get the key of the CA.'),
  }),
  readOnly: true,
  async run({ hosts, addresses, source, stored, with_key: withKey }, control) {
    const now = Date.now()
    const own = source && signersOf(await readSource(source, '', control))['etcd/ca']
    const ca = own ?? (stored ? storedCa(stored) : await newAuthority('etcd-ca', now))
    const pair = async (path: string, subject: Subject, key = newKey()) =>
      pairFiles(path, key, await signCertificate(ca, subject, key, now))
    // The certificate of the CA comes last: a host that lacks it gets all files again.
    const filesOf = async (host: string, address?: string) =>
      address === undefined
        ? [
            ...(await pair('/etc/kubernetes/pki/apiserver-etcd-client', {
              name: 'kube-apiserver-etcd-client',
              usages: ['client'],
            })),
            publicFile('/etc/kubernetes/pki/etcd/ca.crt', ca.certificate.toString()),
          ]
        : [
            ...(await pair('/etc/tsplay-etcd/pki/member', {
              name: host,
              usages: ['server', 'client'],
              hosts: ['localhost', '127.0.0.1', address],
            })),
            ...(withKey ? [secretFile('/etc/tsplay-etcd/pki/ca.key', keyText(ca.key))] : []),
            publicFile('/etc/tsplay-etcd/pki/ca.crt', ca.certificate.toString()),
          ]
    const texts = hosts.map(async (host) => [host, signedText(await filesOf(host, addresses[host]))] as const)
    return { fields: { texts: Object.fromEntries(await Promise.all(texts)) } }
  },
})
