import { readFileSync } from 'node:fs'
import { expandLimit } from '../../inventory/limit.js'
import { failedHosts } from './failed-hosts.js'

/**
 * Expands `@FILE` in `--limit`. `@failed` means the hosts that failed in the last run, unless a file has that name.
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
