import { spawn } from 'node:child_process'
import { existsSync, readFileSync } from 'node:fs'
import { join, resolve } from 'node:path'
import { createInterface } from 'node:readline'
import { readAnsibleSettings } from '../../runner/app/options/ansible-settings.js'
import { runApp } from '../../runner/app/run.js'
import { parseOptions } from '../../runner/cli/parse-options.js'
import { InputError } from '../../runner/errors.js'
import type { RunEvent } from '../../runner/events.js'
import type { Outcome, Program, Result } from './project.js'

const python = resolve(import.meta.dirname, '../../.lab-ansible/bin/python')

export const tsplay: Program = async (cwd, args) => {
  const results: Result[] = []
  let [step, recap, failures] = [0, {}, '']
  const { exitCode, messages } = await tsplayEvents(cwd, args, (event) => {
    if (event.type === 'task_started') step++
    if (event.type === 'run_finished') recap = event.stats
    if (event.type !== 'host_finished' || event.result.status === 'skipped') return
    const { task, result } = event
    const done = result.items.filter(({ status }) => status === 'ok' || status === 'changed')
    for (const item of result.items)
      if (item.status === 'failed') failures += `${task.name}: ${item.message}\n`
    const says = task.module === 'debug' ? done.map((item) => item.result.msg) : []
    results.push({
      step,
      task: task.name,
      module: task.module,
      host: result.host,
      status: result.status,
      says,
    })
  })
  return { results, recap, exitCode, messages: messages + failures }
}

/** Runs tsplay in this process, and passes its events to `listener`. */
export async function tsplayEvents(
  cwd: string,
  args: readonly string[],
  listener: (event: RunEvent) => void,
) {
  let messages = ''
  const write = (text: string): void => {
    messages += text
  }
  const handle = (event: RunEvent): void => {
    if (event.type === 'message') write(`${event.text}\n`)
    listener(event)
  }
  const neverAborted = new AbortController().signal
  const context = {
    stdout: { write },
    stderr: { write },
    colour: false,
    cwd,
    stop: neverAborted,
    abort: neverAborted,
  }
  try {
    const options = parseOptions([...args], readAnsibleSettings({}, cwd))
    const exitCode = await runApp(options, { ...context, reporter: { handle }, interrupt: () => undefined })
    return { exitCode, messages }
  } catch (error) {
    if (!(error instanceof InputError)) throw error
    return { exitCode: error.exitCode, messages: error.message }
  }
}

export interface AnsibleRunner {
  readonly run: Program
  close(): void
}

/** Runs ansible-core through judge.py. Ansible reads ansible.cfg only at startup, so each distinct config gets its own process. */
export function startAnsible(hasWorkers = false): AnsibleRunner {
  const start = (cwd: string) => {
    if (!existsSync(python)) throw new Error('ansible-core is missing: run sh scripts/setup-ansible.sh')
    const child = spawn(
      python,
      [join(import.meta.dirname, 'judge.py'), ...(hasWorkers ? ['--workers'] : [])],
      {
        env: {
          PATH: process.env.PATH,
          LC_ALL: 'C.UTF-8',
          ANSIBLE_CONFIG: join(cwd, 'ansible.cfg'),
          ANSIBLE_PYTHON_INTERPRETER: python,
          ANSIBLE_PIPELINING: '1',
          PYTHONWARNINGS: 'ignore',
        },
        stdio: ['pipe', 'pipe', 'inherit'],
      },
    )
    return { child, answers: createInterface({ input: child.stdout })[Symbol.asyncIterator]() }
  }
  const runners = new Map<unknown, ReturnType<typeof start>>()
  return {
    async run(cwd, args, { files }) {
      const settings = files['ansible.cfg'] ?? ''
      const runner = runners.get(settings) ?? start(cwd)
      runners.set(settings, runner)
      const log = join(cwd, 'ansible.log')
      runner.child.stdin.write(`${JSON.stringify({ cwd, args, log })}\n`)
      const outcome: Outcome = JSON.parse((await runner.answers.next()).value!)
      const recap = Object.entries(outcome.recap).map(([host, all]) => [
        host,
        { ...all, failed: all.failures },
      ])
      return { ...outcome, recap: Object.fromEntries(recap), messages: readFileSync(log, 'utf8') }
    },
    close() {
      for (const { child } of runners.values()) child.stdin.end()
    },
  }
}
