import { existsSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { expect, it, onTestFinished, vi } from 'vitest'
import { runApp } from '../../../runner/app/run.js'
import { playbookRun } from '../../../runner/cli/commands/playbook.js'
import { playbookCommand } from '../../../runner/cli/playbook-commands.js'
import * as disk from '../../../runner/disk.js'
import { temporaryFolder } from '../../support/playbook.js'

const applyRun = (argv: string[]) => playbookRun(playbookCommand('apply')!, argv, process.cwd())

it('the real run inherits no host, group or variable from check mode', async () => {
  const dir = mkdtempSync(join(tmpdir(), 'tsplay-review-'))
  onTestFinished(() => rmSync(dir, { recursive: true }))
  const playbook = `
- hosts: a
  gather_facts: false
  tasks:
    - add_host: { name: b, groups: former }
      when: ansible_check_mode
    - add_host: { name: a, predicted: true }
      when: ansible_check_mode
    - group_by: { key: real }
    - copy: { content: "<%= [groups.all, groups.former, vars.predicted].join('|') %>", dest: ${dir}/seen }
`
  writeFileSync(join(dir, 'apply.yaml'), playbook)
  const [stream, { signal }] = [{ write: () => undefined }, new AbortController()]
  const context = { stdout: stream, stderr: stream, colour: false, cwd: dir, interrupt: () => undefined }
  const { options } = applyRun(['-i', 'a,', '-c', 'local', '--yes'])
  const playbooks = [join(dir, 'apply.yaml')]
  expect(await runApp({ ...options, playbooks }, { ...context, stop: signal, abort: signal })).toBe(0)
  expect(readFileSync(join(dir, 'seen'), 'utf8')).toBe('a||')
})

it('hashes a source once for the plan and the run', async () => {
  const cwd = temporaryFolder({
    input: 'x'.repeat(2 ** 21),
    'apply.yaml':
      '- hosts: a\n  gather_facts: false\n  tasks:\n    - copy: { src: input, dest: <%= playbook_dir %>/out }\n',
  })
  const open = vi.spyOn(disk, 'open')
  onTestFinished(() => open.mockRestore())
  const [stream, { signal }] = [{ write: () => undefined }, new AbortController()]
  const context = { stdout: stream, stderr: stream, colour: false, cwd, interrupt: () => undefined }
  const { options } = applyRun(['-i', 'a,', '-c', 'local', '--yes'])
  await runApp(
    { ...options, playbooks: [join(cwd, 'apply.yaml')] },
    { ...context, stop: signal, abort: signal },
  )
  expect(readFileSync(join(cwd, 'out'))).toHaveLength(2 ** 21)
  // The upload opens it too.
  expect(open.mock.calls.filter(([path]) => path === join(cwd, 'input'))).toHaveLength(2)
})

it.each(['src: input', `content: "<%= readFile(playbook_dir + '/input') %>"`])(
  'a file that is read by %s and changes during the question stops the run',
  async (source) => {
    const task = `copy: { ${source}, dest: <%= playbook_dir %>/out }`
    const cwd = temporaryFolder({
      input: 'approved',
      'apply.yaml': `- hosts: a\n  gather_facts: false\n  tasks:\n    - ${task}\n`,
    })
    const ask = async () => {
      writeFileSync(join(cwd, 'input'), 'edited')
      return 'yes'
    }
    let output = ''
    const [stream, { signal }] = [{ write: (text: string) => (output += text) }, new AbortController()]
    const context = {
      stdout: stream,
      stderr: stream,
      colour: false,
      cwd,
      ask,
      interrupt: () => undefined,
      stop: signal,
      abort: signal,
    }
    const { options } = applyRun(['-i', 'a,', '-c', 'local'])
    expect(await runApp({ ...options, playbooks: [join(cwd, 'apply.yaml')] }, context)).toBe(3)
    expect(output).toContain('input has changed since the question')
    expect(existsSync(join(cwd, 'out'))).toBe(false)
  },
)
