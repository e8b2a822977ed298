import { closeSync, openSync, readdirSync, readFileSync, rmSync, writeFileSync, writeSync } from 'node:fs'
import { join } from 'node:path'
import { makeDirectory } from '../secrets/make-directory.js'
import type { JournalEvent } from './journal.js'

/** Runs that are kept; with each new one the oldest goes. */
const mostRuns = 100

const fileName = /^(\d{4}-\d{2}-\d{2}T\d{2}-\d{2}-\d{2}-\d{3}Z-\d+)\.jsonl$/

/** The file of one run. */
export interface JournalFile {
  /** The name of the run: its time (UTC) and process. */
  readonly run: string
  write(text: string): void
  close(): void
}

/**
 * Makes the file of a run that begins, which its user alone can read. A disk that is full ends the record, not the run.
 * @param fail told once, where nothing more can be recorded
 * @throws Error of the file system, where none can be made
 */
export function openJournal(folder: string, fail: (why: string) => void): JournalFile {
  makeDirectory(folder)
  for (const run of journalRuns(folder).slice(mostRuns - 1))
    for (const path of [pathOf(folder, run), progressPath(folder, run)]) rmSync(path, { force: true })
  const run = `${new Date().toISOString().replaceAll(/[:.]/g, '-')}-${process.pid}`
  // Nothing waits for it: what happens at about the same time on many hosts is one write.
  return gathering(openFile(pathOf(folder, run), run, fail), () => true)
}

function openFile(path: string, run: string, fail: (why: string) => void): JournalFile {
  let file: number | undefined = openSync(path, 'a', 0o600)
  const close = (): void => {
    if (file !== undefined) closeSync(file)
    file = undefined
  }
  return {
    run,
    close,
    write(text) {
      if (file === undefined) return
      try {
        writeSync(file, text)
      } catch (error) {
        close()
        fail((error as Error).message)
      }
    },
  }
}

/** That a task found nothing to change: without it, a resumed run does the task again. */
const harmless = /^\{"type":"done","host":"[^"]*","step":\{"task":"\w*","status":"(?:ok|skipped)"/

/** What `--resume` needs of a run stands beside its journal. What is written in one go of the program is one write. */
export function openProgress(folder: string, run: string, fail: (why: string) => void): JournalFile {
  return gathering(openFile(progressPath(folder, run), run, fail), (text) => harmless.test(text))
}

/** @param mayWait whether a text may be lost if the program is killed at this moment: it waits for what else happens just now */
function gathering(file: JournalFile, mayWait: (text: string) => boolean): JournalFile {
  let waiting = ''
  let isUrgent = false
  const flush = (): void => {
    if (waiting !== '') file.write(waiting)
    waiting = ''
    isUrgent = false
  }
  return {
    run: file.run,
    write(text) {
      if (!isUrgent && !mayWait(text)) {
        isUrgent = true
        queueMicrotask(flush)
      } else if (waiting === '') setImmediate(flush)
      waiting += text
    },
    close() {
      flush()
      file.close()
    },
  }
}

/** The lines of that file, without one that was cut off; nothing where there is none. */
export function readProgress(folder: string, run: string): unknown[] | undefined {
  try {
    return linesOf(progressPath(folder, run))
  } catch (error) {
    if ((error as NodeJS.ErrnoException).code === 'ENOENT') return undefined
    throw error
  }
}

/** Puts these lines in the place of all others. */
export function replaceProgress(folder: string, run: string, text: string): void {
  writeFileSync(progressPath(folder, run), text, { mode: 0o600 })
}

export function removeProgress(folder: string, run: string): void {
  rmSync(progressPath(folder, run), { force: true })
}

function progressPath(folder: string, run: string): string {
  return join(folder, `${run}.resume.jsonl`)
}

/** The runs that are recorded, by name, the latest first. */
export function journalRuns(folder: string): string[] {
  try {
    return readdirSync(folder)
      .flatMap((name) => fileName.exec(name)?.[1] ?? [])
      .sort()
      .reverse()
  } catch {
    return []
  }
}

/** What a run recorded; a line that was cut off is left out. */
export function readJournal(folder: string, run: string): JournalEvent[] {
  return linesOf(pathOf(folder, run)) as JournalEvent[]
}

function linesOf(path: string): unknown[] {
  return readFileSync(path, 'utf8').split('\n').flatMap(parseLine)
}

/** A line may have been cut off anywhere when the run was killed. */
function parseLine(line: string): unknown[] {
  try {
    return [JSON.parse(line)]
  } catch {
    return []
  }
}

function pathOf(folder: string, run: string): string {
  return join(folder, `${run}.jsonl`)
}

/** Matches the name of a run in the journal. */
export const runName = /^\d{4}-\d{2}-\d{2}(?:T[\w-]*)?$|\.jsonl$/
