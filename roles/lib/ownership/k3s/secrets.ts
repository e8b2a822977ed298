import { holdsSecret, mapSettings, sha256 } from 'tsplay/kit'

export const isMasked = (value: unknown): boolean =>
  typeof value === 'string' && /^\*\*\*[0-9a-f]{8}$/.test(value)

/** Masks a secret. Equal values get equal masks, but the per-process salt prevents guessing a value from a logged mask. */
export const maskOf = (value: unknown): string =>
  isMasked(value)
    ? String(value)
    : `***${sha256(`${process.pid} ${performance.timeOrigin} ${value}`).slice(0, 8)}`

type Values = Readonly<Record<string, unknown>>

/** Everybody who may list the nodes sees these. */
const publicSettings = /^node-(label|taint)\+?$/

function maskValues<T extends Values>(group: string, values: T): T {
  const isSecret = (name: string, value: unknown): boolean => {
    let found = false
    mapSettings(group, { [name]: value }, (setting) => {
      found ||= holdsSecret(setting)
    })
    return found && !publicSettings.test(name)
  }
  const mask = (name: string, value: unknown): unknown =>
    Array.isArray(value)
      ? value.map((item) => mask(name, item))
      : isSecret(name, value)
        ? maskOf(value)
        : value
  return Object.fromEntries(Object.entries(values).map(([name, value]) => [name, mask(name, value)])) as T
}

/** Returns the settings with a mask for each value that holds a secret. */
export const maskSecrets = <T extends Values>(settings: T): T => maskValues('', settings)

/** Returns environment variables with a mask for each value that is not known to be harmless. */
export const maskEnvironment = <T extends Values>(variables: T): T => maskValues('environment', variables)
