import { hash } from 'node:crypto'

/** The identity of a cluster, read from one of its hosts. All values are SHA-256 digests. */
export interface Identity {
  /** The CA that signs the certificate of the API. */
  readonly ca: string
  /** The rest of the CA's chain, the whole CA file, and the earlier CAs that tsplay has replaced in this cluster. */
  readonly related: readonly string[]
}

/** The file in the configuration directory of a server that lists the replaced CAs. */
export const formerCasFile = '.tsplay-former-cas'

/**
 * @param pem the CA file. It is missing during a restore; the most recently replaced CA is then used.
 * @param formerCas the text of `formerCasFile`
 */
export function readIdentity(pem: string | undefined, formerCas: string | undefined): Identity | null {
  const chain = [...(pem ?? '').matchAll(/-----BEGIN CERTIFICATE-----([^-]+)-----END CERTIFICATE-----/g)].map(
    ([, body]) => hash('sha256', Buffer.from(body!, 'base64')),
  )
  const former = (formerCas?.match(/^[0-9a-f]{64}$/gm) ?? []).toReversed()
  const [ca, ...related] = chain.length > 0 ? [...chain, hash('sha256', pem!), ...former] : former
  return ca === undefined ? null : { ca, related }
}

/** Whether two identities match. A shared root is not enough, because one root may issue the CAs of several clusters. */
export const isSameCluster = (a: Identity, b: Identity): boolean =>
  a.ca === b.ca || a.related.includes(b.ca) || b.related.includes(a.ca)

/** Returns how a k3s token of this CA begins. For a chain, k3s hashes the root, which other clusters may share, so that is null. */
export function tokenPrefixOf(identity: Identity | null | undefined): string | null {
  const [whole, ...more] = identity?.related ?? []
  return whole === undefined || more.length > 0 ? null : `K10${whole}::`
}
