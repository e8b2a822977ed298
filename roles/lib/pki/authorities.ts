import { createPublicKey, type KeyObject, type X509Certificate } from 'node:crypto'
import { isIssuedBy } from '../cluster/certificates.js'
import { CaFileError, certificatesIn, hasCertSign, keysIn, keyText, pathLength } from './pem.js'

/** The CA files of a distribution, as defined by its variable `kube_authorities`. */
export interface Layout {
  readonly dir: string
  /** The CA names. Each CA has the files NAME.crt and NAME.key. The first one signs the API server certificate. */
  readonly names: readonly string[]
  /** Whether NAME.crt may have more than one certificate. */
  readonly chains: boolean
  /** The optional key that signs the tokens of service accounts, and the file for its public key. */
  readonly service_key: string
  readonly service_public_key: string | null
  /** A hint for error messages on how to replace the CAs of a running cluster. */
  readonly advice: string
}

/** The contents of the user's CA files, keyed by file name. */
export type Given = ReadonlyMap<string, string>

export interface HostFile {
  readonly dest: string
  readonly content: string
  readonly mode: string
}

const rootFiles = ['root-ca.crt', 'root-ca.pem']
const intermediateFiles = ['intermediate-ca.crt', 'intermediate-ca.pem']

/** Returns the names of the files to read. The root and intermediate keys are never read. */
export const fileNames = ({ names, service_key }: Layout): string[] => [
  ...rootFiles,
  ...intermediateFiles,
  ...names.flatMap((name) => [`${name}.crt`, `${name}.key`]),
  service_key,
]

/** Returns the chain from this certificate to the root, or undefined if there is none. */
function chainOf(
  certificate: X509Certificate,
  root: X509Certificate,
  others: readonly X509Certificate[],
): X509Certificate[] | undefined {
  if (isIssuedBy(certificate, root)) return [certificate, root]
  for (const next of others.filter((other) => other.ca && isIssuedBy(certificate, other))) {
    const rest = chainOf(
      next,
      root,
      others.filter((other) => other !== next),
    )
    if (rest) return [certificate, ...rest]
  }
  return undefined
}

const quotedSubject = ({ subject }: X509Certificate): string => `'${subject.replaceAll('\n', ', ')}'`

function checkChain(file: string, chain: readonly X509Certificate[], now: number): void {
  for (const [depth, link] of chain.entries()) {
    const where = `${file}: ${quotedSubject(link)}`
    if (!link.ca)
      throw new CaFileError(
        `${where} is not a CA: it needs basicConstraints CA:true, and keyUsage keyCertSign`,
      )
    if (Date.parse(link.validTo) < now) throw new CaFileError(`${where} expired on ${link.validTo}`)
    if (Date.parse(link.validFrom) > now)
      throw new CaFileError(`${where} is not valid before ${link.validFrom}`)
    if (pathLength(link) < depth)
      throw new CaFileError(
        `${where} has pathlen:${pathLength(link)}, but the chain has ${depth} CAs below it`,
      )
  }
}

interface Authority {
  readonly name: string
  /** The certificates to install on the server. */
  readonly certificates: readonly [X509Certificate, ...X509Certificate[]]
  readonly key: KeyObject
}

function refuseRootKey(file: string, keys: readonly KeyObject[], root: X509Certificate): void {
  if (keys.some((key) => root.checkPrivateKey(key)))
    throw new CaFileError(
      `${file} is the key of the root, which must not be on a host: let the root sign a CA with another key`,
    )
}

