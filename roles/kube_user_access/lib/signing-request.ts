import { createPublicKey, generateKeyPairSync, sign } from 'node:crypto'

/** Encodes a DER value. Node.js has no API for creating certificate signing requests. */
function der(tag: number, ...parts: readonly Buffer[]): Buffer {
  const body = Buffer.concat(parts)
  const digits = body.length.toString(16)
  const size = Buffer.from(digits.length % 2 === 0 ? digits : `0${digits}`, 'hex')
  return Buffer.concat([Buffer.from(body.length < 0x80 ? [tag] : [tag, 0x80 + size.length]), size, body])
}

const tags = { integer: 2, bits: 3, oid: 6, utf8: 12, sequence: 0x30, set: 0x31, attributes: 0xa0 }
const oids = { commonName: '550403', organization: '55040a', ecdsaWithSha256: '2a8648ce3d040302' }
const oid = (name: keyof typeof oids): Buffer => der(tags.oid, Buffer.from(oids[name], 'hex'))
const zero = Buffer.from([0])

const namePart = (type: keyof typeof oids, value: string): Buffer =>
  der(tags.set, der(tags.sequence, oid(type), der(tags.utf8, Buffer.from(value))))

/** Generates a key and a signing request (RFC 2986) for the user and groups, both as PEM. */
export function newSigningRequest(user: string, groups: readonly string[]): { key: string; request: string } {
  const { privateKey } = generateKeyPairSync('ec', { namedCurve: 'P-256' })
  const info = der(
    tags.sequence,
    der(tags.integer, zero),
    der(
      tags.sequence,
      ...groups.map((group) => namePart('organization', group)),
      namePart('commonName', user),
    ),
    createPublicKey(privateKey).export({ type: 'spki', format: 'der' }),
    der(tags.attributes),
  )
  const signature = der(tags.bits, zero, sign('sha256', info, privateKey))
  const signed = der(tags.sequence, info, der(tags.sequence, oid('ecdsaWithSha256')), signature)
  const lines = signed
    .toString('base64')
    .match(/.{1,64}/g)!
    .join('\n')
  return {
    key: privateKey.export({ type: 'sec1', format: 'pem' }).toString(),
    request: `-----BEGIN CERTIFICATE REQUEST-----\n${lines}\n-----END CERTIFICATE REQUEST-----\n`,
  }
}
