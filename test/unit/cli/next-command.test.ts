import { spawnSync } from 'node:child_process'
import { expect, it } from 'vitest'
import { nextCommand } from '../../../runner/app/next-command.js'
import { emptyStats } from '../../../runner/engine/host/stats.js'
import { nextLine } from '../../../runner/report/recap.js'
import { play } from '../../support/playbook.js'

const failed = { ...emptyStats(), failed: 1 }
const runFinished = (overrides: object = {}) => ({
  type: 'run_finished' as const,
  stats: { a: failed, b: emptyStats() },
  exitCode: 2,
  complete: true,
  durationMs: 1,
  check: false,
  ...overrides,
})

it('replaces any --limit with --limit @failed', () => {
  const next = 'tsplay -i hosts.yaml site.yaml --limit @failed'
  for (const limit of [[], ['-l', 'web'], ['--limit', 'web'], ['--limit=web'], ['-lweb']])
    expect(nextCommand(['-i', 'hosts.yaml', ...limit, 'site.yaml'], runFinished())).toBe(next)
})

it('repeats the command unchanged if the run was incomplete or all hosts failed', () => {
  const argv = ['-i', 'hosts.yaml', '-l', 'web', 'site.yaml']
  const same = 'tsplay -i hosts.yaml -l web site.yaml'
  expect(nextCommand(argv, runFinished({ complete: false }))).toBe(same)
  expect(nextCommand(argv, runFinished({ stats: { a: failed } }))).toBe(same)
  expect(nextCommand(argv, runFinished({ exitCode: 130, complete: false, stats: { a: emptyStats() } }))).toBe(
    same,
  )
})

it('does not suggest @failed without a journal', () => {
  expect(nextCommand(['site.yaml'], runFinished(), false, false)).toBe('tsplay site.yaml')
})

it('suggests --resume if the progress of the hosts was recorded', () => {
  const next = 'tsplay -i hosts.yaml site.yaml --resume'
  for (const extraArgs of [[], ['--resume'], ['--resume', '2026-01-31'], ['--resume=last'], ['-l', 'web']])
    expect(nextCommand(['-i', 'hosts.yaml', ...extraArgs, 'site.yaml'], runFinished(), true)).toBe(next)
})

it('says "to try again" if nothing was changed', () => {
  const lines = (changed: number, next: string) =>
    nextLine({ next, stats: { a: { ...failed, changed }, b: emptyStats() } })
  expect(lines(0, 'tsplay site.yaml')).toBe('to try again: tsplay site.yaml')
  expect(lines(1, 'tsplay site.yaml')).toBe('to continue from here: tsplay site.yaml')
  expect(lines(0, 'tsplay site.yaml --resume')).toBe('to continue from here: tsplay site.yaml --resume')
})

it('suggests nothing if no work is left', () => {
  expect(nextCommand([], runFinished({ exitCode: 0 }))).toBeUndefined()
  expect(nextCommand([], runFinished({ exitCode: 3 }))).toBeUndefined()
})

it.each([
  [['a b'], "'a b'"],
  [['-i', 'web ansible_password=open,'], "-i 'web ansible_password=***,'"],
  [['--vault-password-file=secrets/file', '-bvv', '-lweb'], '--vault-password-file=secrets/file -bvv -lweb'],
  [['-e', 'pw=open'], '-e pw=<pw>'],
  [['-e', 'sqlite=stop backup=backups/a from=x:pw@y'], '-e sqlite=stop -e backup=backups/a -e from=<from>'],
  [['-bvepw=open', 'site.yaml'], '-bv -e pw=<pw> site.yaml'],
  [
    ['--extra-vars=a="b c" k3s_version=v1.35.5+k3s1 debug=true'],
    '-e a=<a> -e k3s_version=v1.35.5+k3s1 -e debug=true',
  ],
  [['-e', '{"dsn": "db://me:open@db"}', '-e', '@vars/all.yaml'], '-e <variables> -e @vars/all.yaml'],
  [['-e', 'pin: 1234'], '-e <variables>'],
  [['web', '-m', 'shell', '-a', 'mysql -popen', '-b'], 'web -m shell -a <args> -b'],
  [['--ssh-common-args', '-o ProxyCommand="login open"', '--check'], '--ssh-common-args <args> --check'],
])('quotes arguments and masks free text that may contain a secret: %j', (words, shown) => {
  expect(nextCommand(words, runFinished({ complete: false }))).toBe(`tsplay ${shown}`)
})

it('a suggestion with placeholders runs nothing when pasted into a shell', () => {
  const line = nextCommand(['-e', 'pw=open', '-a', 'x', 'site.yaml'], runFinished())!
  const { status, stdout } = spawnSync('sh', ['-c', `tsplay() { echo ran; }\n${line}`], { encoding: 'utf8' })
  expect([status === 0, stdout]).toEqual([false, ''])
})

it.each([
  [true, ''],
  [false, 'any_errors_fatal: true, '],
  [false, 'serial: 1, '],
])('run_finished reports whether the other hosts completed: %s with %s', async (complete, keyword) => {
  const tasks = `[{ name: one, command: "test <%= own %> != 1" }, { name: two, ping: }]`
  const ran = await play(`- { hosts: web, ${keyword}gather_facts: false, tasks: ${tasks} }\n`, { hosts: 2 })
  expect(ran.events.at(-1)).toMatchObject({ type: 'run_finished', exitCode: 2, complete })
})
