import { readFileSync } from 'node:fs'
import { userInfo } from 'node:os'
import { join } from 'node:path'
import { describe, expect, it } from 'vitest'
import { createHostRun } from '../../../../runner/engine/host/host.js'
import { createPrefetcher } from '../../../../runner/engine/play/prefetch.js'
import type { Step } from '../../../../runner/engine/play/walk.js'
import { AllowedEffects } from '../../../../runner/expression/effects.js'
import { stat } from '../../../../runner/modules/files/stat.js'
import type { Task } from '../../../../runner/playbook/plays.js'
import { play, temporaryFolder } from '../../../support/playbook.js'

/** A module that logs each probe and each change on the host. */
const noteModule = `const { defineModule, z } = require('tsplay')
exports.note = defineModule({
  name: 'note',
  doc: { summary: 'Note what happens', examples: [] },
  args: z.strictObject({ name: z.coerce.string(), log: z.string(), change: z.boolean().default(false), fail: z.boolean().default(false) }),
  canPrefetch: true,
  probe: (host, { name, log, fail }) =>
    host.query({ body: 'printf "%s\\\\n" "$name" >>"$log"; [ "$fail" = false ]', vars: { name, log, fail: String(fail) } }),
  diff: (args) => (args.change ? { summary: ['change'], data: undefined } : undefined),
  apply: async (host, { name, log }) => {
    await host.run({ body: 'printf "+%s\\\\n" "$name" >>"$log"', vars: { name, log } })
    return {}
  },
  result: ({ name }) => ({ name }),
})`

/** Runs the tasks and returns the result with the log: `a` means that task a was probed, `+a` that it made a change. */
async function runAndReadLog(
  tasks: readonly string[],
  files: Readonly<Record<string, string>> = {},
  hosts = 1,
) {
  const dir = temporaryFolder({ 'library/note.js': noteModule, ...files })
  const log = join(dir, 'log')
  const ran = await play(
    `- hosts: web\n  gather_facts: false\n  module_defaults: { note: { log: ${log} } }\n  tasks:\n${tasks.map((task) => `    - ${task}\n`).join('')}`,
    { dir, hosts },
  )
  expect(ran.stderr).toBe('')
  return { ...ran, log: readFileSync(log, 'utf8').trim().split('\n').join(' ') }
}

const noteTasks = (...names: string[]) => names.map((name) => `note: { name: ${name} }`)

