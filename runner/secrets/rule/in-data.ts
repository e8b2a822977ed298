import { findSecrets, maskText, secretOf } from './in-text.js'
import { isEnvironment, isSecretGroup, isSecretSetting, looksLikeVariable } from './names.js'

/** A string or number in nested data, with the name that it has there. */
export interface Setting {
  readonly name: string
  readonly text: string
  /** Whether all of the text is a secret. Otherwise parts of it may be. */
  readonly isSecret: boolean
}

type Place = 'plain' | 'environment' | 'secrets'
type Mapping = Readonly<Record<string, unknown>>

const isMapping = (value: unknown): value is Mapping =>
  value !== null &&
  typeof value === 'object' &&
  [Object.prototype, null].includes(Object.getPrototypeOf(value))

function placeOf(key: string, parent: Mapping, outer: Place): Place {
  const isData = parent.kind === 'Secret' && (key === 'data' || key === 'stringData')
  if (outer === 'secrets' || isData || isSecretGroup(key)) return 'secrets'
  return isEnvironment(key) ? 'environment' : 'plain'
}

function settingOf(name: string, text: string, place: Place): Setting {
  const isSecret =
    place === 'secrets'
      ? isSecretSetting('secret', text, false)
      : isSecretSetting(name, text, place === 'environment' || looksLikeVariable(name))
  return { name, text, isSecret }
}

/**
 * Rebuilds data with `replace` applied to each string and number. A result of undefined drops the value.
 * In `{ name, value }`, `--name=value` and `NAME=value` of an environment, the value has that name.
 */
export function mapSettings(
  name: string,
  data: unknown,
  replace: (setting: Setting, value: unknown) => unknown,
): unknown {
  function visitText(key: string, value: string, place: Place): unknown {
    const pattern = place === 'environment' && isEnvironment(key) ? /^((\w+)=)(.*)$/s : /^(--([\w-]+)=)(\S*)$/
    const [, prefix, inner, text] = pattern.exec(value) ?? []
    if (prefix === undefined)
      return replace(
        settingOf(key, value, place === 'environment' && isEnvironment(key) ? 'plain' : place),
        value,
      )
    const replaced = replace(settingOf(inner!, text!, place), text)
    return replaced === undefined ? undefined : `${prefix}${replaced}`
  }

  function visit(key: string, value: unknown, place: Place): unknown {
    if (typeof value === 'string') return visitText(key, value, place)
    if (typeof value === 'number') return replace(settingOf(key, String(value), place), value)
    if (Array.isArray(value))
      return value.map((item) => visit(key, item, place)).filter((item) => item !== undefined)
    if (!isMapping(value)) return value
    const isPair = typeof value.name === 'string' && ('value' in value || 'valueFrom' in value)
    const entries = Object.entries(value).map(([inner, each]): [string, unknown] => {
      if (isPair)
        return [
          inner,
          inner === 'value' ? visit(String(value.name), each, place) : visit(inner, each, 'plain'),
        ]
      const isVariable = place === 'environment' && (each === null || typeof each !== 'object')
      return [inner, visit(inner, each, isVariable ? place : placeOf(inner, value, place))]
    })
    // Drop the whole pair or JSON patch operation, because without `value` it would set an empty value.
    const isDropped = entries.some(
      ([inner, each]) => inner === 'value' && each === undefined && value.value !== undefined,
    )
    return isDropped ? undefined : Object.fromEntries(entries.filter(([, each]) => each !== undefined))
  }
  return visit(name, data, placeOf(name, {}, 'plain'))
}

/** Whether a setting is a secret or contains one. */
export const holdsSecret = ({ text, isSecret }: Setting): boolean => isSecret || findSecrets(text).length > 0

/** Returns the data with `***` for each secret. */
export const maskSecrets = (name: string, data: unknown): unknown =>
  mapSettings(name, data, ({ text, isSecret }, value) =>
    isSecret ? '***' : typeof value === 'string' ? maskText(text) : value,
  )

/** A value that is only presumed to be secret is not masked everywhere if other output is likely to contain it too. */
const isCommon = (text: string): boolean => text.length < 8 || /^(?:\/|[\d.:/]+$|[a-z-]{0,12}$)/.test(text)

/** Returns the secrets in data, so that they can be masked wherever they appear. */
export function secretsIn(name: string, data: unknown): string[] {
  const secrets: string[] = []
  const add = (key: string, text: string): void => {
    const isCertain = key === '' || (isSecretSetting(key, text, false) && !isSecretGroup(key))
    if (isCertain || !isCommon(text)) secrets.push(text)
  }
  mapSettings(name, data, ({ name: key, text, isSecret }) => {
    if (isSecret) add(key, text.replace(/^(["'])(.*)\1$/s, '$2'))
    for (const found of findSecrets(text)) {
      const value = secretOf(text, found)
      add(found.name, value)
      // A program may print the password of a URL without its user.
      if (found.name === '') add('password', value.slice(value.indexOf(':') + 1))
    }
  })
  return secrets
}
