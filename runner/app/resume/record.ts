import { resolve } from 'node:path'
import { comparePaths } from '../../engine/play/walk.js'
import { inventoryDigest } from '../../engine/resume/fingerprint.js'
import { createProgress, type Progress } from '../../engine/resume/progress.js'
import { checksOf, type ResumeLine, resumeVersion, type StartLine } from '../../engine/resume/start.js'
import { shardName } from '../../engine/shard/split.js'
import type { Reporter, RunEvent } from '../../events.js'
import type { Plan } from '../../plan/plays.js'
import {
  type JournalFile,
  openProgress,
  removeProgress,
  replaceProgress,
} from '../../report/journal-files.js'
import type { AppOptions } from '../options/options.js'
import { findPast, type Past } from './find.js'
import { stampOf, type WatchedFiles } from './watch-files.js'

/** What is known of a run before its first host. */
interface Request {
  readonly plan: Plan
  readonly options: AppOptions
  readonly cwd: string
  /** Of the journal. */
  readonly folder: string | undefined
  /** Tells which files tasks read. */
  readonly watch: WatchedFiles['watch']
}

/**
 * The run that `--resume` continues, and the record of this one, by its name in the journal.
 * @throws InputError where it cannot be continued
 */
export function prepareResume(request: Request): {
  readonly past: Past | undefined
  /** That of the run that is continued, unless there is another one now. */
  readonly limit: string | undefined
  record(run: string | undefined): ResumeRecord | undefined
} {
  const { options, folder, watch } = request
  // A check, a single task and pods leave nothing to continue.
  const isRecorded = folder !== undefined && !options.check && !options.showsResults && !options.on
  if (!isRecorded && options.resume === undefined)
    return { past: undefined, limit: options.limit, record: () => undefined }
  const asked = startOf(request)
  const past = options.resume === undefined ? undefined : findPast(folder, options.resume, asked)
  const start = { ...asked, limit: asked.limit ?? past?.limit }
  return {
    past,
    limit: start.limit,
    record(run) {
      const place = isRecorded && run !== undefined ? { folder, run } : undefined
      return place || past ? createResumeRecord(place, start, past, watch) : undefined
    },
  }
}

/** What a run is asked for, as the first line of its record has it. */
function startOf({ plan, options, cwd }: Request): StartLine {
  const { limit, tags, skipTags, startAtTask, extraVars, inventories, playbooks } = options
  return {
    type: 'start',
    v: resumeVersion,
    playbooks,
    inventories: inventories.map((each) => (each.includes(',') ? each : resolve(cwd, each))),
    inventory: inventoryDigest(plan.inventory),
    limit,
    shard: options.shard && shardName(options.shard),
    tags,
    skipTags,
    startAtTask,
    extraVars: checksOf(extraVars),
  }
}

/** The record from which `--resume` continues a run: written while it goes on, and emptied when nothing is left to do. */
export interface ResumeRecord extends Reporter {
  readonly progress: Progress
}

/** Where the record of a run is. */
interface Place {
  readonly folder: string
  readonly run: string
}

/**
 * @param place without one, nothing is written
 * @param past the run that is continued: its record is the beginning of this one
 * @param watch tells which files tasks read
 */
function createResumeRecord(
  place: Place | undefined,
  start: StartLine,
  past: Past | undefined,
  watch: WatchedFiles['watch'],
): ResumeRecord {
  let file: JournalFile | undefined
  let hasStarted = false
  const write = (line: ResumeLine): void => file?.write(`${JSON.stringify(line)}\n`)
  const begin = (): void => {
    if (!place) return
    try {
      // What the disk has no room for, the journal has told already.
      file = openProgress(place.folder, place.run, () => undefined)
    } catch {
      return
    }
    write(start)
    for (const line of past?.lines ?? []) if (line.type !== 'file' || past!.changed.length === 0) write(line)
    if (past && past.changed.length > 0)
      for (const host of past.hosts.keys()) write({ type: 'back', host, keep: 0 })
    watch((path) => write({ type: 'file', path, stamp: stampOf(path) }))
  }
  const end = ({ exitCode, stats }: Extract<RunEvent, { type: 'run_finished' }>): void => {
    const changed = Object.values(stats).some((host) => host.changed > 0)
    const line: ResumeLine = { type: 'end', exitCode, changed }
    write(line)
    file?.close()
    // Results of tasks are kept no longer than they are needed.
    if (place && exitCode === 0)
      replaceProgress(place.folder, place.run, `${JSON.stringify(start)}\n${JSON.stringify(line)}\n`)
  }
  begin()
  return {
    progress: createProgress(past?.hosts ?? new Map(), comparePaths, write),
    handle(event) {
      if (event.type === 'run_started') hasStarted = true
      if (event.type === 'run_finished') end(event)
    },
    close() {
      file?.close()
      // It was refused before its first task: an earlier run is still the last one.
      if (place && !hasStarted) removeProgress(place.folder, place.run)
    },
  }
}
