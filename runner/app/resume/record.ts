import { comparePaths } from '../../engine/play/walk.js'
import { createProgress, type Progress } from '../../engine/resume/progress.js'
import type { ResumeLine, StartLine } from '../../engine/resume/start.js'
import type { Reporter, RunEvent } from '../../events.js'
import {
  type JournalFile,
  openProgress,
  removeProgress,
  replaceProgress,
} from '../../report/journal-files.js'
import type { PreviousRun } from './find.js'
import { stampOf, type WatchedFiles } from './watch-files.js'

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
 * Opens the record of this run.
 * @param location the location of the record; if undefined, nothing is written
 * @param previousRun the resumed run, whose lines are copied to the start of this record
 * @param watch registers a callback for the files that tasks read
 */
export function createResumeRecord(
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
      // Write errors are ignored, because the journal already warns about a full disk.
      file = openProgress(location.folder, location.run, () => undefined)
    } catch {
      return
    }
    write(start)
    for (const line of previousRun ? inheritedLines(previousRun) : []) write(line)
    stopWatching = watch((path) => write({ type: 'file', path, stamp: stampOf(path) }))
  }
  const end = ({ exitCode, stats, remaining }: Extract<RunEvent, { type: 'run_finished' }>): void => {
    const changed = Object.values(stats).some((host) => host.changed > 0)
    const line: ResumeLine = { type: 'end', exitCode, changed }
    write(line)
    file?.close()
    // A successful run is never resumed, so its task results are not kept.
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
      // A run that was rejected before its first task leaves no record, so that the previous run stays resumable.
      if (location && !hasStarted) removeProgress(location.folder, location.run)
    },
  }
}

/**
 * Returns the lines that a record takes over from the resumed run. If an input has changed since that run, every host starts again,
 * and the old file stamps are dropped. The task lines stay even then, because they show which handlers are still pending.
 */
function inheritedLines({ lines, changed, hosts }: PreviousRun): readonly ResumeLine[] {
  if (changed.length === 0) return lines
  return [...lines.filter((line) => line.type !== 'file'), ...hosts.keys().map(restartLine)]
}

/** Returns the line that sends a host back to its first task: it keeps none of its finished tasks. */
const restartLine = (host: string): ResumeLine => ({ type: 'back', host, keep: 0 })
