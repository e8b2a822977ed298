import { existsSync, readdirSync, readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { describe, expect, it } from 'vitest'
import { type PlaybookResult, play, runInFolder, temporaryFolder } from '../../../support/playbook.js'

/** Creates a directory for running and resuming a playbook. Each task that runs appends a line to the file `ran`. */
function createFixture(files: Readonly<Record<string, string>> = {}) {
  const dir = temporaryFolder(files)
  const journal = join(dir, 'journal')
  const run = (playbook: string, ...args: string[]): Promise<PlaybookResult> =>
    play(playbook, { dir, hosts: 2, args: ['--journal', journal, ...args] })
  const records = (): string[] => readdirSync(journal).filter((name) => name.endsWith('.resume.jsonl'))
  return {
    dir,
    journal,
    run,
    resume: (playbook: string, ...args: string[]) => run(playbook, '--resume', ...args),
    /** Returns the tasks that ran since the last call, sorted because hosts run concurrently. */
    ran(): string {
      const path = join(dir, 'ran')
      const lines = existsSync(path) ? readFileSync(path, 'utf8').trim().split('\n').sort() : []
      writeFileSync(path, '')
      return lines.filter(Boolean).join(' ')
    },
    /** Lets the host pass the `gate` task. */
    open: (host: string) => writeFileSync(join(dir, `open-${host}`), ''),
    record: () => readFileSync(join(journal, records().at(-1)!), 'utf8'),
    /** Truncates the journal as if the run had been killed after the last matching line. */
    killAfter(line: RegExp) {
      const path = join(journal, records().at(-1)!)
      const lines = readFileSync(path, 'utf8').split('\n')
      const at = lines.findLastIndex((each) => line.test(each))
      expect(at).toBeGreaterThan(0)
      writeFileSync(path, `${lines.slice(0, at + 1).join('\n')}\n{"type":"done","host":"h1","st`)
    },
  }
}

/** Builds a task that records that it ran. `gate` fails until `open` is called for the host. */
const loggingTask = (name: string, more = ''): string =>
  `{ name: ${name}, shell: "echo ${name}-<%= inventory_hostname %> >> ran"${more} }`
const gate = `{ name: gate, command: "test -e open-<%= inventory_hostname %>", changed_when: false }`

function playbook(tasks: readonly string[], more = ''): string {
  const list = tasks.map((task) => `    - ${task}\n`).join('')
  return `- hosts: web\n  gather_facts: false\n  module_defaults: { shell: { chdir: <%= playbook_dir %> }, command: { chdir: <%= playbook_dir %> } }\n${more}  tasks:\n${list}`
}

const handlers = `  handlers: [${loggingTask('restart')}]\n`

describe('--resume', () => {
  it('reports the task that needs a secret from the earlier run', async () => {
    const fixture = createFixture()
    const site = playbook([
      '{ command: echo example-secret, no_log: true, register: made }',
      '{ name: keep, set_fact: { token: <%= made.stdout %> } }',
      gate,
    ])
    await fixture.run(site)
    const { events, stdout } = await fixture.resume(site, '--limit', 'h1')
    const types = events
      .filter((event) => 'task' in event && event.task?.name === 'keep')
      .map(({ type }) => type)
    expect(types).toEqual(['task_started', 'host_finished', 'task_finished'])
    expect(stdout).toContain("the value of 'made' is not in the journal")
  })

  it('continues at the failed task, restoring results, variables and notified handlers', async () => {
    const fixture = createFixture()
    const site = playbook(
      [
        loggingTask('one', ', register: one, notify: restart'),
        '{ set_fact: { text: "<%= one.rc %> by <%= inventory_hostname %>" } }',
        gate,
        '{ debug: { msg: <%= text %> } }',
      ],
      handlers,
    )
    fixture.open('h2')
    expect((await fixture.run(site)).exitCode).toBe(2)
    expect(fixture.ran()).toBe('one-h1 one-h2 restart-h2')
    fixture.open('h1')
    const resumed = await fixture.resume(site)
    expect(resumed).toMatchObject({ exitCode: 0, messages: ['h1: 0 by h1'] })
    expect(resumed.trace).toEqual(['gate h1: ok', 'debug h1: ok', 'restart h1: changed'])
    expect(fixture.ran()).toBe('restart-h1')
    expect(fixture.record()).not.toContain('by h1')
    expect((await fixture.resume(site)).stderr).toContain('nothing is left to do')
  })

  it('finds the run under another spelling of the path', async () => {
    const fixture = createFixture()
    await fixture.run(playbook([loggingTask('first'), gate]))
    const args = ['-i', join(fixture.dir, 'inventory.yaml'), '--journal', fixture.journal, '--resume']
    const resumed = await runInFolder(fixture.dir, ['./play.yaml', ...args], {})
    expect(resumed.trace.toSorted()).toEqual(['gate h1: failed', 'gate h2: failed'])
  })

  it.each([[[]], [['--limit', '@failed']]])(
    'continues the hosts outside the limit of a resumed run with %j',
    async (args) => {
      const fixture = createFixture()
      const site = playbook([loggingTask('first'), gate, loggingTask('last')])
      await fixture.run(site)
      fixture.ran()
      for (const host of ['h1', 'h2']) fixture.open(host)
      expect((await fixture.resume(site, '--limit', 'h1')).stdout).toContain('--limit excludes them: h2')
      expect(fixture.ran()).toBe('last-h1')
      await fixture.resume(site, ...args)
      expect(fixture.ran()).toBe('last-h2')
      expect((await fixture.resume(site)).stderr).toContain('nothing is left to do')
    },
  )

  it('reruns an interrupted task and reports it as changed if it may have made a change', async () => {
    const fixture = createFixture()
    const write =
      '{ name: write, copy: { content: x, dest: "conf-<%= inventory_hostname %>" }, register: conf, notify: restart }'
    const site = playbook(
      [
        write.replace('conf-', '<%= playbook_dir %>/conf-'),
        loggingTask('reload', ', when: conf.changed'),
        gate,
      ],
      handlers,
    )
    expect((await fixture.run(site)).exitCode).toBe(2)
    expect(fixture.ran()).toBe('reload-h1 reload-h2')
    fixture.killAfter(/"begun"/)
    fixture.open('h1')
    fixture.open('h2')
    const resumed = await fixture.resume(site)
    expect(resumed.trace.slice(0, 2).sort()).toEqual(['write h1: changed', 'write h2: changed'])
    expect(fixture.ran()).toBe('reload-h1 reload-h2 restart-h1 restart-h2')
    const again = await fixture.run(site)
    expect(again).toMatchObject({ exitCode: 0, stats: { h1: { changed: 0 }, h2: { changed: 0 } } })
  })

  it('restarts a failed block after its rescue failed or its always section ran', async () => {
    const fixture = createFixture()
    const block = (more: string): string =>
      playbook([
        loggingTask('before'),
        `{ block: [${loggingTask('first')}, ${gate}, ${loggingTask('last')}], ${more} }`,
        loggingTask('after'),
      ])
    const rescued = block(`rescue: [${loggingTask('rescue')}, { fail: }]`)
    expect((await fixture.run(rescued, '--limit', 'h1')).exitCode).toBe(2)
    expect(fixture.ran()).toBe('before-h1 first-h1 rescue-h1')
    const always = block(`always: [${loggingTask('always')}]`)
    expect((await fixture.run(always, '--limit', 'h2')).exitCode).toBe(2)
    expect(fixture.ran()).toBe('always-h2 before-h2 first-h2')
    fixture.open('h2')
    expect((await fixture.resume(always, '--limit', 'h2')).exitCode).toBe(0)
    expect(fixture.ran()).toBe('after-h2 always-h2 first-h2 last-h2')
  })

  it('does not restart a block that was rescued', async () => {
    const fixture = createFixture()
    const block = `{ block: [${loggingTask('first')}, { name: bad, command: "false" }], rescue: [${loggingTask('rescue')}] }`
    const site = playbook([
      block,
      '{ debug: { msg: <%= ansible_failed_task.name %> } }',
      gate,
      loggingTask('after'),
    ])
    expect((await fixture.run(site)).exitCode).toBe(2)
    fixture.ran()
    fixture.open('h1')
    fixture.open('h2')
    expect((await fixture.resume(site)).exitCode).toBe(0)
    expect(fixture.ran()).toBe('after-h1 after-h2')
  })

  it('reruns unchanged tasks to recover secrets, and reports secrets that it cannot recover', async () => {
    const fixture = createFixture()
    const site = playbook([
      '{ name: read, command: echo sesame-1, changed_when: false, register: read, no_log: true }',
      '{ name: make, command: echo sesame-2, register: made, no_log: true }',
      '{ name: keep, set_fact: { kept: <%= read.stdout %> }, no_log: true }',
      gate,
      '{ name: use, command: "test <%= kept %> = sesame-1" }',
      '{ name: need, command: "echo <%= made.stdout %>" }',
    ])
    await fixture.run(site)
    expect(fixture.record()).not.toContain('sesame')
    fixture.open('h1')
    fixture.open('h2')
    const resumed = await fixture.resume(site)
    expect(resumed.trace).toContain('read h1: ok')
    expect(resumed.trace).toContain('use h1: changed')
    expect(resumed.trace).toContain('need h1: failed')
    expect(resumed.stdout).toContain("the value of 'made' is not in the journal, because it is secret")
    const given = await fixture.resume(site, '-e', '{"made": {"stdout": "x"}}')
    expect(given.exitCode).toBe(0)
    expect(given.trace).not.toContain('use h1: changed')
  })

  it('does not repeat a custom module whose diff has no parameters', async () => {
    const module = `import { defineModule, z } from 'tsplay'
export const always = defineModule({
  name: 'always_changes', doc: { summary: 'Change', examples: [] }, args: z.strictObject({}),
  probe: async () => null, diff: () => ({ summary: ['change'] }), apply: async () => ({}),
})`
    const fixture = createFixture({ 'library/always_changes.ts': module })
    const site = playbook(['{ name: once, always_changes: {}, no_log: true, register: made }', gate])
    const { trace, stderr } = await fixture.run(site)
    expect(trace, stderr).toContain('once h1: changed')
    expect((await fixture.resume(site)).trace).not.toContain('once h1: changed')
  })

  it('restores batches, run_once results, includes, loops, variables and groups', async () => {
    const fixture = createFixture({
      'more.yaml': `- ${loggingTask('more', ', loop: [a, b]')}\n- ${loggingTask('each')}\n`,
      'vars/h1.yaml': 'own: one\n',
      'vars/h2.yaml': 'own: two\n',
    })
    const site = playbook(
      [
        loggingTask('once', ', run_once: true, register: once'),
        '{ include_vars: "<%= inventory_hostname %>.yaml" }',
        '{ group_by: { key: "is_<%= own %>" } }',
        "{ include_tasks: \"<%= once.rc === 0 ? 'more' : 'none' %>.yaml\", loop: [1, 2] }",
        gate,
        '{ debug: { msg: "<%= own %> <%= once.rc %> <%= (groups.is_two ?? []).join() %>" } }',
      ],
      '  serial: 1\n',
    )
    fixture.open('h1')
    expect((await fixture.run(site)).exitCode).toBe(2)
    fixture.ran()
    fixture.open('h2')
    const resumed = await fixture.resume(site)
    expect(resumed).toMatchObject({ exitCode: 0, messages: ['h2: two 0 h2'] })
    expect(resumed.trace).toEqual(['gate h2: ok', 'debug h2: ok'])
    expect(fixture.ran()).toBe('')
  })

  it('reruns all items of a loop interrupted by Ctrl-C, with strategy: free', async () => {
    const fixture = createFixture()
    const loop =
      '{ name: loop, shell: "echo <%= item %>-<%= inventory_hostname %> >> ran; sleep 0.3", loop: [a, b, c] }'
    const site = playbook([loggingTask('one'), loop, loggingTask('two')], '  strategy: free\n')
    const args = ['--journal', fixture.journal]
    const stopped = await play(site, { dir: fixture.dir, hosts: 2, args, interruptAt: '"name":"loop"' })
    expect(stopped.exitCode).toBe(130)
    fixture.ran()
    expect((await fixture.resume(site)).exitCode).toBe(0)
    expect(fixture.ran()).toBe('a-h1 a-h2 b-h1 b-h2 c-h1 c-h2 two-h1 two-h2')
  })

  it('continues at the first edited task, but starts over if another input has changed', async () => {
    const fixture = createFixture({ 'text.ejs': 'one\n' })
    const site = (more: string): string =>
      playbook(
        [
          loggingTask('one'),
          loggingTask('two', `${more}, notify: restart`),
          '{ template: { src: text.ejs, dest: "<%= playbook_dir %>/text-<%= inventory_hostname %>" } }',
          gate,
        ],
        handlers,
      )
    await fixture.run(site(''))
    expect(fixture.ran()).toBe('one-h1 one-h2 two-h1 two-h2')
    await fixture.resume(site(', when: false'))
    expect(fixture.ran()).toBe('')
    writeFileSync(join(fixture.dir, 'text.ejs'), 'two\n')
    fixture.open('h1')
    fixture.open('h2')
    const resumed = await fixture.resume(site(', when: false'))
    expect(resumed.stdout).toMatch(/all tasks run again[^"]*text\.ejs/)
    expect(fixture.ran()).toBe('one-h1 one-h2 restart-h1 restart-h2')
  })

  it.each([
    ['readFile', `{ debug: { msg: "<%= readFile(playbook_dir + '/files/d/a') %>" } }`, 'a'],
    ['a lookup', `{ debug: { msg: "{{ lookup('file', 'd/a') }}" } }`, 'a'],
    ['copy', '{ copy: { src: d, dest: OUT } }', 'a'],
    ['copy', '{ copy: { src: d, dest: OUT } }', 'new'],
    ['synchronize', '{ synchronize: { src: d, dest: OUT } }', 'a'],
    ['assemble', '{ assemble: { src: d, dest: OUT, remote_src: false } }', 'a'],
  ])('notices an edit of what %s read (%#)', async (_, task, edited) => {
    const { dir, run, resume } = createFixture({ 'files/d/a': 'one' })
    const tasks = `[${task.replace('OUT', join(dir, 'out'))}, { fail: { msg: stop } }]`
    const site = `- { hosts: h1, gather_facts: false, tasks: ${tasks} }`
    await run(site)
    expect((await resume(site)).stdout).toContain('tasks that are done: 1 on h1')
    writeFileSync(join(dir, 'files/d', edited), 'two')
    expect((await resume(site)).stdout).toMatch(/all tasks run again[^"]*files\/d/)
  })

  it('repeats `inspect` to get a result that was not stored', async () => {
    const fixture = createFixture()
    const site = playbook([
      '{ inspect: { script: echo example-secret }, no_log: true, register: read }',
      gate,
      `{ assert: { that: "read.stdout === 'example-secret'" } }`,
    ])
    await fixture.run(site, '--limit', 'h1')
    fixture.open('h1')
    expect((await fixture.resume(site)).exitCode).toBe(0)
  })

  it('explains why a run cannot be resumed', async () => {
    const fixture = createFixture()
    const site = playbook([loggingTask('one'), gate])
    const expectRefusal = async (text: string, ...args: string[]): Promise<void> => {
      const { exitCode, stderr } = await fixture.resume(site, ...args)
      expect(stderr).toContain(text)
      expect(exitCode).toBe(1)
    }
    await expectRefusal('no run of this playbook and inventory is recorded')
    await fixture.run(site, '--check')
    await expectRefusal('no run of this playbook and inventory is recorded')
    await fixture.run(site, '-e', 'pin=1234', '--limit', 'h1')
    expect(fixture.record()).not.toContain('1234')
    await expectRefusal('to continue it, give -e pin=… with its value of then')
    await expectRefusal('give no --tags', '--tags', 'all', '-e', 'pin=1234')
    expect(Object.keys((await fixture.resume(site, '-e', 'pin=1234')).stats)).toEqual(['h1'])
    const run = readdirSync(fixture.journal).findLast((name) => name.endsWith('.resume.jsonl'))
    writeFileSync(join(fixture.journal, run!), '')
    await expectRefusal('does not have what is needed to continue it')
    await expectRefusal('no run 2020-01-01 is recorded', '2020-01-01')
  })
})

describe('a run_once result in the journal', () => {
  const site = `- hosts: web
  gather_facts: false
  tasks:
    - { shell: 'echo once >><%= playbook_dir %>/ran; echo shared-$((1 + 1))', run_once: true, register: once }
    - command: test -e <%= playbook_dir %>/open-h1
    - debug: { msg: <%= once.stdout %> }
`
  const runUntilFailure = async () => {
    const fixture = createFixture()
    const run = (...args: string[]) =>
      play(site, { dir: fixture.dir, hosts: 4, args: ['--journal', fixture.journal, ...args] })
    await run()
    expect(fixture.ran()).toBe('once')
    fixture.open('h1')
    const expectResumed = async () => {
      expect((await run('--resume')).messages.toSorted()).toEqual([1, 2, 3, 4].map((n) => `h${n}: shared-2`))
      expect(fixture.ran()).toBe('')
    }
    return { ground: fixture, expectResumed }
  }

  it('is not stored once per host, but is restored on all hosts', async () => {
    const { ground, expectResumed } = await runUntilFailure()
    expect(ground.record().match(/"stdout":"shared-2"/g)).toHaveLength(2)
    await expectResumed()
  })

  it('can be read from format 1, which stores it once per host', async () => {
    const { ground, expectResumed } = await runUntilFailure()
    const lines = ground
      .record()
      .trim()
      .split('\n')
      .map((line) => JSON.parse(line))
    const { vars } = lines.find((line) => line.step?.vars).step
    const old = lines.map(({ sameVars, ...line }) => ({
      ...line,
      ...(line.v && { v: 1 }),
      ...(sameVars && { step: { ...line.step, vars } }),
    }))
    const path = join(
      ground.journal,
      readdirSync(ground.journal).find((name) => name.endsWith('.resume.jsonl'))!,
    )
    writeFileSync(path, old.map((line) => `${JSON.stringify(line)}\n`).join(''))
    await expectResumed()
  })
})
