import type { HostStats, HostTaskResult } from '../../events.js'

export function emptyStats(): HostStats {
  return {
    ok: 0,
    changed: 0,
    unreachable: 0,
    failed: 0,
    skipped: 0,
    rescued: 0,
    ignored: 0,
    locked: 0,
    unknown: 0,
  }
}

/**
 * Counts a result as Ansible does. `ok` includes changed tasks. An ignored failure counts as `ok` and `ignored`, and also as
 * `changed` if it changed something. A rescued failure counts as `rescued`, not as `failed`.
 */
export function countResult(stats: HostStats, result: HostTaskResult, rescued: boolean): void {
  const failing = result.status === 'failed' || result.status === 'unreachable'
  if (failing && result.ignored) {
    stats.ok++
    stats.ignored++
    if (result.items.some((item) => item.status === 'changed' || item.result.changed === true))
      stats.changed++
  } else if (result.status === 'failed' && rescued) stats.rescued++
  else if (result.status === 'changed') {
    stats.ok++
    stats.changed++
  } else stats[result.status]++
}
