import { createPublicKey, generateKeyPairSync, sign } from 'node:crypto'
import { der, nameOf, oid, pemOf, tags, zero } from 'tsplay/roles/kube_ca/lib/der.js'

/** Generates a key and a signing request (RFC 2986) for the user and groups, both as PEM. */
export function newSigningRequest(user: string, groups: readonly string[]): { key: string; request: string } {
  const { privateKey } = generateKeyPairSync('ec', { namedCurve: 'P-256' })
  const info = der(
    tags.sequence,
    der(tags.integer, zero),
    nameOf(user, groups),
    createPublicKey(privateKey).export({ type: 'spki', format: 'der' }),
    der(tags.context),
  )
  const signature = der(tags.bits, zero, sign('sha256', info, privateKey))
  const signed = der(tags.sequence, info, der(tags.sequence, oid('ecdsaWithSha256')), signature)
  return {
    key: privateKey.export({ type: 'sec1', format: 'pem' }).toString(),
    request: pemOf('CERTIFICATE REQUEST', signed),
  }
}
