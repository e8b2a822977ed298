import { createHash } from 'node:crypto'
import { shaCrypt } from '../../../expression/jinja/library/sha-crypt.js'

const sha1 = (value: string | Buffer) => createHash('sha1').update(value).digest()

/** Returns the `mysql_native_password` hash of a password. */
export const nativeHash = (password: string) => `*${sha1(sha1(password)).toString('hex').toUpperCase()}`

export const isNativeHash = (text: string) => /^\*[0-9A-Fa-f]{40}$/.test(text)

/** Checks a password against the hash stored by the server. */
export function isHashOf(hash: string, password: string): boolean {
  // A caching_sha2_password hash consists of the rounds in thousands, a 20-character salt and the digest.
  const [, thousands = '', salt = '', digest] = /^\$A\$([0-9A-F]{3})\$(.{20})(.{43})$/s.exec(hash) ?? []
  if (digest === undefined) return hash.toUpperCase() === nativeHash(password)
  return shaCrypt('sha256', password, salt, Number.parseInt(thousands, 16) * 1000).endsWith(`$${digest}`)
}
