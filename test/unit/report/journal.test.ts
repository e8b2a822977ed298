import { mkdirSync, readdirSync, readFileSync, statSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { setImmediate } from 'node:timers/promises'
import { describe, expect, it } from 'vitest'
import { journalCommand } from '../../../runner/cli/commands/journal.js'
import { InputError } from '../../../runner/errors.js'
import { createJournal } from '../../../runner/report/journal.js'
import { journalRuns, openJournal, openProgress } from '../../../runner/report/journal-files.js'
import { play, temporaryFolder } from '../../support/playbook.js'
import { eventsOf, result } from './support.js'

/** Returns the output of `tsplay journal`. */
function journalOutput(folder: string, ...argv: readonly string[]): string {
  let text = ''
  const stdout = { write: (chunk: string) => (text += chunk) }
  expect(journalCommand(argv, { stdout, stderr: stdout, cwd: '/', journal: folder, colour: false })).toBe(0)
  return text
}

const failing = `- name: Two steps
  hosts: web
  gather_facts: false
  vars_prompt: [{ name: secret, prompt: secret }]
  tasks:
    - { name: first, command: echo one }
    - { name: hidden, command: echo <%= secret %>, no_log: true }
    - { name: second, shell: 'echo <%= secret %> went wrong >&2; exit 3' }
    - { name: third, command: echo three }
`

describe('the journal', () => {
  it('records the tasks, hosts and failures of a run in private files, without secrets', async () => {
    const dir = temporaryFolder()
    const folder = join(dir, 'state/journal')
    const args = ['--journal', folder]
    await play('- { hosts: web, gather_facts: false, tasks: [{ ping: }] }\n', { dir, args })
    await play(failing, { dir, args, hosts: 2, answers: ['open sesame'] })
    expect([folder, ...readdirSync(folder).map((name) => join(folder, name))].map(modeOf)).toEqual([
      '700',
      ...['600', '600', '600', '600'],
    ])
    const [last, first] = journalRuns(folder)
    const text = journalOutput(folder)
    expect(text).toMatch(/^\S+Z-\d+ {2}exit 2 {2}play\.yaml\n/)
    expect(text).toContain('▶ Two steps  2 hosts')
    expect(text).toContain('  first  changed=2\n')
    expect(text).toMatch(/✖ failed h. h. {2}[^\n]*\n +stderr: \*\*\* went wrong/)
    expect(text).not.toContain('third')
    expect(text).toMatch(/^h1 +: ok=2 +changed=2 .* failed=1 /m)
    expect(readFileSync(join(folder, `${last}.jsonl`), 'utf8')).not.toContain('sesame')
    expect(journalOutput(folder, first!)).toMatch(/exit 0 {2}play\.yaml\n[\s\S]*ping {2}ok=1/)
    expect(journalOutput(folder, '--list').split('\n')).toEqual([
      `${last}  exit 2  play.yaml`,
      `${first}  exit 0  play.yaml`,
      '',
    ])
  })

  it('shows the last task of a killed run', () => {
    const folder = temporaryFolder()
    const file = openJournal(folder, () => undefined)
    const journal = createJournal(file.write)
    for (const event of eventsOf([result('a'), result('b')]).slice(0, 4)) journal.handle(event)
    file.write('{"v":1,"type":"host_fin')
    file.close()
    expect(journalOutput(folder)).toMatch(/^\S+ {2}interrupted {2}play\.yaml\n/)
    expect(journalOutput(folder)).toMatch(
      /the run did not finish; its last task was web : write a file, at 2\S+Z; no result from: b\n$/,
    )
  })

  it('flushes progress immediately after a change, and on the next tick otherwise', async () => {
    const folder = temporaryFolder()
    const file = openProgress(folder, 'run', () => undefined)
    const line = (status: string) => `{"type":"done","host":"a","step":{"task":"0a","status":"${status}"}}\n`
    const written = () => readFileSync(join(folder, 'run.resume.jsonl'), 'utf8')
    file.write(line('ok'))
    await Promise.resolve()
    expect(written()).toBe('')
    file.write(line('changed'))
    await Promise.resolve()
    expect(written()).toBe(line('ok') + line('changed'))
    file.write(line('skipped'))
    await setImmediate()
    expect(written()).toBe(['ok', 'changed', 'skipped'].map(line).join(''))
    file.close()
  })

  it('keeps the truncated output of failures, but no live output, diffs or successful results', () => {
    const lines: string[] = []
    const journal = createJournal((line) => lines.push(line))
    const [, , started] = eventsOf([])
    if (started?.type !== 'task_started') throw new Error('the third event begins the task')
    journal.handle({ type: 'host_output', task: started.task, host: 'a', stream: 'stdout', text: 'live' })
    const long = `begin${'x'.repeat(100_000)}end`
    const differences = [{ subject: '/etc/x', before: 'old', after: 'new' }]
    const failed = result('a', { status: 'failed', message: long, result: { stdout: long, facts: long } })
    for (const each of [failed, result('b', { differences, result: { stdout: 'fine' } })])
      journal.handle({ type: 'host_finished', task: started.task, result: each })
    expect(lines.every((line) => line.length < 10_000)).toBe(true)
    expect(JSON.parse(lines[0]!).result.items).toEqual([
      expect.objectContaining({
        message: expect.stringMatching(/^beginx+…$/),
        result: { stdout: expect.stringMatching(/^…x+end$/) },
      }),
    ])
    expect(lines.join('')).not.toMatch(/live|facts|old|fine/)
  })

  it('provides the failed hosts of the last run for --limit @failed', async () => {
    const dir = temporaryFolder()
    const args = ['--journal', join(dir, 'journal')]
    const tasks = "tasks: [{ name: one, command: 'test <%= own %> != 2' }]"
    const playbook = `- { hosts: web, gather_facts: false, ${tasks} }\n`
    const rerunFailed = () => play(playbook, { dir, args: [...args, '--limit', '@failed'], hosts: 3 })
    expect(await rerunFailed()).toMatchObject({
      exitCode: 6,
      stderr: expect.stringContaining('no run is recorded'),
    })
    expect((await play(playbook, { dir, args, hosts: 3 })).exitCode).toBe(2)
    expect(Object.keys((await rerunFailed()).stats)).toEqual(['h2'])
    await play(playbook, { dir, args: [...args, '-l', 'h1'], hosts: 3 })
    expect(await rerunFailed()).toMatchObject({
      exitCode: 6,
      stderr: expect.stringContaining('no host failed'),
    })
  })

  it('records only the final event once it reaches its size limit', () => {
    const lines: string[] = []
    const journal = createJournal((line) => lines.push(line))
    const events = eventsOf([result('a', { message: 'x'.repeat(2000) })])
    for (let size = 0; size < 20 * 1024 * 1024; size += 2000) journal.handle(events[3]!)
    journal.handle(events.at(-1)!)
    expect(lines.join('').length).toBeLessThan(17 * 1024 * 1024)
    expect(lines.slice(-2).map((line) => JSON.parse(line).type)).toEqual(['message', 'run_finished'])
  })

  it('keeps the last 100 runs, and does not delete other files', () => {
    const folder = temporaryFolder({ 'notes.txt': '' })
    for (let n = 100; n < 220; n++) writeFileSync(join(folder, `2026-01-01T00-00-00-000Z-${n}.jsonl`), '')
    openJournal(folder, () => undefined).close()
    expect(journalRuns(folder)).toHaveLength(100)
    expect(journalRuns(folder).at(-1)).toBe('2026-01-01T00-00-00-000Z-121')
    expect(readdirSync(folder)).toContain('notes.txt')
  })

  it('only warns if it cannot be written, and is disabled by --journal none', async () => {
    const dir = temporaryFolder({ 'a-file': '' })
    const playbook = '- { hosts: web, gather_facts: false, tasks: [{ ping: }] }\n'
    const ran = await play(playbook, { dir, args: ['--journal', 'a-file/journal'] })
    expect(ran.exitCode).toBe(0)
    expect(ran.stderr).toMatch(/^warning: the journal of this run cannot be written: .*a-file/)
    expect(await play(playbook, { dir, args: ['--journal', 'none'] })).toMatchObject({ stderr: '' })
    expect(readdirSync(dir).sort()).toEqual(['a-file', 'inventory.yaml', 'play.yaml'])
  })

  it('reports an input error if the requested run is not recorded', () => {
    const folder = temporaryFolder()
    expect(() => journalOutput(folder)).toThrow(InputError)
    mkdirSync(join(folder, 'x'))
    openJournal(folder, () => undefined).close()
    expect(() => journalOutput(folder, '1999')).toThrow(/no run 1999 is recorded/)
  })
})

const modeOf = (path: string): string => (statSync(path).mode & 0o777).toString(8)

it('the size limit of a journal counts bytes', () => {
  let bytes = 0
  const journal = createJournal((line) => (bytes += Buffer.byteLength(line)))
  for (let count = 0; count < 9000; count++)
    journal.handle({ type: 'message', level: 'warning', text: 'я'.repeat(2000) })
  expect(bytes / 2 ** 20).toBeCloseTo(16, 1)
})
