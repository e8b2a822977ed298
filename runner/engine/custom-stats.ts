import type { CustomData } from '../events.js'
import { isMapping } from '../json.js'

/** The data collected by `set_stats`, for the whole run and per host. */
export interface CustomStats {
  /** @param host the host that the data belongs to, or undefined for the whole run */
  add(host: string | undefined, data: Readonly<Record<string, unknown>>, aggregate: boolean): void
  /** Returns undefined if no data was added. */
  summary(): CustomData | undefined
}

export function createCustomStats(): CustomStats {
  const run = new Map<string, unknown>()
  const hosts = new Map<string, Map<string, unknown>>()
  return {
    add(host, data, aggregate) {
      const target = host === undefined ? run : (hosts.get(host) ?? new Map<string, unknown>())
      if (host !== undefined) hosts.set(host, target)
      for (const [name, value] of Object.entries(data))
        target.set(name, aggregate && target.has(name) ? aggregateValues(target.get(name), value) : value)
    },
    summary() {
      if (run.size + hosts.size === 0) return undefined
      const hostEntries = [...hosts].map(([host, values]) => [host, Object.fromEntries(values)] as const)
      return { run: Object.fromEntries(run), hosts: Object.fromEntries(hostEntries) }
    },
  }
}

/** Aggregates two values of the same type, as Ansible does. If the types differ, the later value wins. */
function aggregateValues(before: unknown, after: unknown): unknown {
  if (typeof before === 'number' && typeof after === 'number') return before + after
  if (typeof before === 'string' && typeof after === 'string') return before + after
  if (Array.isArray(before) && Array.isArray(after)) return [...before, ...after]
  return isMapping(before) && isMapping(after) ? { ...before, ...after } : after
}
