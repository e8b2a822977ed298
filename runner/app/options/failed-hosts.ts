import { InputError } from '../../errors.js'
import { exitCodes, hasFailed } from '../../exit-codes.js'
import { journalRuns, readJournal } from '../../report/journal-files.js'
import { journalFolder } from './journal-folder.js'

/**
 * Implements `--limit @failed`: returns the hosts that failed in the last recorded run, or remain from the one that it resumed.
 * @throws InputError if no run is recorded, no host failed, or the last run was interrupted
 */
export function failedHosts(journal: string | undefined, shard?: string): string {
  const folder = journal ?? journalFolder()
  const run = folder === undefined || folder === 'none' ? undefined : lastRun(folder, shard)
  if (folder === undefined || run === undefined)
    throw problem('no run is recorded', 'name the hosts: --limit host1,host2')
  const end = readJournal(folder, run).find((event) => event.type === 'run_finished')
  if (end?.type !== 'run_finished')
    throw problem(`the last run (${run}) was interrupted`, 'run it again on all of its hosts')
  const failed = [
    ...Object.keys(end.stats).filter((name) => hasFailed(end.stats[name]!)),
    ...(end.remaining ?? []),
  ]
  if (failed.length === 0)
    throw problem(`no host failed in the last run (${run})`, 'no hosts are left to retry')
  return failed.join('\n')
}

/** Returns the last run. Shards on one machine share the journal, so the runs of other shards are skipped. */
function lastRun(folder: string, shard: string | undefined): string | undefined {
  return journalRuns(folder).find((run) => {
    const start = readJournal(folder, run).find((event) => event.type === 'run_started')
    // Skip a run that was rejected before its first task.
    if (!start) return false
    const other = start.shard
    if (other === undefined || other === shard) return true
    if (other.split('/')[1] === shard?.split('/')[1]) return false
    throw problem(`the last run (${run}) was only shard ${other}`, 'retry each shard with its own --shard')
  })
}

function problem(reason: string, hint: string): InputError {
  return new InputError([{ code: 'pattern', message: `--limit @failed: ${reason}`, hint }], exitCodes.noHosts)
}
