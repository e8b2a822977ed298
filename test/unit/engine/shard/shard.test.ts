import { existsSync } from 'node:fs'
import { join } from 'node:path'
import { describe, expect, it } from 'vitest'
import { shardOf } from '../../../../runner/engine/shard/split.js'
import { play, temporaryFolder } from '../../../support/playbook.js'

const playbookOf = (tasks: string, keywords = '') =>
  `- hosts: all\n  gather_facts: false\n${keywords && `  ${keywords}\n`}  tasks:\n    - ${tasks}\n`

const inShard = (text: string, shard: string, options: Parameters<typeof play>[1] = {}) =>
  play(text, { hosts: 6, ...options, args: ['--shard', shard, ...(options.args ?? [])] })

const hosts = ['h1', 'h2', 'h3', 'h4', 'h5', 'h6']
const hostsOf = (index: number, count: number) => hosts.filter((host) => shardOf(host, count) === index)

describe('assigning hosts to shards', () => {
  it('is stable across releases and machines', () => {
    expect(hosts.map((host) => shardOf(host, 3))).toMatchInlineSnapshot(`
      [
        1,
        2,
        1,
        3,
        2,
        1,
      ]
    `)
  })

  it('is balanced for many hosts', () => {
    const sizes = Array.from({ length: 10 }, () => 0)
    for (let n = 0; n < 10_000; n++) sizes[shardOf(`node-${n}`, 10) - 1]!++
    expect(Math.max(...sizes) / Math.min(...sizes)).toBeLessThan(1.2)
  })

  it('runs each host once, with the same results as an unsharded run', async () => {
    const text = playbookOf(
      'debug: { msg: "<%= [groups.web, ansible_play_hosts_all, hostvars.h1.own + own].join() %>" }',
    )
    const unsharded = await play(text, { hosts: 6 })
    const shards = await Promise.all([1, 2, 3].map((index) => inShard(text, `${index}/3`)))
    expect(shards.flatMap(({ messages }) => messages).sort()).toEqual(unsharded.messages.toSorted())
    expect(shards.flatMap(({ stats }) => Object.entries(stats)).sort()).toEqual(
      Object.entries(unsharded.stats),
    )
  })

  it('keeps a host in its shard with --limit and --list-hosts', async () => {
    const [first] = hostsOf(2, 2)
    expect(Object.keys((await inShard(playbookOf('debug:'), '2/2', { args: ['-l', first!] })).stats)).toEqual(
      [first],
    )
    const { stdout } = await inShard(playbookOf('debug:'), '2/2', { args: ['--list-hosts'] })
    expect(stdout.match(/\bh\d\b/g)).toEqual(hostsOf(2, 2))
  })

  it('exits with 0 for an empty shard, and with 6 if no host matches at all', async () => {
    const empty = `${(shardOf('h1', 2) % 2) + 1}/2`
    expect(await inShard(playbookOf('fail:'), empty, { hosts: 1 })).toMatchObject({ exitCode: 0, trace: [] })
    expect((await inShard(playbookOf('debug:'), empty, { args: ['-l', 'x*'] })).exitCode).toBe(6)
  })

  it('continues with the next play after all hosts of the shard fail in one play', async () => {
    const [bad, good] = hostsOf(1, 2)
    const text = `${playbookOf('fail:').replace('all', `${bad},${hostsOf(2, 2)[0]}`)}${playbookOf('debug: { msg: next }')}`
    const ran = await inShard(text, '1/2')
    expect(ran.messages).toContain(`${good}: next`)
    expect(ran.stderr).toMatch(/play.yaml:5:10: warning: shards do not wait for each other/)
  })

  it.each(['0/2', '3/2', '1', '1/0', 'a/b', '1/2/3'])('rejects --shard %s', async (shard) => {
    expect((await inShard(playbookOf('debug:'), shard)).stderr).toContain('must be I/N with I from 1 to N')
  })
})

