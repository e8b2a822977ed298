import { createPrivateKey, type KeyObject, X509Certificate } from 'node:crypto'

/** An invalid CA file. The message starts with the file name. */
export class CaFileError extends Error {}

const blocks = (text: string, label: string): string[] =>
  text.match(new RegExp(`-----BEGIN ${label}-----[\\s\\S]*?-----END ${label}-----`, 'g')) ?? []

/** Decodes a file as UTF-8, or as the UTF-16 that PowerShell writes. */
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

/** Parses the private keys in a file, and checks that Kubernetes supports their type. @throws CaFileError */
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

/** Exports a key in the PEM format that k3s and kubeadm write. */
export const keyText = (key: KeyObject): string =>
  key.export({ type: key.asymmetricKeyType === 'rsa' ? 'pkcs1' : 'sec1', format: 'pem' }).toString()

/** Whether the certificate has the key usage keyCertSign. Node.js takes a CA without any key usage for one that has it. */
export function hasCertSign({ raw }: X509Certificate): boolean {
  const bits = /^(?:..)*?0603551d0f(?:0101ff)?04..03..0.(..)/.exec(raw.toString('hex'))?.[1] ?? '0'
  return (Number.parseInt(bits, 16) & 0x04) !== 0
}

/** Returns the certificate's path length constraint. Node.js does not expose basicConstraints, so this searches the DER. */
export function pathLength({ raw }: X509Certificate): number {
  const limit = /^(?:..)*?0603551d13(?:0101ff)?040830060101ff0201(..)/.exec(raw.toString('hex'))?.[1]
  return limit === undefined ? Number.POSITIVE_INFINITY : Number.parseInt(limit, 16)
}
