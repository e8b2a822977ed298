import { ConnectError, type Target } from '../transport.js'
import type { ConfigContext } from './config/state.js'
import { hopTarget } from './jump-hosts.js'
import { resolveSettings, type Settings } from './settings.js'

/** The settings of a host, and the route to its jump host if it has one. */
export interface Route {
  readonly settings: Settings
  readonly via?: Route | undefined
}

const maxHops = 10

/**
 * @param visited the hosts that use this target as a jump host
 * @throws ConnectError 'config' for an invalid configuration, including circular jump hosts
 */
export function resolveRoute(target: Target, context: ConfigContext, visited: readonly Target[] = []): Route {
  const chain = [...visited, target]
  if (chain.length > maxHops || visited.some((other) => JSON.stringify(other) === JSON.stringify(target)))
    throw new ConnectError('config', `circular ProxyJump: ${chain.map(({ name }) => name).join(' → ')}`)
  const settings = resolveSettings(target, context)
  if (settings.jumps.length === 0) return { settings }
  return { settings, via: resolveRoute(hopTarget(target, settings), context, chain) }
}