describe('validation before a shard connects', () => {
  const setFactPrefix = 'set_fact: { seen: 1 }\n    - '
  it.each([
    ["3:11: error: 'serial'", playbookOf('debug:', 'serial: 2')],
    ["3:24: error: 'max_fail_percentage'", playbookOf('debug:', 'max_fail_percentage: 0')],
    ["3:21: error: 'any_errors_fatal'", playbookOf('debug:', 'any_errors_fatal: true')],
    ["4:27: error: 'run_once'", playbookOf('{ debug:, run_once: true }')],
    ["4:27: error: 'run_once'", playbookOf('{ debug:, run_once: "<%= own > 9 %>" }')],
    ["4:27: error: 'throttle'", playbookOf('{ debug:, throttle: 2 }')],
    ["3:34: error: 'run_once'", playbookOf('debug:', 'handlers: [{ debug:, run_once: 1, name: h }]')],
    ["4:29: error: 'delegate_to'", playbookOf('{ ping:, delegate_to: h1 }')],
    ["4:7: error: 'meta: end_play'", playbookOf('meta: end_play')],
    ["4:7: error: 'group_by'", playbookOf('group_by: { key: k }')],
    ["4:7: error: 'add_host'", playbookOf('add_host: { name: k }')],
    ["4:25: error: reading 'ansible_play_hosts'", playbookOf('debug: { msg: <%= ansible_play_hosts %> }')],
    [
      "5:25: error: reading 'seen' of another host",
      playbookOf(`${setFactPrefix}debug: { msg: <%= hostvars.h1.seen %> }`),
    ],
    [
      "5:25: error: reading 'seen'",
      playbookOf(`${setFactPrefix}debug: { msg: "{{ hostvars[groups['web'][0]]['seen'] }}" }`),
    ],
    [
      "error: reading 'seen'",
      playbookOf(`${setFactPrefix}debug: { msg: "{{ groups.web | map('extract', hostvars, 'seen') }}" }`),
    ],
    [
      "3:18: error: reading 'seen'",
      playbookOf(`${setFactPrefix}debug: { msg: <%= v %> }`, 'vars: { v: <%= hostvars.h1.seen %> }'),
    ],
    [
      "error: reading 'ansible_hostname'",
      playbookOf('setup:\n    - debug: { msg: "{{ hostvars.h1.ansible_hostname }}" }'),
    ],
  ])('reports %s', async (message, text) => {
    const ran = await inShard(text, '1/2')
    expect(ran.stderr).toContain(message)
    expect(ran).toMatchObject({ exitCode: 1, events: [] })
  })

  it('rejects a template that reads the results of another host', async () => {
    const files = { 't.j2': 'a\n{% for h in groups.web %}{{ hostvars[h].seen }}{% endfor %}' }
    const ran = await inShard(
      playbookOf(`${setFactPrefix}template: { src: t.j2, dest: /nowhere/t }`),
      '1/2',
      { files },
    )
    expect(ran.stderr).toContain("t.j2:2:29: error: reading 'seen' of another host")
  })

  it('also applies to an empty shard and to --syntax-check', async () => {
    const ran = await inShard(playbookOf('debug:', 'serial: 1'), '7/999', { args: ['--syntax-check'] })
    expect(ran.exitCode).toBe(1)
  })

  it('rejects more than one playbook', async () => {
    expect((await inShard(playbookOf('debug:'), '1/2', { args: ['play.yaml'] })).stderr).toContain(
      'one playbook',
    )
  })

  it.each([
    ['disabled keywords', playbookOf('{ debug:, run_once: no }', 'serial: 0'), []],
    [
      "reading the host's own results",
      playbookOf(`${setFactPrefix}debug: { msg: "<%= hostvars[inventory_hostname].seen %>" }`),
      [],
    ],
    [
      'reading inventory variables',
      playbookOf(`${setFactPrefix}debug: { msg: "{{ hostvars.h1.own ~ seen }}" }`),
      [],
    ],
    ['a read-only delegated task', playbookOf('{ ping:, delegate_to: h1, changed_when: false }'), []],
    ['delegation to localhost', playbookOf('{ ping:, delegate_to: localhost }'), []],
    [
      'tasks that --skip-tags excludes',
      playbookOf('debug:\n    - { debug:, run_once: true, tags: t }'),
      ['--skip-tags=t'],
    ],
    [
      'plays without hosts',
      playbookOf('debug:') + playbookOf('debug:', 'serial: 1').replace('all', 'x*'),
      [],
    ],
  ])('accepts %s', async (_, text, args) => {
    expect(await inShard(text, '1/2', { args })).toMatchObject({ exitCode: 0, stderr: '' })
  })
})

