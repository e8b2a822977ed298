import { accessSync, constants, existsSync, mkdirSync, realpathSync, statSync } from 'node:fs'
import { dirname, resolve } from 'node:path'
import { InputError } from '../../errors.js'
import type { Reporter } from '../../events.js'
import { isStream, replaceFile } from '../../replace-file.js'
import { createHtmlReport } from './html.js'
import { createJunitReport } from './junit.js'
import type { CreateReport } from './report-file.js'
import { createTraceReport } from './trace.js'

const kinds: Readonly<Record<ReportKind, CreateReport>> = {
  junit: createJunitReport,
  trace: createTraceReport,
  html: createHtmlReport,
}

export type ReportKind = 'junit' | 'trace' | 'html'

/** A requested report and its output path. */
export interface ReportRequest {
  readonly kind: ReportKind
  readonly path: string
}

/**
 * Creates a reporter that writes its file when the run ends.
 * @param fail called if writing the file fails at that point
 * @throws InputError before the run if the path is not writable
 */
export function openReport(
  { kind, path }: ReportRequest,
  cwd: string,
  fail: (text: string) => void,
): Reporter {
  const file = resolve(cwd, path)
  const problem = problemOf(file)
  if (problem !== undefined)
    throw new InputError([{ code: 'option', message: `--report: ${path} cannot be written: ${problem}` }])
  const report = kinds[kind](Date.now)
  return {
    handle: report.handle,
    close() {
      try {
        replaceFile(file, report.text(), { mode: 0o666 })
      } catch (error) {
        fail(`${(error as Error).message}\n`)
      }
    },
  }
}

function problemOf(file: string): string | undefined {
  try {
    // Avoid `recursive`: it makes Node.js loop forever if mkdir fails with ENOENT, as it does under /proc.
    if (!existsSync(dirname(file))) mkdirSync(dirname(file))
    const found = statSync(file, { throwIfNoEntry: false })
    if (found?.isDirectory()) return 'it is a directory'
    if (found) accessSync(file, constants.W_OK)
    if (!isStream(file, found)) accessSync(dirname(found ? realpathSync(file) : file), constants.W_OK)
    return undefined
  } catch (error) {
    return (error as Error).message
  }
}
