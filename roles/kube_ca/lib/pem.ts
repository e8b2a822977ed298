import { createPrivateKey, type KeyObject, X509Certificate } from 'node:crypto'

/** A file of the CAs cannot be used. The message begins with its name. */
export class CaFileError extends Error {}

const blocks = (text: string, label: string): string[] =>
  text.match(new RegExp(`-----BEGIN ${label}-----[\\s\\S]*?-----END ${label}-----`, 'g')) ?? []

/** The text of a file, also in UTF-16, as PowerShell writes it. */
export const textOf = (bytes: Buffer): string =>
  bytes.toString(bytes[0] === 0xff && bytes[1] === 0xfe ? 'utf16le' : 'utf8')

function parseAll<T>(
  name: string,
  found: readonly string[],
  kind: string,
  parse: (pem: string) => T,
): [T, ...T[]] {
  if (found.length === 0) throw new CaFileError(`${name} has no ${kind} in PEM format`)
  try {
    return found.map((pem) => parse(pem)) as [T, ...T[]]
  } catch {
    throw new CaFileError(`${name} has a damaged ${kind}`)
  }
}

/** @throws CaFileError */
export const certificatesIn = (name: string, text: string) =>
  parseAll(name, blocks(text, 'CERTIFICATE'), 'certificate', (pem) => new X509Certificate(pem))

/** The keys of a file, which must be of a kind that Kubernetes signs with. @throws CaFileError */
export function keysIn(name: string, text: string): [KeyObject, ...KeyObject[]] {
  if (/BEGIN ENCRYPTED|Proc-Type: 4,ENCRYPTED/.test(text))
    throw new CaFileError(
      `${name} has a passphrase: remove it with openssl pkey, and use tsplay vault instead`,
    )
  const keys = parseAll(name, blocks(text, '(?:RSA |EC )?PRIVATE KEY'), 'private key', createPrivateKey)
  if (keys.every(isSupported)) return keys
  throw new CaFileError(
    `${name} must be an RSA key of 2048 bits or more, or an ECDSA key on P-256, P-384 or P-521`,
  )
}

const isSupported = ({ asymmetricKeyType: type, asymmetricKeyDetails: details }: KeyObject): boolean =>
  type === 'rsa'
    ? details!.modulusLength! >= 2048
    : ['prime256v1', 'secp384r1', 'secp521r1'].includes(details?.namedCurve ?? '')

/** A key in the format that both distributions write themselves. */
export const keyText = (key: KeyObject): string =>
  key.export({ type: key.asymmetricKeyType === 'rsa' ? 'pkcs1' : 'sec1', format: 'pem' }).toString()

/** How many CAs may be below a certificate. Node.js does not read basicConstraints, so this matches its DER. */
export function pathLength({ raw }: X509Certificate): number {
  const limit = /^(?:..)*?0603551d13(?:0101ff)?040830060101ff0201(..)/.exec(raw.toString('hex'))?.[1]
  return limit === undefined ? Number.POSITIVE_INFINITY : Number.parseInt(limit, 16)
}
