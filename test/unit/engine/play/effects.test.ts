import { existsSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import { describe, expect, it } from 'vitest'
import { play, temporaryFolder } from '../../../support/playbook.js'

/** Runs the tasks with `DIR` replaced by a new temporary directory. */
async function runTasks(tasks: object[], head = {}, options = {}) {
  const dir = temporaryFolder({ 'next.j2': next, 'host_vars/h1.json': JSON.stringify({ number: next }) })
  const playbook = JSON.stringify([{ hosts: 'web', gather_facts: false, ...head, tasks }])
  const ran = await play(playbook.replaceAll('DIR', dir), { dir, ...options })
  const read = (name: string) =>
    existsSync(join(dir, name)) ? readFileSync(join(dir, name), 'utf8') : undefined
  return { ...ran, read }
}

const password = "{{ lookup('password', 'DIR/password') }}"
const counter = 'echo >>calls; wc -l <calls'
const next = `{{ lookup('pipe', '${counter}') }}`
const stat = { stat: { path: 'DIR/password' }, register: 'found' }
const guard = { assert: { that: 'found.stat.exists' } }
const write = (content: string, name = 'out') => ({ copy: { content, dest: `DIR/${name}` } })

describe('a password lookup', () => {
  it.each([{}, { vars: { ansible_become_password: password } }])(
    'reads the file that an earlier task restores: %j',
    async (head) => {
      const restore = {
        copy: { content: 'restored', dest: 'DIR/password', force: false },
        vars: { ansible_become_password: 'unused' },
      }
      expect((await runTasks([restore, write(password)], head)).read('out')).toBe('restored')
    },
  )

  it('does not create its file before an earlier task checks for it', async () => {
    const { exitCode, read } = await runTasks([stat, guard, write(password)])
    expect([exitCode, read('password')]).toEqual([2, undefined])
  })

  it('creates its file for later tasks', async () => {
    const { exitCode } = await runTasks([
      stat,
      { set_fact: { secret: password } },
      { file: { path: 'DIR/password', mode: '0400' } },
    ])
    expect(exitCode).toBe(0)
  })

  it('is masked when it is the value of a secret variable', async () => {
    const { stdout, read, exitCode } = await runTasks([{ debug: { msg: '{{ ansible_become_password }}' } }], {
      vars: { ansible_become_password: password },
    })
    expect(exitCode).toBe(0)
    expect(stdout).not.toContain(read('password')!.trim())
  })
})

describe.each([
  ['an argument', write(next)],
  ['a variable', write('{{ number }}')],
  ['hostvars', write('{{ hostvars.h1.number }}')],
  ['a template', { template: { src: 'next.j2', dest: 'DIR/out' } }],
  ['a template lookup', write("{{ lookup('template', 'next.j2') }}")],
  ['a lookup that ignores errors', write(`{{ lookup('pipe', '${counter}', errors='ignore') }}`)],
  ['a condition', { ...write('1'), when: 'number | int == 1' }],
  ['the list of a loop', { ...write('{{ item }}'), with_lines: counter }],
  ['a loop label', { ...write('1'), loop: [1], loop_control: { label: next } }],
  ['the environment', { ...write('1'), environment: { N: next } }],
  ['a task name', { name: next, ...write('1') }],
])('a pipe lookup in %s', (_, task) => {
  const head = { vars: { number: next } }

  it('runs once', async () => {
    const { read } = await runTasks([write('changed', 'first'), task], head)
    expect([read('calls'), read('out')]).toEqual(['\n', '1'])
  })

  it('does not run if an earlier task fails', async () => {
    const { exitCode, read } = await runTasks([stat, guard, task], head)
    expect([exitCode, read('calls')]).toEqual([2, undefined])
  })
})

it('reads the new content of a file that an earlier lookup rewrote', async () => {
  const renew = { debug: { msg: "{{ lookup('pipe', 'echo new >token') }}" } }
  const { read } = await runTasks(
    [stat, renew, write("{{ lookup('file', 'DIR/token') }}")],
    {},
    { files: { token: 'old' } },
  )
  expect(read('out')).toBe('new')
})

it('evaluates the items of a loop once, in order', async () => {
  const { read } = await runTasks([{ ...write(next, '{{ item }}'), loop: ['a', 'b', 'c'] }])
  expect(['a', 'b', 'c'].map(read)).toEqual(['1', '2', '3'])
})

it.each([
  ['a lookup', { set_fact: { id: { stdout: next } } }],
  [
    'a command that reports no change',
    { shell: `cd DIR; ${counter}`, register: 'id', changed_when: false, check_mode: false },
  ],
])('runs %s once in each batch, in order', async (_, task) => {
  const { read } = await runTasks(
    [task, write('{{ id.stdout }}', '{{ inventory_hostname }}')],
    { serial: 1 },
    { hosts: 3 },
  )
  expect(['h1', 'h2', 'h3'].map(read)).toEqual(['1', '2', '3'])
})

it.each(['<%= String(Date.now()) %>', "{{ now(fmt='%s') }}999", "{{ '%s' | strftime }}999"])(
  'reads the clock when the task runs, not during prefetch: %s',
  async (time) => {
    const { read } = await runTasks([
      { inspect: { script: 'sleep 1.2; date +%s000 >DIR/before' } },
      write(time),
    ])
    expect(Number(read('out'))).toBeGreaterThanOrEqual(Number(read('before')))
  },
)

it.each([
  [[], '\n'],
  [['--no-prefetch'], undefined],
])('prefetches a probe unless --no-prefetch is given: %j', async (args, probed) => {
  const probe = { inspect: { script: 'echo >>DIR/probed' } }
  const { read } = await runTasks([{ block: [stat, guard, probe], rescue: [{ ping: {} }] }], {}, { args })
  expect(read('probed')).toBe(probed)
})

it.each([
  ["lookup('vars', 'absent', errors='warn')", 'the lookup vars failed'],
  ["lookup('community.general.merge_variables', '^part', override='warn')", 'overrides a value'],
])('warns once for %s', async (call, warning) => {
  const { events, exitCode } = await runTasks([stat, write(`is {{ ${call} }}`)], {
    vars: { part1: { a: 1 }, part2: { a: 2 } },
  })
  expect(exitCode).toBe(0)
  expect(events.filter(({ type }) => type === 'message')).toMatchObject([
    { text: expect.stringContaining(warning) },
  ])
})

it('reports no clock offset when the playbook is slow to load', async () => {
  const { messages } = await play(
    `- { hosts: web, gather_facts: true, tasks: [debug: { msg: "<%= facts.time.offset_ms %>" }] }\n${'- { hosts: web, tasks: [] }\n'.repeat(50)}- import_playbook: slow.yaml`,
    {
      files: {
        'slow.yaml': `- import_playbook: "{{ lookup('pipe', 'sleep 2; echo empty.yaml') }}"`,
        'empty.yaml': '[]',
      },
    },
  )
  expect(messages).toEqual(['h1: 0'])
})

it('reports the results of a serial batch whose trial run was cancelled', async () => {
  // Batches first run concurrently as a trial. The command of h1 cancels the trial while h2 is waiting for its probe.
  const command = { cmd: 'true', creates: "{{ omit if own == 1 else '/' }}" }
  const { trace } = await runTasks([{ debug: { msg: 'first' } }, { command }], { serial: 1 }, { hosts: 2 })
  expect(trace).toEqual(['debug h1: ok', 'command h1: changed', 'debug h2: ok', 'command h2: ok'])
})
