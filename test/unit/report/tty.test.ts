import { ProcessOutput } from 'listr2'
import { expect, it, onTestFinished, vi } from 'vitest'
import { createTtyReporter } from '../../../runner/report/tty.js'
import { eventsOf, result } from './support.js'

/** Starts a play on a terminal whose clock the test moves. */
async function startPlay() {
  vi.useFakeTimers({ toFake: ['setInterval', 'clearInterval', 'performance'] })
  vi.stubEnv('LISTR_FORCE_TTY', '1')
  vi.spyOn(process.stdout, 'write').mockReturnValue(true)
  const redraws = vi.spyOn(ProcessOutput.prototype, 'update').mock.calls
  const written: string[] = []
  const reporter = createTtyReporter({ colour: false, verbosity: 0, write: (text) => written.push(text) })
  onTestFinished(async () => {
    await reporter.close?.()
    vi.useRealTimers()
    vi.unstubAllEnvs()
    vi.restoreAllMocks()
  })
  const events = eventsOf([result('a'), result('b', { status: 'ok' })])
  reporter.handle(events[1]!)
  await vi.waitUntil(() => redraws.length > 0, { timeout: 30_000 })
  /** Sends the four events of a task. */
  const runTask = (): void => {
    for (const event of events.slice(2, 6)) reporter.handle(event)
  }
  return { reporter, redraws, written, runTask }
}

it('redraws by the clock during 10,000 events, and writes each result once', async () => {
  const { reporter, redraws, written, runTask } = await startPlay()
  for (let task = 1; task <= 2500; task++) {
    runTask()
    if (task % 250 === 0) await vi.advanceTimersByTimeAsync(100)
  }
  await expect.poll(() => written.length).toBeGreaterThan(1)
  await reporter.close?.()
  expect(redraws.length).toBeLessThan(50)
  expect(redraws.join()).toContain('Everything  web : write a file')
  expect(redraws.filter(([frame]) => frame.includes('\n'))).toEqual([])
  expect(written.join('')).toMatch(
    /^❯ Everything\n( {2}~ web : write a file {2}a\n){2500}✔ Everything +2 hosts .*\n$/,
  )
})

it('writes earlier results before a prompt, and nothing until it is answered', async () => {
  const { reporter, redraws, written, runTask } = await startPlay()
  runTask()
  const resume = await reporter.suspend!()
  const before = redraws.length
  runTask()
  await vi.advanceTimersByTimeAsync(1000)
  const during = [written.length, redraws.length]
  resume()
  expect(during).toEqual([1, before])
  await vi.advanceTimersByTimeAsync(1000)
  expect(written).toHaveLength(2)
})
