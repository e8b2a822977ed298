import { createHash, createHmac, pbkdf2Sync } from 'node:crypto'

/** Applies the parts of SASLprep (RFC 4013) that matter for passwords entered on a keyboard. */
const normalizePassword = (password: string) =>
  password
    .replace(/[\u00a0\u1680\u2000-\u200b\u202f\u205f\u3000]/g, ' ')
    .replace(/\u00ad|\u034f|\u1806|[\u180b-\u180d]|[\u200c\u200d]|\u2060|[\ufe00-\ufe0f]|\ufeff/g, '')
    .normalize('NFKC')

const isHash = (text: string) => /^(?:md5[0-9a-f]{32}|SCRAM-SHA-256\$\d+:[^$]+\$[^:]+:.+)$/.test(text)

/**
 * Checks whether the stored hash matches `password`, which may itself be a hash.
 * @param hash the value of `rolpassword`, or null if the role has no password
 * @param encryption the server's `password_encryption`; unless it is `md5`, an MD5 hash never matches and so is replaced
 */
export function isPostgresqlPassword(
  hash: string | null,
  password: string,
  role: string,
  encryption: string,
): boolean {
  if (password === '') return hash === null
  if (hash === null) return false
  if (isHash(password)) return hash === password
  const [, rounds = '', salt = '', serverKey] = /^SCRAM-SHA-256\$(\d+):([^$]+)\$[^:]+:(.+)$/.exec(hash) ?? []
  if (serverKey !== undefined) {
    const salted = pbkdf2Sync(
      normalizePassword(password),
      Buffer.from(salt, 'base64'),
      Number(rounds),
      32,
      'sha256',
    )
    return createHmac('sha256', salted).update('Server Key').digest('base64') === serverKey
  }
  return (
    encryption === 'md5' &&
    hash ===
      `md5${createHash('md5')
        .update(password + role)
        .digest('hex')}`
  )
}