describe('prefetching', () => {
  it('probes upcoming tasks early, and probes them again after a change', async () => {
    const { log, stats } = await runAndReadLog([
      'note: { name: a }',
      'note: { name: b, change: true }',
      ...noteTasks('c', 'd', 'e'),
    ])
    // Four tasks are probed at first. After the change, the window shrinks to one task and then grows again.
    expect(log).toBe('a b c d +b c d e')
    expect(stats.h1).toMatchObject({ ok: 5, changed: 1 })
  })

  it('probes again after a change on another host', async () => {
    const { log } = await runAndReadLog(
      ["note: { name: <%= 'a' + own %>, change: <%= own === 1 %> }", "note: { name: <%= 'b' + own %> }"],
      {},
      2,
    )
    expect(log.split(' ').toSorted()).toEqual(['+a1', 'a1', 'a2', 'b1', 'b1', 'b2', 'b2'])
  })

  it('reevaluates the conditions of tasks and includes after another host sets a variable', async () => {
    const tasks = [
      'note: { name: a }',
      "set_fact: { go: <%= inventory_hostname === 'h2' %> }",
      '{ include_tasks: more.yaml, when: hostvars.h2.go ?? false }',
      '{ note: { name: c }, when: hostvars.h2.go ?? false }',
      "{ include_tasks: more.yaml, when: inventory_hostname === 'h3' }",
      "{ note: { name: d }, when: inventory_hostname === 'h3' }",
    ]
    const { log, stats } = await runAndReadLog(tasks, { 'more.yaml': '- note: { name: b }\n' }, 2)
    expect(log.split(' ').toSorted()).toEqual(['a', 'a', 'b', 'b', 'c', 'c'])
    expect(stats.h1).toMatchObject({ ok: 5, skipped: 2 })
  })

  it('looks past tasks that only read variables', async () => {
    const { log } = await runAndReadLog([
      'note: { name: a }',
      'assert: { that: inventory_hostname.length > 0 }',
      'debug: { msg: here }',
      'fail:\n      when: false',
      'note: { name: b, change: true }',
      'note: { name: c }',
    ])
    expect(log).toBe('a b c +b c')
  })

  it('probes again after a task fails', async () => {
    const { log } = await runAndReadLog([
      'note: { name: a }',
      'assert: { that: inventory_hostname.length === 0 }\n      ignore_errors: true',
      'note: { name: b }',
      'debug: { msg: here }\n      register: said',
      'note: { name: c }',
    ])
    expect(log).toBe('a b c b c')
  })

  it('looks past tasks that set variables, but defers the tasks that read them', async () => {
    const { log, trace } = await runAndReadLog([
      'note: { name: a }\n      register: one',
      'set_fact: { x: <%= one.name %>x }',
      'note: { name: <%= x %> }',
      'note: { name: b }',
      "note: { name: c }\n      when: vars.one?.name === 'a'",
      'note: { name: d }',
    ])
    // Two of the first four probes depend on variables that are not set yet.
    expect(log).toBe('a b d ax c')
    expect(trace.every((line) => line.endsWith('ok'))).toBe(true)
  })

  it('looks past a skipped set_fact', async () => {
    const { log } = await runAndReadLog([
      'set_fact: { x: 1 }',
      'note: { name: a }',
      'set_fact: { x: 2 }\n      when: x !== 1',
      'note: { name: "b<%= x %>", change: true }',
      'note: { name: c }',
    ])
    expect(log).toBe('a b1 c +b1 c')
  })

  it('looks past a failed probe when failed_when is false', async () => {
    const { log } = await runAndReadLog([
      'note: { name: a }',
      'note: { name: b, fail: true }\n      failed_when: false',
      'note: { name: c }',
    ])
    expect(log).toBe('a b c b')
  })

  it('uses a variable that another host set after the prefetch', async () => {
    const { log } = await runAndReadLog(
      [
        'note: { name: <%= inventory_hostname %>a }\n      when: own === 2',
        'note: { name: "<%= hostvars.h2.seen?.name ?? 0 %>" }\n      when: own === 1',
        'note: { name: b }\n      when: own === 2\n      register: seen',
        'note: { name: "<%= hostvars.h2.seen?.name ?? 0 %>" }\n      when: own === 1',
      ],
      {},
      2,
    )
    expect(
      log
        .split(' ')
        .filter((name) => /^[0b]$/.test(name))
        .toSorted(),
    ).toEqual(['0', 'b', 'b'])
  })

  it('looks past skipped tasks, into includes, and through all loop items', async () => {
    const { log, trace } = await runAndReadLog(
      [
        'note: { name: a }',
        'shell: exit 1\n      when: false',
        'include_tasks: i.yaml\n      when: false',
        'command: "false"\n      loop: []',
        'include_tasks: i.yaml\n      when: own === 1',
        'note: { name: c, change: true }',
        'note: { name: d }',
      ],
      { 'i.yaml': '- note: { name: "b<%= item %>" }\n  loop: [1, 2]\n' },
    )
    expect(log).toBe('a b1 b2 c d +c d')
    expect(trace.filter((line) => line.endsWith('skipped'))).toHaveLength(3)
  })

  it('stops at a set_fact with a templated variable name', async () => {
    const { log, trace } = await runAndReadLog(
      ['note: { name: a }', 'include_tasks: j.yml', 'note: { name: <%= vars.seen_x %> }'],
      {
        'j.yml': `- note: { name: b }\n- set_fact: { "seen_{{ 'x' }}": new }\n- note: { name: "{{ seen_x }}" }\n- set_fact: { "seen_{{ 'x' }}": newer }\n`,
      },
    )
    expect(log).toBe('a b new newer')
    expect(trace.filter((line) => line.endsWith('failed'))).toEqual([])
  })

  it('works in check mode when conditions depend on predicted results', async () => {
    const dir = temporaryFolder({ 'i.yaml': '- ping:\n' })
    const { trace, exitCode, stderr } = await play(
      `- hosts: web
  gather_facts: false
  tasks:
    - { command: 'true', register: said }
    - stat: { path: /none }
    - stat: { path: /none }
      when: said.rc === 0
    - { command: 'true', loop: '<%= said.stdout_lines %>' }
    - include_tasks: i.yaml
      when: said.rc === 0
`,
      { dir, args: ['--check'] },
    )
    expect(stderr).toBe('')
    expect(trace.map((line) => line.split(' ').at(-1))).toEqual([
      'changed',
      'ok',
      ...Array(3).fill('unknown'),
    ])
    expect(exitCode).toBe(0)
  })

  it('looks past a task whose condition cannot be evaluated yet', async () => {
    const { log } = await runAndReadLog([
      'note: { name: a }\n      register: one',
      'note: { name: x, change: true }\n      when: one.name === one.name + ""',
      'note: { name: b }',
    ])
    expect(log).toBe('a b x +x b')
  })

  it('looks into roles and blocks', async () => {
    const { log, trace } = await runAndReadLog(
      [
        'import_role: { name: r }',
        'block: [{ note: { name: b } }]\n      always: [{ note: { name: c, change: true } }]',
        'note: { name: d }',
      ],
      { 'roles/r/tasks/main.yaml': '- note: { name: a }\n' },
    )
    expect(log).toBe('a b c d +c d')
    expect(trace.map((line) => line.split(' ').at(-1))).toEqual(['ok', 'ok', 'changed', 'ok'])
  })

  it('does not report a prefetched task that never runs', async () => {
    const { log, trace, messages } = await runAndReadLog([
      'block: [{ note: { name: a, fail: true } }, { note: { name: b } }]\n      rescue: [{ debug: { msg: saved } }]',
      'note: { name: c }',
    ])
    expect(log).toBe('a b c c')
    expect(trace).toEqual(['note h1: failed', 'debug h1: ok', 'note h1: ok'])
    expect(messages).toEqual(['h1: saved'])
  })

  it('defers tasks whose arguments depend on earlier results', async () => {
    const { log, messages, exitCode } = await runAndReadLog([
      'note: { name: a }\n      register: one',
      'note: { name: <%= one.name %>b }\n      register: two',
      "note: { name: c }\n      when: two.name === 'ab'",
      'debug: { msg: <%= two.name %> }',
    ])
    expect(log).toBe('a ab c')
    expect(messages).toEqual(['h1: ab'])
    expect(exitCode).toBe(0)
  })

  it('reports a template error only when its task runs', async () => {
    const { trace, exitCode } = await runAndReadLog([
      'note: { name: a }',
      'note: { name: "<%= [].a.b %>" }\n      ignore_errors: true',
      ...noteTasks('c'),
    ])
    expect(trace).toEqual(['note h1: ok', 'note h1: failed', 'note h1: ok'])
    expect(exitCode).toBe(0)
  })

  it('repeats a failed probe when its task runs', async () => {
    const { log, trace } = await runAndReadLog([
      'note: { name: a }',
      'note: { name: b, fail: true }\n      ignore_errors: true',
      ...noteTasks('c'),
    ])
    expect(log).toBe('a b c b c')
    expect(trace).toEqual(['note h1: ok', 'note h1: failed', 'note h1: ok'])
  })

  it('stops at tasks that are not plain probes', async () => {
    for (const middleTask of [
      'shell: echo s >><%= log %>\n      changed_when: false\n      vars: { log: <%= playbook_dir %>/log }',
      'note: { name: s }\n      delegate_to: h1',
      'note: { name: s }\n      run_once: true',
      `note: { name: s }\n      remote_user: ${userInfo().username}`,
      'note: { name: s }\n      until: true',
      'note: { name: <%= item %> }\n      loop: [s]',
      'set_fact: { x: 1 }',
      'meta: noop',
      'include_tasks: s.yaml',
    ]) {
      const tasks = [...noteTasks('a'), middleTask, 'note: { name: b, change: true }', ...noteTasks('c')]
      const { log } = await runAndReadLog(tasks, { 's.yaml': '- note: { name: s }\n' })
      // If c had been prefetched before the change, it would appear before +b.
      expect(log, middleTask).toMatch(/^a (s )?b (c )?\+b c$/)
      expect(log.indexOf('s'), middleTask).toBeLessThan(log.indexOf('b'))
    }
  })

  it('does not probe the tasks after a flush while its handlers are running', async () => {
    const dir = temporaryFolder({ 'library/note.js': noteModule })
    const log = join(dir, 'log')
    await play(
      `- hosts: web
  gather_facts: false
  module_defaults: { note: { log: ${log} } }
  tasks:
    - note: { name: a, change: true }
      notify: [one, two]
    - meta: flush_handlers
    - note: { name: b }
  handlers:
    - { name: one, note: { name: one } }
    - { name: two, note: { name: two, change: true } }
`,
      { dir },
    )
    expect(readFileSync(log, 'utf8').trim().split('\n').join(' ')).toBe('a +a one two +two b')
  })

  it('uses the variables of each iteration of a looped include', async () => {
    const { log } = await runAndReadLog(['include_tasks: { file: i.yaml }\n      loop: [1, 2]'], {
      'i.yaml': '- note: { name: "<%= item %>a" }\n- note: { name: "<%= item %>b" }\n',
    })
    expect(log).toBe('1a 1b 2a 2b')
  })
})

