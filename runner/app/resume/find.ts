import { normalize } from 'node:path'
import {
  type HostRecord,
  type ProgressLine,
  readRecords,
  truncateRecord,
} from '../../engine/resume/records.js'
import {
  differentOptions,
  type ResumeLine,
  resumeVersion,
  type StartLine,
} from '../../engine/resume/start.js'
import { InputError } from '../../errors.js'
import type { Emit } from '../../events.js'
import { hasFailed } from '../../exit-codes.js'
import { journalRuns, readJournal, readProgress } from '../../report/journal-files.js'
import { stampOf } from './watch-files.js'

/** The earlier run that is being resumed. */
export interface PreviousRun {
  readonly run: string
  readonly limit?: string | undefined
  /** The hosts that still have work. */
  readonly unfinished: readonly string[]
  /** The lines of its record, without the start and end lines. */
  readonly lines: readonly ResumeLine[]
  readonly hosts: Map<string, HostRecord>
  /** The inputs that have changed since. If there are any, every host restarts at its first task. */
  readonly changed: readonly string[]
}

/**
 * Finds the run for `--resume`: the named run, or the last one with these playbooks and this inventory.
 * @throws InputError if the run cannot be resumed, with the reason and a hint
 */
export function findPreviousRun(folder: string | undefined, wanted: string, current: StartLine): PreviousRun {
  if (folder === undefined) throw problem('no run is recorded: the journal is off', rerunHint)
  const run = wanted === 'last' ? lastRun(folder, current) : namedRun(folder, wanted)
  const lines = readProgress(folder, run) as ResumeLine[] | undefined
  const [start] = lines ?? []
  if (!lines || start?.type !== 'start' || !(start.v <= resumeVersion))
    throw problem(`the journal of ${run} does not have what is needed to continue it`, rerunHint)
  if (!hasSameInputs(start, current))
    throw problem(
      `${run} ran ${start.playbooks.join(' ')} with ${start.inventories.join(' ')}`,
      'give the same playbook and inventory',
    )
  const end = readJournal(folder, run).find((event) => event.type === 'run_finished')
  const remaining = end?.remaining ?? []
  const hasSucceeded = lines.some((line) => line.type === 'end' && line.exitCode === 0)
  if (hasSucceeded && remaining.length === 0)
    throw start.limit === undefined
      ? problem(`nothing is left to do: ${run} ended without a failure`, rerunHint)
      : problem(
          `nothing is left to do within --limit ${start.limit}: ${run} ended without a failure`,
          'to continue other hosts, use --resume RUN --limit HOSTS; tsplay journal --list shows all runs',
        )
  const progress = lines.filter((line) => isProgress(line))
  const hosts = readRecords(progress)
  const hidden = new Set([...hosts.values()].flatMap(({ done }) => done.flatMap((step) => step.hidden ?? [])))
  const different = differentOptions(start, current, hidden)
  if (different.length > 0)
    throw problem(`the options are not those of ${run}`, `to continue it, give ${different.join(', ')}`)
  const changed = changesSince(lines, start, current)
  if (changed.length > 0) for (const record of hosts.values()) truncateRecord(record, 0)
  return {
    run,
    limit: hasSucceeded ? remaining.join() : start.limit,
    unfinished: end
      ? [
          ...remaining,
          ...Object.keys(end.stats).filter((name) => !end.complete || hasFailed(end.stats[name]!)),
        ]
      : [...hosts.keys()],
    hosts,
    changed,
    lines: lines.filter((line) => line.type !== 'start' && line.type !== 'end'),
  }
}

/** Notes the unfinished hosts of the resumed run that this run has not included. */
export function withRemainingHosts(emit: Emit, past: PreviousRun | undefined): Emit {
  return (event) => {
    if (event.type !== 'run_finished') return emit(event)
    const remaining = past?.unfinished.filter((name) => !Object.hasOwn(event.stats, name)) ?? []
    if (remaining.length === 0) return emit(event)
    const text = `not finished, because --limit excludes them: ${remaining.join(', ')}. Continue with --resume`
    emit({ type: 'message', level: 'warning', text })
    emit({ ...event, remaining })
  }
}

/** Returns the message that a resumed run prints before its first task. */
export function resumeMessage({ run, changed, hosts }: PreviousRun): {
  level: 'info' | 'warning'
  text: string
} {
  if (changed.length > 0) {
    const text = `all tasks run again, because this has changed since ${run}: ${changed.join(', ')}`
    return { level: 'warning', text }
  }
  const done = [...hosts].map(([host, record]) => `${record.done.length} on ${host}`)
  const shown = done.length > 10 ? [...done.slice(0, 10), '…'] : done
  return { level: 'info', text: `continuing ${run}; tasks that are done: ${shown.join(', ') || 'none'}` }
}

const rerunHint = 'run the playbook without --resume: finished tasks change nothing'

const isProgress = (line: ResumeLine): line is ProgressLine =>
  line.type === 'begun' || line.type === 'done' || line.type === 'back'

function changesSince(lines: readonly ResumeLine[], start: StartLine, current: StartLine): string[] {
  const files = new Map(lines.flatMap((line) => (line.type === 'file' ? [[line.path, line.stamp]] : [])))
  const edited = [...files].filter(([path, stamp]) => stampOf(path) !== stamp).map(([path]) => path)
  return start.inventory === current.inventory ? edited : ['the inventory', ...edited]
}

/** Finds the last matching run. @throws InputError if another playbook has changed hosts since */
function lastRun(folder: string, current: StartLine): string {
  for (const run of journalRuns(folder)) {
    const lines = readProgress(folder, run) as ResumeLine[] | undefined
    const start = lines?.[0]
    if (start?.type === 'start') {
      if (isOtherShard(start, current)) continue
      if (hasSameInputs(start, current)) return run
      const end = lines!.at(-1)
      const hasChanged = end?.type !== 'end' || end.changed
      if (hasChanged && start.inventories.join() === current.inventories.join())
        throw problem(
          `${start.playbooks.join(' ')} has changed hosts since (${run})`,
          `${rerunHint}. to continue a run anyway, use --resume RUN; tsplay journal --list shows all runs`,
        )
    } else if (isOldRun(folder, run, current)) return run
  }
  throw problem('no run of this playbook and inventory is recorded', rerunHint)
}

/** Whether this is a run of the same playbooks that an older tsplay release recorded. */
function isOldRun(folder: string, run: string, current: StartLine): boolean {
  const start = readJournal(folder, run).find((event) => event.type === 'run_started')
  return start !== undefined && !start.check && start.playbooks.join() === current.playbooks.join()
}

function namedRun(folder: string, wanted: string): string {
  const name = wanted.replace(/^.*\//, '').replace(/\.jsonl$/, '')
  const run = journalRuns(folder).find((each) => each.startsWith(name))
  if (run === undefined)
    throw problem(`no run ${wanted} is recorded in ${folder}`, 'tsplay journal --list names them')
  return run
}

const playbooksOf = ({ playbooks }: StartLine): string => playbooks.map(normalize).join()

const hasSameInputs = (a: StartLine, b: StartLine): boolean =>
  playbooksOf(a) === playbooksOf(b) && a.inventories.join() === b.inventories.join()

/** Whether the runs are different shards of the same split, and so have different hosts. */
const isOtherShard = ({ shard: a }: StartLine, { shard: b }: StartLine): boolean =>
  a !== b && a?.split('/')[1] === b?.split('/')[1]

const problem = (reason: string, hint: string): InputError =>
  new InputError([{ code: 'option', message: `--resume: ${reason}`, hint }])
