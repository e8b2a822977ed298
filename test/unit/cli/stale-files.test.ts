import { existsSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect, it } from 'vitest'
import { runApp } from '../../../runner/app/run.js'
import { parseOptions } from '../../../runner/cli/parse-options.js'
import { play, temporaryFolder } from '../../support/playbook.js'

const site = (task: string): string => `- { hosts: all, gather_facts: false, tasks: [{ ${task} }] }\n`

it.each([
  ['a task fails', 'fail: {}', false],
  ['the playbook has an error', 'no_such_module: {}', false],
  ['nothing fails', 'debug: {}', true],
])('leaves no earlier plan if %s', async (_, task, isWritten) => {
  const cwd = temporaryFolder({ 'site.yaml': site(task), 'plan.md': 'earlier', 'plan.json': 'earlier' })
  const options = parseOptions(['-i', 'h1,', '-c', 'local', '--journal', 'none', join(cwd, 'site.yaml')])
  const [silent, { signal }] = [{ write: () => true }, new AbortController()]
  await runApp(
    { ...options, review: 'show', planOut: 'plan.json', planMarkdown: 'plan.md' },
    {
      stdout: silent,
      stderr: silent,
      colour: false,
      cwd,
      interrupt: () => undefined,
      stop: signal,
      abort: signal,
    },
  ).catch(() => undefined)
  for (const path of [join(cwd, 'plan.md'), join(cwd, 'plan.json')]) {
    expect(existsSync(path)).toBe(isWritten)
    if (isWritten) expect(readFileSync(path, 'utf8')).not.toBe('earlier')
  }
})

it('leaves no earlier report if the run does not start', async () => {
  const dir = temporaryFolder({ 'junit.xml': 'earlier' })
  const ran = await play(site('no_such_module: {}'), { dir, args: ['--report', 'junit=junit.xml'] })
  expect([ran.exitCode, existsSync(join(dir, 'junit.xml'))]).toEqual([1, false])
})

it('refuses an empty password file', async () => {
  const ran = await play(site(`debug: { msg: "{{ lookup('password', 'db') }}" }`), { files: { db: '' } })
  expect([ran.exitCode, ran.messages]).toEqual([2, []])
})