describe('createPrefetcher', () => {
  const task = (id: number, register?: string): Task => ({
    kind: 'task',
    id,
    order: id,
    action: { kind: 'module', module: stat, args: constantArgs, argumentNames: [], parts: [] },
    keywords: { environment: [], when: [], tags: [], module_defaults: new Map(), notify: [] },
    loopControl: { loopVar: 'item' },
    notify: [],
    layers: [],
    span: undefined as never,
    listen: [],
    register,
  })
  const constantArgs = { names: new Set<string>(), evaluate: () => ({}) }
  const ok = { result: { status: 'ok' }, applied: false } as never
  const changed = { result: { status: 'changed' }, applied: true } as never

  function setUp(hosts = 1) {
    const clock = { now: 0 }
    const nodes = Array.from({ length: 40 }, (_, id) => task(id))
    const layers: Step['layers'] = []
    const stepAt = (at: number): Step => ({
      what: nodes[at]!,
      path: [at],
      layers,
      rescuable: false,
      handler: false,
      always: false,
      forced: false,
      remaining: { nodes, from: at + 1, always: false, layers },
    })
    const prefetcher = createPrefetcher(hosts, new AllowedEffects(), () => clock.now)
    const host = createHostRun('h')
    const read = (at: number): number[] => {
      const started: number[] = []
      prefetcher.start(stepAt(at), nodes[at]!, host, {
        included: () => [],
        skipResult: () => undefined,
        isEmpty: () => false,
        executorOf: () => 'host',
        async begin({ task: { id } }, { onVariable }) {
          started.push(id)
          onVariable(`asked${id}`)
          return { finish: async () => undefined as never }
        },
      })
      return started
    }
    const take = (at: number, step = stepAt(at)) => prefetcher.take(step, nodes[at]!, host) !== undefined
    return { prefetcher, nodes, read, take, clock, stepAt }
  }

  it('returns a prefetched result once, for the same iteration, until it expires', () => {
    const { read, take, clock, stepAt } = setUp()
    expect(read(0)).toEqual([1, 2, 3])
    expect(take(1, { ...stepAt(1), layers: [{ name: 'loop-vars', vars: new Map() }] })).toBe(false)
    expect(take(1)).toBe(true)
    expect(take(1)).toBe(false)
    clock.now = 10_000
    expect(take(2)).toBe(false)
  })

  it('grows the window up to a limit, and resets it after a change', () => {
    const { prefetcher, nodes, read, take } = setUp()
    expect(read(0)).toHaveLength(3)
    expect(read(4)).toHaveLength(7)
    expect(read(12)).toHaveLength(15)
    // Tasks up to 27 are already prefetched.
    expect(read(20)).toEqual([28, 29, 30, 31, 32, 33, 34, 35])
    prefetcher.finished(nodes[20]!, ok)
    expect(take(21)).toBe(true)
    prefetcher.finished(nodes[21]!, changed)
    expect(take(22)).toBe(false)
    expect(read(22)).toEqual([])
    expect(read(23)).toEqual([24])
  })

  it('resets the window after a result has expired', () => {
    const { read, take, clock } = setUp()
    expect(read(0)).toEqual([1, 2, 3])
    clock.now = 10_000
    expect(take(1)).toBe(false)
    expect(read(1)).toEqual([])
    expect(read(2)).toEqual([3])
  })

  it('uses a smaller window for more hosts, to limit memory', () => {
    const many = setUp(500)
    expect(many.read(0)).toHaveLength(3)
    expect(many.read(4)).toHaveLength(3)
    expect(setUp(5000).read(0)).toEqual([])
  })

  it('discards all results on invalidate', () => {
    const { prefetcher, read, take } = setUp()
    expect(read(0)).toHaveLength(3)
    prefetcher.invalidate()
    expect(take(1)).toBe(false)
  })

  it('discards a result when a variable that it read is set', () => {
    const { prefetcher, nodes, read, take } = setUp()
    nodes[0] = task(0, 'asked2')
    // Task 2 depends on a variable that is not set yet, so one more task is prefetched.
    expect(read(0)).toEqual([1, 2, 3, 4])
    prefetcher.finished(nodes[0], ok)
    expect([take(1), take(2), take(3)]).toEqual([true, false, true])
    // A result is also discarded when recordVariablesSet reports one of its variables.
    nodes[4] = task(4, 'other')
    expect(read(4)).toHaveLength(7)
    prefetcher.recordVariablesSet(['asked5'])
    expect([take(5), take(6)]).toEqual([false, true])
  })
})
