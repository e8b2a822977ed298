import { X509Certificate } from 'node:crypto'
import fs from 'node:fs'
import path from 'node:path'
import { readText, writeFile, writeIfChanged } from '../core/files.js'
import { issue, type Pair } from './issue.js'

/** Leaf certificates are valid for a year. A start renews those that expire within `renewWithinDays`. */
const leafDays = 365
const renewWithinDays = 120
const caDays = 3650

/** The CAs, by the file stem that k3s uses under server/tls. */
export const caNames = [
  'server-ca',
  'client-ca',
  'request-header-ca',
  'etcd/server-ca',
  'etcd/peer-ca',
] as const
export type CaName = (typeof caNames)[number]

/** The leaf certificates of a server: file stem, CA, subject, and the name for `k3s certificate --service`. */
export const leaves: {
  file: string
  ca: CaName
  cn: string
  o?: string
  service: string
  serving?: boolean
}[] = [
  { file: 'client-admin', ca: 'client-ca', cn: 'system:admin', o: 'system:masters', service: 'admin' },
  {
    file: 'client-controller',
    ca: 'client-ca',
    cn: 'system:kube-controller-manager',
    service: 'controller-manager',
  },
  { file: 'client-scheduler', ca: 'client-ca', cn: 'system:kube-scheduler', service: 'scheduler' },
  {
    file: 'client-kube-apiserver',
    ca: 'client-ca',
    cn: 'system:apiserver',
    o: 'system:masters',
    service: 'api-server',
  },
  {
    file: 'client-supervisor',
    ca: 'client-ca',
    cn: 'system:k3s-supervisor',
    o: 'system:masters',
    service: 'supervisor',
  },
  {
    file: 'client-k3s-cloud-controller',
    ca: 'client-ca',
    cn: 'k3s-cloud-controller-manager',
    service: 'cloud-controller',
  },
  { file: 'client-k3s-controller', ca: 'client-ca', cn: 'system:k3s-controller', service: 'k3s-controller' },
  { file: 'client-kube-proxy', ca: 'client-ca', cn: 'system:kube-proxy', service: 'kube-proxy' },
  { file: 'client-auth-proxy', ca: 'request-header-ca', cn: 'system:auth-proxy', service: 'auth-proxy' },
  {
    file: 'serving-kube-apiserver',
    ca: 'server-ca',
    cn: 'kube-apiserver',
    service: 'api-server',
    serving: true,
  },
  {
    file: 'kube-controller-manager/kube-controller-manager',
    ca: 'server-ca',
    cn: 'kube-controller-manager',
    service: 'controller-manager',
    serving: true,
  },
  {
    file: 'kube-scheduler/kube-scheduler',
    ca: 'server-ca',
    cn: 'kube-scheduler',
    service: 'scheduler',
    serving: true,
  },
  { file: 'etcd/client', ca: 'etcd/server-ca', cn: 'etcd-client', service: 'etcd' },
  { file: 'etcd/server-client', ca: 'etcd/server-ca', cn: 'etcd-server', service: 'etcd', serving: true },
  { file: 'etcd/peer-server-client', ca: 'etcd/peer-ca', cn: 'etcd-peer', service: 'etcd', serving: true },
]

/** Reads the certificate and key for a file stem. Returns undefined if either is missing. */
export function readPair(tlsDir: string, stem: string): Pair | undefined {
  const cert = readText(path.join(tlsDir, `${stem}.crt`))
  const key = readText(path.join(tlsDir, `${stem}.key`))
  return cert === undefined || key === undefined ? undefined : { cert, key }
}

/** Like `readPair`, but throws if a file is missing. */
export function mustReadPair(tlsDir: string, stem: string): Pair {
  const pair = readPair(tlsDir, stem)
  if (pair === undefined) throw new Error(`open ${path.join(tlsDir, stem)}.crt: no such file or directory`)
  return pair
}

function writePair(tlsDir: string, stem: string, pair: Pair): void {
  writeIfChanged(path.join(tlsDir, `${stem}.crt`), pair.cert, 0o644)
  writeIfChanged(path.join(tlsDir, `${stem}.key`), pair.key, 0o600)
}

/** Creates the cluster's CAs if they are missing. Existing ones, including custom CAs, are kept. */
export function ensureCas(tlsDir: string): void {
  const stamp = Math.floor(Date.now() / 1000)
  for (const name of caNames)
    if (readPair(tlsDir, name) === undefined)
      writePair(tlsDir, name, issue({ commonName: `k3s-${name.replace('/', '-')}@${stamp}`, days: caDays }))
  const service = path.join(tlsDir, 'service.key')
  if (!fs.existsSync(service)) writeFile(service, issue({ commonName: 'service', days: 1 }).key, 0o600)
}

function daysLeft(pem: string): number {
  return (new Date(new X509Certificate(pem).validTo).getTime() - Date.now()) / 86_400_000
}

function isCurrent(pair: Pair, ca: Pair, hosts: string[]): boolean {
  const certificate = new X509Certificate(pair.cert)
  if (!certificate.verify(new X509Certificate(ca.cert).publicKey)) return false
  if (daysLeft(pair.cert) < renewWithinDays) return false
  const names = certificate.subjectAltName ?? ''
  return hosts.every((host) => names.includes(`:${host}`))
}

/** Creates or renews a server's leaf certificates. A renewal keeps the key, as in k3s. */
export function ensureLeaves(tlsDir: string, hosts: string[]): void {
  for (const leaf of leaves) {
    const ca = mustReadPair(tlsDir, leaf.ca)
    const old = readPair(tlsDir, leaf.file)
    const wanted = leaf.serving === true ? hosts : []
    if (old !== undefined && isCurrent(old, ca, wanted)) continue
    const pair = issue({
      commonName: leaf.cn,
      organizations: leaf.o === undefined ? [] : [leaf.o],
      ca,
      hosts: wanted,
      days: leafDays,
      ...(leaf.serving !== true
        ? { uses: 'client' }
        : leaf.file.startsWith('etcd/')
          ? {}
          : { uses: 'server' }),
      ...(old === undefined ? {} : { key: old.key }),
    })
    // Append the CA chain, as k3s does. A peer that trusts only the root needs the intermediates.
    writePair(tlsDir, leaf.file, { ...pair, cert: pair.cert + ca.cert })
  }
}