describe('validation while a shard runs', () => {
  it.each([
    ['a computed name', `<%= hostvars.h1['se' + 'en'] ?? 0 %>`, "'seen' of h1"],
    ['the in operator', `<%= 'seen' in hostvars.h1 %>`, "'seen' of h1"],
    ['an expression with a default filter', `{{ hostvars.h1['se' ~ 'en'] | default(0) }}`, "'seen' of h1"],
    ['a fact with a default', `{{ hostvars.h1['ansible_' ~ 'hostname'] | default(0) }}`, "'facts' of h1"],
    ['a variable that uses a result', '<%= hostvars.h1.derived %>', "'seen' of h1"],
    ['a variable that uses hostvars', '<%= hostvars.h1.mine %>', "'seen' of h1"],
    ['a listing of all its variables', '<%= Object.keys(hostvars.h1) %>', "'hostvars' of h1"],
    ['ansible_play_hosts', `<%= vars['ansible_play_' + 'hosts'] %>`, "'ansible_play_hosts'"],
  ])('fails a task that reads another host through %s', async (_, value, message) => {
    const vars = `vars: { derived: "<%= vars.seen ?? 0 %>", mine: "<%= hostvars[inventory_hostname].seen %>" }`
    const tasks = `set_fact: { seen: 1 }\n    - setup: { gather_subset: '!all' }\n    - debug: { msg: "${value}" }`
    const files = { 'group_vars/all.yaml': vars.replace('vars: ', '') }
    // The read must fail even though h1 is in this shard and has the value.
    const ran = await inShard(playbookOf(tasks), '1/1', { hosts: 2, files })
    expect(ran.stats.h2).toMatchObject({ failed: 1 })
    expect(ran.stdout).toContain(`reading ${message} cannot run in shards`)
  })

  it('rejects reading a variable of another host even if its play names an unknown group', async () => {
    const first = playbookOf(`include_tasks: "{{ 'read' }}.yaml"`).replace('all', 'h2')
    const second = playbookOf('set_fact: { seen: "{{ 1 }}" }').replace('all', 'h1,absent')
    const files = { 'read.yaml': '- debug: { msg: "{{ hostvars.h1.seen | default(0) }}" }\n' }
    const ran = await inShard(first + second, '1/1', { hosts: 2, files })
    expect(ran.stdout).toContain("reading 'seen' of h1 cannot run in shards")
  })

  it('fails an include that contains run_once before running any of its tasks', async () => {
    const dir = temporaryFolder()
    const files = { '1.yaml': `- file: { path: ${dir}/made, state: touch }\n- { debug:, run_once: true }\n` }
    const ran = await inShard(playbookOf('include_tasks: <%= own %>.yaml'), '1/1', { hosts: 1, files, dir })
    expect(ran.stdout).toContain("1.yaml:2:23: error: 'run_once' cannot run in shards")
    expect([ran.exitCode, existsSync(join(dir, 'made'))]).toEqual([2, false])
  })
})

describe('shards that share a journal', () => {
  const text = playbookOf(
    `debug: { msg: first }\n    - fail:\n      when: "!vars.fixed && own !== ${hostsOf(1, 2)[0]![1]}"`,
  )
  const start = async () => {
    const dir = temporaryFolder()
    const run = (...args: string[]) => play(text, { dir, hosts: 6, args: ['--journal', `${dir}/j`, ...args] })
    for (const shard of ['1/2', '2/2']) await run('--shard', shard)
    return run
  }

  it('retry only their own failed hosts', async () => {
    const run = await start()
    const ran = await run('--shard', '1/2', '--limit', '@failed', '-e', 'fixed=1')
    expect(Object.keys(ran.stats)).toEqual(hostsOf(1, 2).slice(1))
    expect((await run('--limit', '@failed')).stderr).toContain('was only shard 1/2')
  })

  it('resume only their own run', async () => {
    const run = await start()
    expect(await run('--shard', '1/2', '--resume')).toMatchObject({ exitCode: 2, messages: [] })
    expect((await run('--resume')).stderr).toContain('give --shard "1/2"')
  })
})
