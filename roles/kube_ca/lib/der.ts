/** Encodes a DER value. Node.js has no API for creating certificates or signing requests. */
export function der(tag: number, ...parts: readonly Buffer[]): Buffer {
  const body = Buffer.concat(parts)
  const digits = body.length.toString(16)
  const size = Buffer.from(digits.length % 2 === 0 ? digits : `0${digits}`, 'hex')
  return Buffer.concat([Buffer.from(body.length < 0x80 ? [tag] : [tag, 0x80 + size.length]), size, body])
}

/** Returns where the content of the DER value at `at` starts and ends. */
function boundsOf(bytes: Buffer, at: number): [start: number, end: number] {
  const count = bytes[at + 1]! < 0x80 ? 0 : bytes[at + 1]! - 0x80
  const start = at + 2 + count
  return [start, start + (count === 0 ? bytes[at + 1]! : bytes.readUIntBE(at + 2, count))]
}

export const contentOf = (value: Buffer): Buffer => value.subarray(...boundsOf(value, 0))

/** Splits a DER value into the values that it contains. */
export function partsOf(value: Buffer): Buffer[] {
  const [content, parts] = [contentOf(value), [] as Buffer[]]
  for (let at = 0; at < content.length; at += parts.at(-1)!.length)
    parts.push(content.subarray(at, boundsOf(content, at)[1]))
  return parts
}

export const tags = {
  ...{ boolean: 1, integer: 2, bits: 3, octets: 4, null: 5, oid: 6, utf8: 12, utcTime: 0x17, time: 0x18 },
  ...{ sequence: 0x30, set: 0x31, primitiveContext: 0x80, context: 0xa0 },
}

const oids = {
  ...{ commonName: '550403', organization: '55040a' },
  ...{ ecdsaWithSha256: '2a8648ce3d040302', rsaWithSha256: '2a864886f70d01010b' },
  ...{ subjectKey: '551d0e', keyUsage: '551d0f', altNames: '551d11', constraints: '551d13' },
  ...{
    authorityKey: '551d23',
    extendedUsage: '551d25',
    server: '2b06010505070301',
    client: '2b06010505070302',
  },
}
export type OidName = keyof typeof oids
export const oid = (name: OidName): Buffer => der(tags.oid, Buffer.from(oids[name], 'hex'))
export const zero = Buffer.from([0])

const namePart = (type: OidName, value: string): Buffer =>
  der(tags.set, der(tags.sequence, oid(type), der(tags.utf8, Buffer.from(value))))

/** Encodes the subject by which Kubernetes knows a user and the groups. */
export const nameOf = (user: string, groups: readonly string[]): Buffer =>
  der(tags.sequence, ...groups.map((group) => namePart('organization', group)), namePart('commonName', user))

export const pemOf = (label: string, bytes: Buffer): string =>
  `-----BEGIN ${label}-----\n${bytes.toString('base64').replace(/.{1,64}/g, '$&\n')}-----END ${label}-----\n`