/** Reads the CAs, and checks their keys and chains. @throws CaFileError */
export function readAuthorities(given: Given, layout: Layout, now: number) {
  const rootFile = rootFiles.find((name) => given.has(name)) ?? rootFiles[0]!
  const required = [rootFile, ...layout.names.flatMap((name) => [`${name}.crt`, `${name}.key`])]
  const missing = required.filter((name) => !given.has(name))
  if (missing.length > 0) throw new CaFileError(`these files are missing: ${missing.join(', ')}`)

  const certificatesOf = (file: string) => certificatesIn(file, given.get(file)!)
  const [root] = certificatesOf(rootFile)
  if (!isIssuedBy(root, root))
    throw new CaFileError(`${rootFile} is not a root CA: ${quotedSubject(root)} is not a self-signed CA`)
  const intermediates = intermediateFiles.filter((file) => given.has(file)).flatMap(certificatesOf)

  const authorities = layout.names.map((name): Authority => {
    const [certificate, ...issuers] = certificatesOf(`${name}.crt`)
    const [key] = keysIn(`${name}.key`, given.get(`${name}.key`)!)
    refuseRootKey(`${name}.key`, [key], root)
    if (!certificate.checkPrivateKey(key))
      throw new CaFileError(
        `${name}.key is not the key of ${quotedSubject(certificate)}, the first certificate in ${name}.crt`,
      )
    const chain = chainOf(certificate, root, [...issuers, ...intermediates])
    if (!chain)
      throw new CaFileError(
        `${name}.crt has no chain to ${rootFile}: let that root sign it, or put the certificates between them into intermediate-ca.crt`,
      )
    checkChain(`${name}.crt`, chain, now)
    return { name, certificates: layout.chains ? [certificate, ...issuers] : [certificate], key }
  })
  for (const { name, key } of authorities) {
    const first = authorities.find((other) => other.certificates[0].checkPrivateKey(key))!
    if (first.name !== name)
      throw new CaFileError(
        `${first.name}.key and ${name}.key are the same key, so each would accept the clients of the other: give each CA its own`,
      )
  }

  const service = given.get(layout.service_key)
  const serviceKeys = service === undefined ? [] : keysIn(layout.service_key, service)
  refuseRootKey(layout.service_key, serviceKeys, root)
  return { authorities, serviceKeys }
}

export type Authorities = ReturnType<typeof readAuthorities>

/** Returns the files to install on the server. They are rebuilt from parsed data, so no other content reaches a host. */
export function hostFiles({ authorities, serviceKeys }: Authorities, layout: Layout): HostFile[] {
  const file = (name: string | null, parts: readonly unknown[], mode: string): HostFile[] =>
    name === null || parts.length === 0
      ? []
      : [{ dest: `${layout.dir}/${name}`, content: parts.join(''), mode }]
  const publicKeys = serviceKeys.map((key) => createPublicKey(key).export({ type: 'spki', format: 'pem' }))
  return [
    // Write the certificate first, so that a run after an interruption can identify which CA the key belongs to.
    ...authorities.flatMap(({ name, certificates, key }) => [
      ...file(`${name}.crt`, certificates, '0644'),
      ...file(`${name}.key`, [keyText(key)], '0600'),
    ]),
    ...file(layout.service_key, serviceKeys.map(keyText), '0600'),
    ...file(layout.service_public_key, publicKeys, '0600'),
  ]
}

/**
 * Returns why current releases of k3s trust nothing in this server-ca.crt. In a file with several certificates, they ignore each
 * without keyCertSign, and need a chain from the first one to a root.
 */
export function bundleProblem([first, ...issuers]: Authority['certificates']): string | undefined {
  const usable = issuers.filter(hasCertSign)
  const hasChain = usable.some((root) => isIssuedBy(root, root) && chainOf(first, root, usable))
  if (issuers.length === 0 || (hasChain && hasCertSign(first))) return undefined
  const lacking = [first, ...issuers].filter((certificate) => !hasCertSign(certificate))
  return lacking.length > 0
    ? `server-ca.crt has ${lacking.map(quotedSubject).join(', ')} without the key usage keyCertSign`
    : 'the chain in server-ca.crt does not end with its root'
}

/** Returns the faults of chains. A new cluster is refused for them, and a running one gets a warning. */
export function trustWarnings({ authorities }: Authorities): string[] {
  const problem = bundleProblem(authorities[0]!.certificates)
  const remedy =
    'Append a whole chain whose certificates all have keyCertSign, or keep only the first certificate'
  return [
    ...(problem === undefined
      ? []
      : [`${problem}, so current versions of k3s do not start with it. ${remedy}`]),
    ...clientChainWarnings(authorities),
  ]
}

/** Every certificate in the file of a client CA is a trust anchor. */
function clientChainWarnings(authorities: readonly Authority[]): string[] {
  const chained = authorities.slice(1).filter(({ certificates }) => certificates.length > 1)
  if (chained.length === 0) return []
  return [
    `the issuers in ${chained.map(({ name }) => `${name}.crt`).join(', ')} are trusted, too: the API and etcd then accept every client ` +
      'certificate below them, and etcd those of users. Keep only the first certificate in these files',
  ]
}

/** Returns the server's CA files that differ from the user's. In `present`, each file follows a line `== NAME`. */
export function otherAuthorities({ authorities }: Authorities, present: string): string[] {
  return present
    .split(/^== /m)
    .slice(1)
    .flatMap((text) => {
      const name = text.slice(0, text.indexOf('\n'))
      const [found] = certificatesIn(`${name}.crt of the server`, text)
      const wanted = authorities.find((authority) => authority.name === name)!
      return wanted.certificates[0].raw.equals(found.raw) ? [] : `${name}.crt`
    })
}
