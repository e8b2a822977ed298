import { randomInt } from 'node:crypto'
import { dirname, resolve } from 'node:path'
import { checkAccess, existsSync, readFileSync } from '../../disk.js'
import { replaceFile } from '../../replace-file.js'
import { makeDirectory } from '../../secrets/make-directory.js'
import { isVaulted } from '../../secrets/vault/envelope.js'
import type { Keyring } from '../../secrets/vault/keyring.js'
import { markVolatile } from '../variable-cache.js'
import { controller } from './controller.js'
import { passwordHash } from './library/password-hash.js'
import { PythonRandom } from './library/random.js'
import { randomSalt } from './library/sha-crypt.js'
import { readClearText } from './lookups/read.js'
import { toText } from './values/text.js'
import { fail, type Mapping, toList } from './values/values.js'

const letters = 'abcdefghijklmnopqrstuvwxyz'

/** The character sets of Python's `string` module. */
const characterSets: Readonly<Record<string, string>> = {
  ascii_letters: letters + letters.toUpperCase(),
  ascii_lowercase: letters,
  ascii_uppercase: letters.toUpperCase(),
  digits: '0123456789',
  hexdigits: '0123456789abcdefABCDEF',
  octdigits: '01234567',
  punctuation: '!"#$%&\'()*+,-./:;<=>?@[\\]^_`{|}~',
}

/**
 * Implements `lookup('password', 'FILE length=20 chars=ascii_letters,digits')`. Returns the password stored in a file on
 * the controller, creating the file with a random password if needed. With `/dev/null`, nothing is stored.
 */
export function storedPassword(file: string, options: Mapping, keyring: Keyring, folder = '.'): string {
  markVolatile()
  const { length = 20, chars = ['ascii_letters', 'digits', '.,:-_'], seed = null } = options
  const encrypt = options.encrypt || null
  if (!(Number(length) >= 1)) fail('lookup: length must be a number above zero')
  const path = resolve(folder, file.replace(/^~(?=\/)/, controller.home))
  const isStored = path !== '/dev/null'
  const stored = isStored && existsSync(path) ? readClearText(path, keyring).replace(/\n+$/, '') : undefined
  if (stored === '') fail(`lookup: the password file ${path} is empty: delete it to get a new password`)
  const [, password = '', salt = undefined] = /^(.*?)(?: salt=(\S+)(?: ident=\S+)?)?$/s.exec(
    stored ?? newPassword(Number(length), alphabet(chars), seed),
  )!
  const effectiveSalt = salt ?? (encrypt === null ? undefined : randomSalt())
  if (isStored && (stored === undefined || effectiveSalt !== salt)) {
    if (stored !== undefined && isVaulted(readFileSync(path, 'utf8')))
      fail(`lookup: a salt cannot be added to the vault ${path}`)
    makeDirectory(dirname(checkAccess(path, 'write')))
    replaceFile(path, `${password}${effectiveSalt === undefined ? '' : ` salt=${effectiveSalt}`}\n`)
  }
  return encrypt === null ? password : passwordHash(password, toText(encrypt), { salt: effectiveSalt })
}

/** Expands the `chars` option into the allowed characters. `,,` is a literal comma. */
function alphabet(chars: unknown): string {
  const text = typeof chars === 'string' ? chars : undefined
  const parts =
    text === undefined
      ? toList(chars).map(toText)
      : [...(text.includes(',,') ? [','] : []), ...text.replaceAll(',,', ',').split(',').filter(Boolean)]
  for (const name of ['printable', 'whitespace'])
    if (parts.includes(name)) fail(`lookup: chars=${name} is not supported`)
  const all = parts.map((part) => characterSets[part] ?? part).join('')
  return all === '' ? fail('lookup: chars contains no characters') : all
}

function newPassword(length: number, characters: string, seed: unknown): string {
  const random = seed === null ? undefined : new PythonRandom(toText(seed))
  const next = () => (random ? random.below(characters.length) : randomInt(characters.length))
  return Array.from({ length }, () => characters[next()]).join('')
}
