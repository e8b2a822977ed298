import { createHash } from 'node:crypto'
import { cryptText, randomSalt, shaCrypt } from '../../../expression/jinja/library/sha-crypt.js'

/** Computes the MD5 hash of crypt(3) or Apache's variant, which differ only in their prefix. */
function md5Crypt(mark: '1' | 'apr1', password: string, salt: string): string {
  const key = Buffer.from(password)
  const saltBytes = Buffer.from(salt)
  const md5 = (...parts: readonly Uint8Array[]) => createHash('md5').update(Buffer.concat(parts)).digest()
  const second = md5(key, saltBytes, key)
  const stretched = Buffer.concat(Array.from({ length: Math.ceil(key.length / 16) }, () => second))
  const bits: Buffer[] = []
  for (let left = key.length; left > 0; left >>= 1) bits.push(left & 1 ? Buffer.alloc(1) : key.subarray(0, 1))
  let digest = md5(key, Buffer.from(`$${mark}$`), saltBytes, stretched.subarray(0, key.length), ...bits)
  for (let round = 0; round < 1000; round++) {
    const isOdd = round % 2 === 1
    digest = md5(
      isOdd ? key : digest,
      ...(round % 3 ? [saltBytes] : []),
      ...(round % 7 ? [key] : []),
      isOdd ? digest : key,
    )
  }
  const groups = [[0, 6, 12], [1, 7, 13], [2, 8, 14], [3, 9, 15], [4, 10, 5], [11]]
  return `$${mark}$${salt}$${groups.map((group) => cryptText(digest, group)).join('')}`
}

const sha1 = (password: string) => `{SHA}${createHash('sha1').update(password).digest('base64')}`

/** The password hashing schemes, keyed by their passlib names. */
export const schemes = {
  apr_md5_crypt: (password: string) => md5Crypt('apr1', password, randomSalt(8)),
  md5_crypt: (password: string) => md5Crypt('1', password, randomSalt(8)),
  sha256_crypt: (password: string) => shaCrypt('sha256', password, randomSalt(), 5000),
  sha512_crypt: (password: string) => shaCrypt('sha512', password, randomSalt(), 5000),
  ldap_sha1: sha1,
  plaintext: (password: string) => password,
}

export type Scheme = keyof typeof schemes

/** Checks a password against a hash of any supported scheme. bcrypt is not supported. */
export function isHashOf(hash: string, password: string): boolean {
  const [, mark, rounds = '5000', salt = ''] = /^\$(\w+)\$(?:rounds=(\d+)\$)?([^$]*)\$/.exec(hash) ?? []
  if (mark === 'apr1' || mark === '1') return md5Crypt(mark, password, salt) === hash
  if (mark === '5' || mark === '6')
    return (
      shaCrypt(mark === '5' ? 'sha256' : 'sha512', password, salt, Number(rounds))
        .split('$')
        .at(-1) === hash.split('$').at(-1)
    )
  return hash.startsWith('{SHA}') ? sha1(password) === hash : hash === password
}
