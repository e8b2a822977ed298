import { closeSync, openSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { replaceFile } from '../replace-file.js'
import { makeDirectory } from '../secrets/make-directory.js'
import type { JournalEvent } from './journal.js'

/** The number of runs to keep. Older runs are deleted when a new one starts. */
const maxRuns = 100

const fileName = /^(\d{4}-\d{2}-\d{2}T\d{2}-\d{2}-\d{2}-\d{3}Z-\d+)\.jsonl$/

/** The journal file of one run. */
export interface JournalFile {
  /** The name of the run: its UTC start time and process ID. */
  readonly run: string
  write(text: string): void
  close(): void
}

/**
 * Creates the journal file for a new run, readable only by its owner. A full disk stops the recording, but not the run.
 * @param fail called once if a write fails
 * @throws Error if the file cannot be created
 */
export function openJournal(folder: string, fail: (reason: string) => void): JournalFile {
  makeDirectory(folder)
  for (const run of journalRuns(folder).slice(maxRuns - 1))
    for (const path of [pathOf(folder, run), progressPath(folder, run)]) rmSync(path, { force: true })
  const run = `${new Date().toISOString().replaceAll(/[:.]/g, '-')}-${process.pid}`
  // No journal event is urgent, so events from many hosts can be batched into one write.
  return batchWrites(openFile(pathOf(folder, run), run, fail), () => true)
}

function openFile(path: string, run: string, fail: (reason: string) => void): JournalFile {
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
        writeFileSync(file, text)
      } catch (error) {
        close()
        fail((error as Error).message)
      }
    },
  }
}

/** Matches the record of an unchanged task. Losing it is harmless, because a resumed run just repeats the task. */
const unchangedRecord = /^\{"type":"done","host":"[^"]*","step":\{"task":"\w*","status":"(?:ok|skipped)"/

/** Opens the `--resume` record, which is stored next to the journal. Writes in the same tick are batched. */
export function openProgress(folder: string, run: string, fail: (reason: string) => void): JournalFile {
  return batchWrites(openFile(progressPath(folder, run), run, fail), (text) => unchangedRecord.test(text))
}

/** Batches writes. @param mayWait whether a text can wait for the next tick, at the risk of being lost on a kill */
function batchWrites(file: JournalFile, mayWait: (text: string) => boolean): JournalFile {
  let buffered = ''
  let isUrgent = false
  const flush = (): void => {
    if (buffered !== '') file.write(buffered)
    buffered = ''
    isUrgent = false
  }
  return {
    run: file.run,
    write(text) {
      if (!isUrgent && !mayWait(text)) {
        isUrgent = true
        queueMicrotask(flush)
      } else if (buffered === '') setImmediate(flush)
      buffered += text
    },
    close() {
      flush()
      file.close()
    },
  }
}

/** Reads the `--resume` record, skipping a truncated line. Returns undefined if the file does not exist. */
export function readProgress(folder: string, run: string): unknown[] | undefined {
  try {
    return linesOf(progressPath(folder, run))
  } catch (error) {
    if ((error as NodeJS.ErrnoException).code === 'ENOENT') return undefined
    throw error
  }
}

/** Overwrites the `--resume` record with this text. If the disk is too full for that, it deletes the record. */
export function replaceProgress(folder: string, run: string, text: string): void {
  try {
    replaceFile(progressPath(folder, run), text, { isDurable: false })
  } catch {
    removeProgress(folder, run)
  }
}

export function removeProgress(folder: string, run: string): void {
  rmSync(progressPath(folder, run), { force: true })
}

function progressPath(folder: string, run: string): string {
  return join(folder, `${run}.resume.jsonl`)
}

/** Returns the names of the recorded runs, newest first. */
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

/** Reads the events of a run, skipping a truncated line. */
export function readJournal(folder: string, run: string): JournalEvent[] {
  return linesOf(pathOf(folder, run)) as JournalEvent[]
}

function linesOf(path: string): unknown[] {
  return readFileSync(path, 'utf8').split('\n').flatMap(parseLine)
}

/** Parses a line and ignores invalid JSON, since a killed run can leave a truncated line. */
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
