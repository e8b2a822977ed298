import { holdsSecret, mapSettings, sha256 } from 'tsplay/kit'

const masked = /^SECRET-\w{4}$/

/** Replaces each value that holds a secret with the result of `replace`. Drops the value if that is undefined. */
const replaceSecrets = <T>(data: T, replace: (name: string, text: string) => string | undefined): T =>
  mapSettings('', data, (setting, value) =>
    masked.test(setting.text) || holdsSecret(setting) ? replace(setting.name, setting.text) : value,
  ) as T

/** Masks secrets, as task results are printed and journaled. The mask has a two-byte hash, so values can still be compared. */
export const maskSecrets = <T>(data: T): T =>
  replaceSecrets(data, (_, text) => (masked.test(text) ? text : `SECRET-${sha256(text).slice(0, 4)}`))

/** Returns the data with its secrets removed, and the names of the removed secrets. */
export function dropSecrets<T>(data: T): { data: T; names: string[] } {
  const names = new Set<string>()
  return { data: replaceSecrets(data, (name) => void names.add(name)), names: [...names] }
}
