import type { Settings } from 'tsplay/roles/kube_cluster/lib/types.js'

/** Reads a variable of a host, and notes it as used. */
export type Read = <Value>(name: string, fallback: Value) => Value

export const isOn = (value: unknown): boolean => /^(true|yes|on|1)$/i.test(String(value))

/** Without the entries that are not set. */
export const present = (settings: Settings): Settings =>
  Object.fromEntries(
    Object.entries(settings).filter(([, value]) => value !== undefined && value !== null && value !== ''),
  )
