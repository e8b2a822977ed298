import { spawn } from 'node:child_process'
import { once } from 'node:events'
import { createInterface } from 'node:readline'
import type { Cluster } from '../driver/cluster.js'
import { logRun } from '../driver/program.js'

/** What a move waits for, in this order. */
export const moments = { copy: /^the copy of/, stop: /^the pods of .* to end$/, start: /^the pods of \S+$/ }

/** Runs a command, and calls `react` with each thing that it waits for. Returns its exit code, or null if it was killed. */
async function watch(
  cluster: Cluster,
  line: string,
  react: (subject: string, kill: (signal: NodeJS.Signals) => void) => void,
): Promise<number | null> {
  const words = [...line.split(' '), '-i', 'inventory.yaml', '--output=jsonl']
  const child = spawn(process.execPath, [cluster.build.program, ...words], {
    cwd: cluster.dir,
    stdio: ['ignore', 'pipe', 'inherit'],
  })
  const log: string[] = []
  createInterface(child.stdout).on('line', (text) => {
    const { type, subject } = JSON.parse(text)
    if (type === 'waiting') react(subject, (signal) => child.kill(signal))
    if (type === 'waiting' || type === 'run_finished' || text.includes('"status":"failed"'))
      log.push(`${new Date().toISOString()} ${subject ?? text}\n`)
  })
  const [code] = await once(child, 'close')
  logRun(cluster.dir, words, log.join(''), `exit code ${code}`)
  return code
}

/** Runs a command, and acts once, at a moment of its first move. */
export function atMoment(
  cluster: Cluster,
  line: string,
  moment: RegExp,
  act: (kill: (signal: NodeJS.Signals) => void) => unknown,
) {
  let isDone = false
  return watch(cluster, line, (subject, kill) => {
    if (isDone || !moment.test(subject)) return
    isDone = true
    act(kill)
  })
}
