import { readFileSync } from 'node:fs'
import { relative } from 'node:path'

export interface Results {
  readonly passed: number
  /** The names of the skipped tests. */
  readonly skipped: readonly string[]
  readonly failures: readonly Failure[]
  readonly durations: readonly Duration[]
  /** The files that are left to a run with more tools. Their tests are not counted. */
  readonly postponed: readonly string[]
}

/** What becomes of a file with skipped tests. */
export type SkipRule = 'count' | 'fail' | 'postpone'

interface Duration {
  readonly path: string
  readonly seconds: number
}

interface Failure {
  /** The file and test name, or only the file if it failed outside a test. */
  readonly name: string
  readonly message: string
}

/** The subset of vitest's JSON report that is used here. */
interface JsonReport {
  readonly testResults: readonly {
    readonly name: string
    readonly status: string
    readonly message: string
    readonly startTime: number
    readonly endTime: number
    readonly assertionResults: readonly {
      readonly status: string
      readonly fullName: string
      readonly failureMessages?: readonly string[] | null
    }[]
  }[]
}

type FileResult = JsonReport['testResults'][number]

/** Parses a vitest JSON report. A non-zero exit `status` without any failed test counts as one failure. */
export function readResults(report: string, status: number, rule: SkipRule): Results {
  const exitFailure = { name: 'vitest', message: `ended with exit code ${status}` }
  try {
    const json = JSON.parse(readFileSync(report, 'utf8')) as JsonReport
    const skips = rule === 'fail' ? json.testResults.flatMap(forbiddenSkips) : []
    const isPostponed = (file: FileResult) =>
      rule === 'postpone' && file.status !== 'failed' && skippedIn(file).length > 0
    const counted = json.testResults.filter((file) => !isPostponed(file))
    const failures = json.testResults.flatMap(failuresOf)
    return {
      passed: counted.flatMap((file) => file.assertionResults).filter((test) => test.status === 'passed')
        .length,
      postponed: json.testResults.filter(isPostponed).map(({ name }) => relative('.', name)),
      skipped: counted.flatMap(skippedIn).filter((name) => !skips.some((skip) => skip.name === name)),
      failures: [...(status !== 0 && failures.length === 0 ? [exitFailure] : failures), ...skips],
      durations: json.testResults.map(({ name, startTime, endTime }) => ({
        path: relative('.', name),
        seconds: (endTime - startTime) / 1000,
      })),
    }
  } catch {
    return { passed: 0, skipped: [], failures: [exitFailure], durations: [], postponed: [] }
  }
}

function failuresOf(file: FileResult): Failure[] {
  const path = relative('.', file.name)
  const failed = file.assertionResults.filter((test) => test.status === 'failed')
  if (file.status === 'failed' && failed.length === 0) return [{ name: path, message: file.message }]
  return failed.map((test) => ({
    name: `${path} > ${test.fullName}`,
    message: test.failureMessages?.join('\n') ?? '',
  }))
}

const skippedIn = (file: FileResult): string[] =>
  file.assertionResults
    .filter(({ status }) => !['passed', 'failed'].includes(status))
    .map((test) => `${relative('.', file.name)} > ${test.fullName}`)

/** Files whose skips are not caused by a missing tool, so the setup cannot prevent them. */
const allowedSkips = [
  // Skipped if the machine already has swap or runs systemd.
  'test/processes/modules/system/swap.test.ts',
]

function forbiddenSkips(file: FileResult): Failure[] {
  const path = relative('.', file.name)
  // After a failure, the rest of a file may be skipped.
  if (file.status === 'failed' || allowedSkips.includes(path)) return []
  return skippedIn(file).map((name) => ({ name, message: 'was skipped: is a tool missing?' }))
}

/** Formats a failure as the test name and the first lines of its error. */
export function describeFailure({ name, message }: Failure): string {
  const lines = message.split('\n').filter((line) => !line.includes('node_modules'))
  return [`  ${name}`, ...lines.slice(0, 12).map((line) => `      ${line}`)].join('\n')
}

/** Formats the 15 slowest files. A duration runs from the start of the first test to the end of the last. */
export function describeSlowest({ durations }: Results): string {
  return durations
    .toSorted((a, b) => b.seconds - a.seconds)
    .slice(0, 15)
    .map(({ path, seconds }) => `${seconds.toFixed(0).padStart(6)} s  ${path}`)
    .join('\n')
}
