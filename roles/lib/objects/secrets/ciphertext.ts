import { type Decryption, isMapping, isVaulted, needsSops, placeIn } from 'tsplay/kit'
import { scalarsOf } from '../chart/values.js'
import { withSeparators, withValues } from '../input/manifest.js'
import { manifestDocuments } from '../input/scalars.js'

const isEncryptedFile = (path: string, text: string): boolean => isVaulted(text) || needsSops({ path, text })

const storedData = (name: string, text: string): unknown[] =>
  isVaulted(text) ? [] : manifestDocuments(name, withSeparators(withValues(text))).map(({ value }) => value)

const vaultText = (data: unknown): string | undefined =>
  isMapping(data) && typeof data.__ansible_vault === 'string' ? data.__ansible_vault : undefined

const hasVaultValue = (data: unknown): boolean =>
  typeof data === 'object' && (vaultText(data) !== undefined || Object.values(data ?? {}).some(hasVaultValue))

/** Whether ansible-vault or sops has encrypted a YAML text, or a value in it. @throws Error with the line */
export function isEncrypted(name: string, text: string): boolean {
  if (isEncryptedFile(name, text)) return true
  const stray = text.search(/^[^#\n]*ENC\[AES256_GCM,data:/m)
  if (stray >= 0 && !/\bsops(\\?"?:|_mac|\])/.test(text))
    throw new Error(
      `${placeIn(name, text, stray)}: this value is encrypted with sops, but its file has no sops metadata`,
    )
  return /!vault|__ansible_vault/.test(text) && hasVaultValue(storedData(name, text))
}

export interface Decrypted<T> {
  readonly data: T
  /** The scalars that the stored text does not show. */
  readonly secrets: string[]
}

/** Decrypts and parses a text. It masks the `!vault` values; the caller masks the other secrets. @throws Error */
export function decryptText<T>(
  name: string,
  stored: string,
  parse: (name: string, text: string) => T,
  decryption: Decryption,
): Decrypted<T> {
  const text = isEncryptedFile(name, stored) ? decryption.open(name, stored) : stored
  const open = (data: unknown): unknown => {
    const vault = vaultText(data)
    if (vault !== undefined) {
      const offset = Math.max(0, text.indexOf(vault.split('\n')[1] ?? vault))
      const value = decryption.open(placeIn(name, text, offset), vault)
      decryption.mask({ values: [value], isFile: false })
      return value
    }
    if (Array.isArray(data)) return data.map(open)
    return isMapping(data)
      ? Object.fromEntries(Object.entries(data).map(([key, value]) => [key, open(value)]))
      : data
  }
  const data = open(parse(name, text)) as T
  const visible = new Set(scalarsOf(storedData(name, stored)))
  return { data, secrets: scalarsOf(data).filter((scalar) => !visible.has(scalar)) }
}
