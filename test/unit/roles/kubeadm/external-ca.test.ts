import { execFileSync } from 'node:child_process'
import { createPrivateKey, X509Certificate } from 'node:crypto'
import { expect, it } from 'vitest'
import { keyText } from '../../../../roles/kube_ca/lib/pem.js'
import { newAuthority, newKey, signCertificate, yearMs } from '../../../../roles/kube_ca/lib/sign.js'
import { kubeadmNotRenewed } from '../../../../roles/kubeadm_certificates/functions/expiry.js'
import { signedFiles } from '../../../../roles/kubeadm_external_ca/lib/files.js'
import { temporaryFolder } from '../../../support/playbook.js'
import { joined, plan, settings } from './given.js'

const now = Date.now()
const cas = Object.fromEntries(
  ['ca', 'front-proxy-ca', 'etcd/ca'].map((name) => [name, newAuthority(name, now)]),
)
const filesOf = (node: ReturnType<typeof settings>) =>
  new Map(
    signedFiles(node, cas, now).map(({ dest, content }) => [dest.replace('/etc/kubernetes/', ''), content]),
  )

it('signs certificates that openssl accepts for their names, also with an RSA CA', () => {
  const cwd = temporaryFolder()
  const openssl = (words: string, input?: string) =>
    execFileSync('openssl', words.split(' '), { cwd, input, stdio: 'pipe' }).toString()
  openssl(
    'req -x509 -newkey rsa:2048 -nodes -subj /CN=ca -days 30 -addext keyUsage=keyCertSign -keyout ca.key -out ca.crt',
  )
  const ca = {
    certificate: new X509Certificate(openssl('x509 -in ca.crt')),
    key: createPrivateKey(openssl('pkey -in ca.key')),
  }
  const pem = signCertificate(
    ca,
    { name: 'a', usages: ['server'], hosts: ['a.example', '2001:db8::a:1', '::1'] },
    newKey(),
    now,
  )
  for (const name of ['-verify_hostname a.example', '-verify_ip 2001:db8::a:1', '-verify_ip ::1'])
    expect(openssl(`verify -x509_strict -purpose sslserver -CAfile ca.crt ${name}`, pem)).toContain('OK')
  expect(new X509Certificate(pem).validTo).toBe(ca.certificate.validTo)
})

it('gives a server the names of the API, the lifetime of the inventory, and no key of a CA', () => {
  const { cluster } = settings('s1')
  const files = filesOf(settings('s1', { cluster: { ...cluster, certificateValidityPeriod: '48h30m0s' } }))
  const api = new X509Certificate(files.get('pki/apiserver.crt')!)
  for (const address of ['10.96.0.1', '192.0.2.10', '192.0.2.11']) expect(api.checkIP(address)).toBe(address)
  expect(Math.round((Date.parse(api.validTo) - now) / 60_000)).toBe(48 * 60 + 30)
  for (const { key } of Object.values(cas)) expect([...files.values()].join()).not.toContain(keyText(key))
})

it('gives an agent only the files of its kubelet', () => {
  const files = filesOf(settings('a1'))
  expect([...files.keys()]).toEqual(['/var/lib/kubelet/pki/kubelet-client-current.pem', 'kubelet.conf'])
  expect(new X509Certificate([...files.values()][0]!).subject).toBe('O=system:nodes\nCN=system:node:a1')
})

it('refuses to turn it on in a running cluster', () => {
  expect(plan([joined('s1', { externalCa: true })]).problems).toContain(
    'kubeadm_external_ca false, which cannot change',
  )
})

it('names the certificates that a renewal has left', () => {
  const pem = (time: number) => signCertificate(cas.ca!, { name: 'a', usages: ['client'] }, newKey(), time)
  const text = (api: number) =>
    `== /pki/ca.crt\n${pem(now)}== /pki/apiserver.crt\n${pem(api)}== /pki/etcd/peer.crt\n${pem(now)}== /kubelet.conf\n`
  const notRenewed = (api: number, etcd: boolean) =>
    kubeadmNotRenewed(text(now), text(api), { etcd, kubelet: false })
  expect(notRenewed(now, false)).toEqual(['/pki/apiserver.crt'])
  expect(notRenewed(now + yearMs, true)).toEqual(['/pki/etcd/peer.crt'])
})

it.each([
  ['v1.36.0', true],
  ['v1.37.1', false],
])('with %s, whether the client for the kubelets is a cluster admin is %s', (release, isAdmin) => {
  const { subject } = new X509Certificate(
    filesOf(settings('s1', { release })).get('pki/apiserver-kubelet-client.crt')!,
  )
  expect(subject.includes('kubeadm:cluster-admins')).toBe(isAdmin)
})
