import { readFileSync } from 'node:fs'
import { expandLimit } from '../../inventory/limit.js'
import { failedHosts } from './failed-hosts.js'

/**
 * `--limit` with its files read. `@failed` are the hosts that failed in the last run, unless there is a file of that name.
 * @throws InputError
 */
export function readLimit(limit: string | undefined, journal?: string, shard?: string): string | undefined {
  if (limit === undefined) return undefined
  return expandLimit(
    limit,
    (path) => readText(path) ?? (path === 'failed' ? failedHosts(journal, shard) : undefined),
  )
}

function readText(path: string): string | undefined {
  try {
    return readFileSync(path, 'utf8')
  } catch {
    return undefined
  }
}
