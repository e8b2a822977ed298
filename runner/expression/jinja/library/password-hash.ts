import { fail } from '../values/values.js'
import { randomSalt, type ShaCryptKind, shaCrypt } from './sha-crypt.js'

/** The default rounds of passlib, which Ansible uses. They must match to produce the same hash. */
const defaultRounds: Readonly<Record<ShaCryptKind, number>> = { sha256: 535_000, sha512: 656_000 }

/** Cache of hashes. Each takes about a second to compute, and a template may request the same one repeatedly. */
const hashCache = new Map<string, string>()

/** Clears the cache. Call it at the end of a run, because the keys contain passwords. */
export const clearPasswordHashes = (): void => hashCache.clear()

/** The algorithm names that Ansible and passlib accept. */
const kinds: Readonly<Record<string, ShaCryptKind>> = {
  sha256: 'sha256',
  sha256_crypt: 'sha256',
  sha512: 'sha512',
  sha512_crypt: 'sha512',
}

export const isHashKind = (name: string): boolean => Object.hasOwn(kinds, name)

interface HashOptions {
  readonly salt?: string | undefined
  readonly saltSize?: number | undefined
  readonly rounds?: number | undefined
}

/** Implements `password_hash`, returning a hash in /etc/shadow format. Uses a random salt if none is given. */
export function passwordHash(
  password: string,
  name: string,
  { salt, saltSize, rounds }: HashOptions,
): string {
  const kind = isHashKind(name) ? kinds[name] : undefined
  if (!kind) return fail(`password_hash: '${name}' is not supported: use sha512 or sha256`)
  if (salt !== undefined && !/^[./0-9A-Za-z]{0,16}$/.test(salt))
    return fail('password_hash: a salt can have up to 16 letters, digits, dots and slashes')
  if (rounds !== undefined && !(rounds >= 1000 && rounds < 1e9))
    fail('password_hash: rounds must be from 1000 to 999999999')
  const effectiveSalt = salt ?? randomSalt(saltSize)
  const key = JSON.stringify([kind, password, effectiveSalt, rounds])
  const hash = hashCache.get(key) ?? shaCrypt(kind, password, effectiveSalt, rounds ?? defaultRounds[kind])
  if (salt !== undefined) hashCache.set(key, hash)
  return hash
}
