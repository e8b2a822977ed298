import { spawn } from 'node:child_process'
import { once } from 'node:events'
import { mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { labDown } from './lab/lab.js'
import { labDir } from './lab/paths.js'
import { missingRequirements } from './lab/requirements.js'
import { comparisonProjects, scenarioProjects } from './projects.js'
import { describeFailure, describeSlowest, type Results, readResults } from './results.js'

/**
 * `tsx test/run.ts PROJECT… [-- ARGUMENT…]` runs projects of vitest.config.ts in sequence; `A+B` runs two in parallel. Run `processes`
 * alone: a lab can stall its programs for seconds, and its swap test changes the machine. Lab projects that cannot
 * run here are skipped with a reason. With TSPLAY_NO_SKIPS=1, skipped tests fail. The last line is `N passed, N failed, N skipped`.
 */

const argv = process.argv.slice(2)
const stages = argv.includes('--') ? argv.slice(0, argv.indexOf('--')) : argv
const testArguments = argv.slice(stages.length + 1)
const isLong = (project: string): boolean => project in scenarioProjects || project in comparisonProjects
const needsLab = (project: string): boolean => ['smoke', 'lab', 'nightly'].includes(project)

const forbidsSkips = process.env.TSPLAY_NO_SKIPS === '1'

async function runProject(project: string): Promise<Results> {
  const folder = mkdtempSync(join(tmpdir(), 'tsplay-test-'))
  const report = join(folder, 'report.json')
  try {
    const args = [
      join(import.meta.dirname, '../node_modules/vitest/vitest.mjs'),
      'run',
      '--project',
      project,
      ...(isLong(project) ? ['--reporter=verbose', '--disable-console-intercept'] : ['--reporter=default']),
      '--reporter=json',
      `--outputFile.json=${report}`,
    ]
    // Extra CA certificates double the start time of Node.js, and no test needs them.
    const { NODE_EXTRA_CA_CERTS: _, ...inherited } = process.env
    // scripts/setup.sh has built the program.
    const env = { ...inherited, TSPLAY_BUILT: '1', TSPLAY_TEST_ARGUMENTS: JSON.stringify(testArguments) }
    const vitest = spawn(process.execPath, args, { stdio: ['ignore', 'inherit', 'inherit'], env })
    const ended = once(vitest, 'exit')
    let isInterrupted = false
    for (const signal of ['SIGINT', 'SIGTERM'] as const)
      process.once(signal, () => {
        isInterrupted = true
        vitest.kill(signal)
      })
    const [status] = await ended
    if (isInterrupted) {
      // An interrupted vitest runs no hooks.
      if (project in scenarioProjects && !testArguments.includes('--keep'))
        await labDown(`${labDir()}-${project}`)
      rmSync(folder, { recursive: true, force: true })
      process.exit(130)
    }
    return readResults(report, status ?? 1, forbidsSkips)
  } finally {
    rmSync(folder, { recursive: true, force: true })
  }
}

async function main(): Promise<void> {
  const usesLab = !stages.every(isLong)
  const missing = usesLab ? missingRequirements() : []
  // Build the lab's images while other tests run. A failure is ignored here, because the lab setup reports it later.
  const moreReleases = stages.some((stage) => /lab|nightly/.test(stage)) ? ['13'] : []
  if (usesLab && missing.length === 0)
    spawn('npx', ['tsx', 'test/lab/prepare.ts', ...moreReleases], { stdio: 'ignore' }).unref()
  const results: Results[] = []
  for (const stage of stages) {
    const projects = stage.split('+').filter((project) => missing.length === 0 || !needsLab(project))
    const start = Date.now()
    const ofStage = await Promise.all(projects.map(runProject))
    const seconds = Math.round((Date.now() - start) / 1000)
    if (!projects.every(isLong))
      console.log(`\n${stage} took ${seconds} s. The slowest files:\n${describeSlowest(ofStage)}`)
    results.push(...ofStage)
  }
  if (missing.length > 0) {
    console.log('\nskipped: the lab tests, which run on real hosts. Missing here:')
    for (const line of missing) console.log(`  - ${line}`)
    const failures = forbidsSkips ? [{ name: 'the lab', message: missing.join('\n') }] : []
    results.push({ passed: 0, skipped: 1 - failures.length, failures, durations: [] })
  }
  const sum = (key: 'passed' | 'skipped'): number => results.reduce((total, each) => total + each[key], 0)
  const failures = results.flatMap((each) => each.failures)
  // Print the failures last, because logs are often read from the end.
  if (failures.length > 0) console.log(`\nFailed:\n${failures.map(describeFailure).join('\n')}`)
  console.log(`\n${sum('passed')} passed, ${failures.length} failed, ${sum('skipped')} skipped`)
  process.exitCode = failures.length > 0 || sum('passed') === 0 ? 1 : 0
}

await main()
