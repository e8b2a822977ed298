import type { Settings } from '../../cluster/types.js'
import { isList } from '../../ownership/k3s/flags.js'
import { isMasked } from '../../ownership/k3s/secrets.js'
import { type Effective, listOf } from '../../ownership/k3s/settings.js'

/** Normalizes a value to its usual form in config.yaml: YAML lists and unquoted numbers. */
function normalizeValue(name: string, value: unknown): unknown {
  if (name.endsWith('-arg')) return [...new Set(listOf(value))]
  if (!isList(name))
    return /^[1-9]\d{0,8}$/.test(String(value)) && !/-(mode|name)$/.test(name) ? Number(value) : value
  const items = [...new Set(listOf(value).flatMap((item) => String(item).split(',')))].map((item) =>
    item.trim(),
  )
  return /-(cidr|dns|ip)$/.test(name) ? items.join(',') : items
}

export const plainSettings = (settings: Settings): Settings =>
  Object.fromEntries(Object.entries(settings).map(([name, value]) => [name, normalizeValue(name, value)]))

const environmentLine = (name: string, value: string): string =>
  `${name}=${/[\s"'\\$`]/.test(value) ? `"${value.replace(/["\\$`]/g, '\\$&')}"` : value}`

/** Returns the inventory variables that reproduce these settings on a node. */
export function inventoryVariables({ settings, environment }: Effective, isServer: boolean): Settings {
  const lines = Object.entries(environment).map(([name, value]) => environmentLine(name, value))
  return {
    ...(Object.keys(settings).length > 0 && {
      [isServer ? 'server_config_yaml' : 'agent_config_yaml']: plainSettings(settings),
    }),
    ...(lines.length > 0 && { extra_service_envs: lines }),
  }
}

export const hasSecret = (value: unknown): boolean => listOf(value).some(isMasked)
