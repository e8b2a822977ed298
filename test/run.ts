import { spawn } from 'node:child_process'
import { once } from 'node:events'
import { appendFileSync, mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { comparisons } from './differential/comparisons.js'
import { labDown } from './lab/lab.js'
import { missingRequirements } from './lab/requirements.js'
import { realLabDir, registry } from './real/registry.js'
import { describeFailure, describeSlowest, type Results, readResults, type SkipRule } from './results.js'

/**
 * `tsx test/run.ts TIER [ARGUMENT…]` runs the tests of a tier; CONTRIBUTING.md describes them. With TSPLAY_NO_SKIPS=1,
 * skipped tests fail. With TSPLAY_POSTPONE=FILE, the files that skip a test are not counted, and are appended to FILE for another run.
 * The last line is `N passed, N failed, N skipped`.
 */

/** One run of a project of vitest.config.ts. */
interface Stage {
  readonly project: string
  /** Parts of the paths of the files to run. Default: all. */
  readonly files?: readonly string[]
  /** Set for a file that reads arguments, and may run for hours. */
  readonly arguments?: readonly string[]
}

const forbidsSkips = process.env.TSPLAY_NO_SKIPS === '1'
const postponedList = process.env.TSPLAY_POSTPONE
const skipRule: SkipRule = postponedList ? 'postpone' : forbidsSkips ? 'fail' : 'count'

function compareStages([name = '', ...rest]: readonly string[]): Stage[] {
  const isNamed = Object.hasOwn(comparisons, name)
  return (isNamed ? [name] : ['projects', 'keywords', 'templates']).map((each) => ({
    project: 'compare',
    files: [comparisons[each]!],
    arguments: isNamed ? rest : [name, ...rest].filter(Boolean),
  }))
}

/** The stages run in turn: a lab can stall the programs of `processes` for seconds, whose swap test changes the machine. */
function stagesOf(tier: string | undefined, words: readonly string[]): Stage[] {
  if (tier === 'real') return [{ project: 'real', arguments: words }]
  if (tier === 'compare') return compareStages(words)
  const projects = tier === 'lab' ? ['integration', 'lab'] : ['unit', 'processes']
  return projects.map((project) => ({ project, files: words }))
}

async function runStage(stage: Stage): Promise<Results> {
  const folder = mkdtempSync(join(tmpdir(), 'tsplay-test-'))
  const report = join(folder, 'report.json')
  try {
    const args = [
      join(import.meta.dirname, '../node_modules/vitest/vitest.mjs'),
      'run',
      `--project=${stage.project}`,
      '--passWithNoTests',
      ...(stage.arguments ? ['--reporter=verbose', '--disable-console-intercept'] : ['--reporter=default']),
      '--reporter=json',
      `--outputFile.json=${report}`,
      ...(stage.files ?? []),
    ]
    // Extra CA certificates double the start time of Node.js, and no test needs them.
    const { NODE_EXTRA_CA_CERTS: _, ...inherited } = process.env
    // scripts/setup.sh has built the program.
    const env = {
      ...inherited,
      TSPLAY_BUILT: '1',
      TSPLAY_TEST_ARGUMENTS: JSON.stringify(stage.arguments ?? []),
    }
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
      if (stage.project === 'real' && !stage.arguments?.includes('--keep')) await labDown(realLabDir())
      rmSync(folder, { recursive: true, force: true })
      process.exit(130)
    }
    return readResults(report, status ?? 1, skipRule)
  } finally {
    rmSync(folder, { recursive: true, force: true })
  }
}

function withoutLab(missing: readonly string[]): Results {
  const test = { name: 'the tests on the hosts of the lab', message: missing.join('\n') }
  return {
    passed: 0,
    skipped: forbidsSkips ? [] : [`${test.name}: ${missing.join('; ')}`],
    failures: forbidsSkips ? [test] : [],
    durations: [],
    postponed: [],
  }
}

async function runTier(stages: readonly Stage[]): Promise<void> {
  const usesLab = stages.some(({ project }) => project === 'lab')
  const missing = usesLab ? missingRequirements() : []
  // Build the lab's images while other tests run. A failure is ignored here, because the lab setup reports it later.
  if (usesLab && missing.length === 0)
    spawn('npx', ['tsx', 'test/lab/prepare.ts', '13'], { stdio: 'ignore' }).unref()
  const results: Results[] = []
  for (const stage of stages) {
    const start = Date.now()
    const result = stage.project === 'lab' && missing.length > 0 ? withoutLab(missing) : await runStage(stage)
    const seconds = Math.round((Date.now() - start) / 1000)
    if (!stage.arguments && result.durations.length > 0)
      console.log(`\n${stage.project} took ${seconds} s. The slowest files:\n${describeSlowest(result)}`)
    results.push(result)
  }
  const passed = results.reduce((total, each) => total + each.passed, 0)
  const skipped = results.flatMap((each) => each.skipped)
  const failures = results.flatMap((each) => each.failures)
  const postponed = results.flatMap((each) => each.postponed)
  if (postponedList) appendFileSync(postponedList, postponed.map((path) => `${path}\n`).join(''))
  if (postponed.length > 0) console.log(`\n${postponed.length} files skip tests, and are not counted.`)
  if (skipped.length > 0) console.log(`\nSkipped:\n${skipped.map((name) => `  ${name}`).join('\n')}`)
  // Print the failures last, because logs are often read from the end.
  if (failures.length > 0) console.log(`\nFailed:\n${failures.map(describeFailure).join('\n')}`)
  console.log(`\n${passed} passed, ${failures.length} failed, ${skipped.length} skipped`)
  process.exitCode = failures.length > 0 || passed === 0 ? 1 : 0
}

const [tier, ...words] = process.argv.slice(2)
if (tier === 'real' && words.length === 0)
  for (const [name, { needs }] of Object.entries(registry)) console.log([name, ...needs].join(' '))
else await runTier(stagesOf(tier, words))
