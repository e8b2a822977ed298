import type { Settings } from '../../cluster/types.js'

/** Reads a host variable and marks it as used. */
export type Read = <Value>(name: string, fallback: Value) => Value

export const isOn = (value: unknown): boolean => /^(true|yes|on|1)$/i.test(String(value))

/** Drops the entries whose value is undefined, null or an empty string. */
export const present = (settings: Settings): Settings =>
  Object.fromEntries(
    Object.entries(settings).filter(([, value]) => value !== undefined && value !== null && value !== ''),
  )
