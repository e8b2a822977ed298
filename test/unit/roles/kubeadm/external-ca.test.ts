import { execFileSync } from 'node:child_process'
import { createPrivateKey, X509Certificate } from 'node:crypto'
import { expect, it } from 'vitest'
import { kubeadmNotRenewed } from '../../../../roles/kubeadm_node/functions/expiry.js'
import { signedFiles } from '../../../../roles/lib/kubeadm/external-ca.js'
import { keyText } from '../../../../roles/lib/pki/pem.js'
import { newAuthority, newKey, signCertificate, yearMs } from '../../../../roles/lib/pki/sign.js'
import { temporaryFolder } from '../../../support/playbook.js'
import { needsTools } from '../../../support/tools.js'
import { joined, plan, settings } from './given.js'

const now = Date.now()
const cas = Object.fromEntries(
  await Promise.all(
    ['ca', 'front-proxy-ca', 'etcd/ca'].map(async (name) => [name, await newAuthority(name, now)] as const),
  ),
)
const filesOf = async (node: ReturnType<typeof settings>) =>
  new Map(
    (await signedFiles(node, cas, now)).map(({ dest, content }) => [
      dest.replace('/etc/kubernetes/', ''),
      content,
    ]),
  )

it.each([
  'rsa:2048',
  ...['P-256', 'P-384', 'P-521'].map((curve) => `ec -pkeyopt ec_paramgen_curve:${curve}`),
])('signs certificates that openssl accepts for their names, with a CA of the type %s', async (type) => {
  needsTools('openssl')
  const cwd = temporaryFolder()
  const openssl = (words: string, input?: string) =>
    execFileSync('openssl', words.split(' '), { cwd, input, stdio: 'pipe' }).toString()
  openssl(
    `req -x509 -newkey ${type} -nodes -subj /C=DE/O=a+OU=b/CN=ca/emailAddress=a@b.example -days 30 -addext keyUsage=keyCertSign -keyout ca.key -out ca.crt`,
  )
  const ca = {
    certificate: new X509Certificate(openssl('x509 -in ca.crt')),
    key: createPrivateKey(openssl('pkey -in ca.key')),
  }
  const addresses = ['192.0.2.1', '2001:db8::a:1', '2001:DB8::', '::1', '::ffff:192.0.2.7']
  const pem = await signCertificate(
    ca,
    { name: 'a', usages: ['server'], hosts: ['a.example', ...addresses] },
    newKey(),
    now,
  )
  for (const name of ['-verify_hostname a.example', ...addresses.map((each) => `-verify_ip ${each}`)])
    expect(openssl(`verify -x509_strict -purpose sslserver -CAfile ca.crt ${name}`, pem)).toContain('OK')
  expect(new X509Certificate(pem).validTo).toBe(ca.certificate.validTo)
})

it('gives a server the names of the API, the lifetime of the inventory, and no key of a CA', async () => {
  const { cluster } = settings('s1')
  const files = await filesOf(
    settings('s1', { cluster: { ...cluster, certificateValidityPeriod: '48h30m0s' } }),
  )
  const api = new X509Certificate(files.get('pki/apiserver.crt')!)
  for (const address of ['10.96.0.1', '192.0.2.10', '192.0.2.11']) expect(api.checkIP(address)).toBe(address)
  expect(Math.round((Date.parse(api.validTo) - now) / 60_000)).toBe(48 * 60 + 30)
  for (const { key } of Object.values(cas)) expect([...files.values()].join()).not.toContain(keyText(key))
})

it('gives an agent only the files of its kubelet', async () => {
  const files = await filesOf(settings('a1'))
  expect([...files.keys()]).toEqual(['/var/lib/kubelet/pki/kubelet-client-current.pem', 'kubelet.conf'])
  expect(new X509Certificate([...files.values()][0]!).subject).toBe('O=system:nodes\nCN=system:node:a1')
})

it('refuses to turn it on in a running cluster', () => {
  expect(plan([joined('s1', { externalCa: true })]).problems).toContain(
    'kubeadm_external_ca false, which cannot change',
  )
})

it('names the certificates that a renewal has left', async () => {
  const pem = (time: number) => signCertificate(cas.ca!, { name: 'a', usages: ['client'] }, newKey(), time)
  const text = async (api: number) =>
    `== /pki/ca.crt\n${await pem(now)}== /pki/apiserver.crt\n${await pem(api)}== /pki/etcd/peer.crt\n${await pem(now)}== /kubelet.conf\n`
  const notRenewed = async (api: number, etcd: boolean) =>
    kubeadmNotRenewed(await text(now), await text(api), { etcd, kubelet: false })
  expect(await notRenewed(now, false)).toEqual(['/pki/apiserver.crt'])
  expect(await notRenewed(now + yearMs, true)).toEqual(['/pki/etcd/peer.crt'])
})

it.each([
  ['v1.36.0', true],
  ['v1.37.1', false],
])('with %s, whether the client for the kubelets is a cluster admin is %s', async (release, isAdmin) => {
  const { subject } = new X509Certificate(
    (await filesOf(settings('s1', { release }))).get('pki/apiserver-kubelet-client.crt')!,
  )
  expect(subject.includes('kubeadm:cluster-admins')).toBe(isAdmin)
})
