import { resolve } from 'node:path'
import { comparePaths } from '../../engine/play/walk.js'
import { inventoryDigest } from '../../engine/resume/fingerprint.js'
import { createProgress, type Progress } from '../../engine/resume/progress.js'
import { checksumsOf, type ResumeLine, resumeVersion, type StartLine } from '../../engine/resume/start.js'
import { shardName } from '../../engine/shard/split.js'
import type { Reporter, RunEvent } from '../../events.js'
import type { Plan } from '../../playbook/plays.js'
import {
  type JournalFile,
  openProgress,
  removeProgress,
  replaceProgress,
} from '../../report/journal-files.js'
import { engineVariables } from '../../run-names.js'
import type { AppOptions } from '../options/options.js'
import { findPreviousRun, type PreviousRun } from './find.js'
import { stampOf, type WatchedFiles } from './watch-files.js'

/** The inputs of a run that are known before any host is contacted. */
interface Request {
  readonly plan: Plan
  readonly options: AppOptions
  readonly cwd: string
  /** The journal directory. */
  readonly folder: string | undefined
  /** Registers a callback for the files that tasks read. */
  readonly watch: WatchedFiles['watch']
}

/**
 * Finds the run that `--resume` continues, and returns a function that opens this run's record under its journal name.
 * @throws InputError if the run cannot be resumed
 */
export function prepareResume(request: Request): {
  readonly past: PreviousRun | undefined
  /** The `--limit` of this run, which defaults to that of the resumed run. */
  readonly limit: string | undefined
  record(run: string | undefined): ResumeRecord | undefined
} {
  const { options, folder, watch } = request
  // Check mode, ad hoc tasks and runs in pods cannot be resumed.
  const isRecorded = folder !== undefined && !options.check && !options.showsResults && !options.on
  if (!isRecorded && options.resume === undefined)
    return { past: undefined, limit: options.limit, record: () => undefined }
  const requested = startOf(request)
  const previousRun =
    options.resume === undefined ? undefined : findPreviousRun(folder, options.resume, requested)
  const start = { ...requested, limit: requested.limit ?? previousRun?.limit }
  return {
    past: previousRun,
    limit: start.limit,
    record(run) {
      const location = isRecorded && run !== undefined ? { folder, run } : undefined
      return location || previousRun ? createResumeRecord(location, start, previousRun, watch) : undefined
    },
  }
}

/** Builds the first line of a run's record from its options. */
function startOf({ plan, options, cwd }: Request): StartLine {
  const { limit, tags, skipTags, startAtTask, extraVars, inventories, playbooks } = options
  return {
    type: 'start',
    v: resumeVersion,
    playbooks,
    inventories: inventories.map((each) => (each.includes(',') ? each : resolve(cwd, each))),
    inventory: inventoryDigest(plan.inventory.beside('all')),
    limit,
    shard: options.shard && shardName(options.shard),
    tags,
    skipTags,
    startAtTask,
    // A run may continue with another output.
    extraVars: checksumsOf(new Map([...extraVars].filter(([name]) => name !== engineVariables.announces))),
  }
}

/** The record that `--resume` reads. It is written during the run, and stripped of its task results on success. */
export interface ResumeRecord extends Reporter {
  readonly progress: Progress
}

/** The location of a run's record. */
interface RecordLocation {
  readonly folder: string
  readonly run: string
}

/**
 * @param location the location of the record; if undefined, nothing is written
 * @param previousRun the resumed run, whose lines are copied to the start of this record
 * @param watch registers a callback for the files that tasks read
 */
function createResumeRecord(
  location: RecordLocation | undefined,
  start: StartLine,
  previousRun: PreviousRun | undefined,
  watch: WatchedFiles['watch'],
): ResumeRecord {
  let file: JournalFile | undefined
  let hasStarted = false
  let stopWatching: (() => void) | undefined
  const write = (line: ResumeLine): void => file?.write(`${JSON.stringify(line)}\n`)
  const begin = (): void => {
    if (!location) return
    try {
      // Ignore write errors, because the journal already warns about a full disk.
      file = openProgress(location.folder, location.run, () => undefined)
    } catch {
      return
    }
    write(start)
    for (const line of previousRun?.lines ?? [])
      if (line.type !== 'file' || previousRun!.changed.length === 0) write(line)
    if (previousRun && previousRun.changed.length > 0)
      for (const host of previousRun.hosts.keys()) write({ type: 'back', host, keep: 0 })
    stopWatching = watch((path) => write({ type: 'file', path, stamp: stampOf(path) }))
  }
  const end = ({ exitCode, stats, remaining }: Extract<RunEvent, { type: 'run_finished' }>): void => {
    const changed = Object.values(stats).some((host) => host.changed > 0)
    const line: ResumeLine = { type: 'end', exitCode, changed }
    write(line)
    file?.close()
    // A successful run is never resumed, so do not keep its task results.
    if (location && exitCode === 0 && !remaining)
      replaceProgress(location.folder, location.run, `${JSON.stringify(start)}\n${JSON.stringify(line)}\n`)
  }
  begin()
  return {
    progress: createProgress(previousRun?.hosts ?? new Map(), comparePaths, write),
    handle(event) {
      if (event.type === 'run_started') hasStarted = true
      if (event.type === 'run_finished') end(event)
    },
    close() {
      stopWatching?.()
      file?.close()
      // Drop the record of a run that was rejected before its first task, so that the previous run stays resumable.
      if (location && !hasStarted) removeProgress(location.folder, location.run)
    },
  }
}
