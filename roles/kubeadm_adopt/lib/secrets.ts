import { sha256 } from 'tsplay/kit'
import { isMapping } from './data.js'

const secretName = /passw|secret|token|credential|(api|access|private)[-_]?key|^authorization$/i
/** Matches values that are not secret: a path, a boolean, a duration, a small number or a policy name. */
const nonSecretValue = /^(\/.*|true|false|([\d.]+[hms])+|\d{1,4}|(Never|Always)Verify\w*|)$/
const masked = /^SECRET-\w{4}$/

const isSecret = (name: string, text: string): boolean =>
  masked.test(text) || /:\/\/[^/@\s]+@/.test(text) || (secretName.test(name) && !nonSecretValue.test(text))

/** Replaces each secret in the data with the result of `replace`. Drops the secret if `replace` returns undefined. */
function replaceSecrets<T>(data: T, replace: (name: string, text: string) => string | undefined): T {
  function visit(name: string, value: unknown): unknown {
    if (typeof value === 'string') {
      const [, flag, text = value] = /^--([\w-]+)=(.*)/s.exec(value) ?? []
      if (!isSecret(flag ?? name, text)) return value
      const replaced = replace(flag ?? name, text)
      return flag && replaced ? `--${flag}=${replaced}` : replaced
    }
    if (Array.isArray(value))
      return value.map((item) => visit(name, item)).filter((item) => item !== undefined)
    if (!isMapping(value)) return value
    const nameOf = (key: string) => (key === 'value' && typeof value.name === 'string' ? value.name : key)
    const entries = Object.entries(value).map(([key, each]) => [key, visit(nameOf(key), each)])
    // Drop the whole `env` item or JSON patch operation, because without `value` it would set an empty value.
    const isDropped = entries.some(([key, each]) => key === 'value' && each === undefined)
    return isDropped ? undefined : Object.fromEntries(entries.filter(([, each]) => each !== undefined))
  }
  return visit('', data) as T
}

/** Masks secrets, as task results are printed and journaled. The mask has a two-byte hash, so values can still be compared. */
export const maskSecrets = <T>(data: T): T =>
  replaceSecrets(data, (_, text) => (masked.test(text) ? text : `SECRET-${sha256(text).slice(0, 4)}`))

/** Returns the data with its secrets removed, and the names of the removed secrets. */
export function dropSecrets<T>(data: T): { data: T; names: string[] } {
  const names = new Set<string>()
  return { data: replaceSecrets(data, (name) => void names.add(name)), names: [...names] }
}
