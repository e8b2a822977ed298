import { readdirSync, readFileSync, utimesSync } from 'node:fs'
import { join } from 'node:path'
import { expect, it } from 'vitest'
import { closingLine } from '../../../../runner/report/recap.js'
import { play, temporaryFolder } from '../../../support/playbook.js'

const site = (...tasks: readonly string[]): string =>
  `# tsplay: jinja\n- hosts: web\n  gather_facts: false\n  tasks:\n${tasks.map((task) => `    - ${task}\n`).join('')}`

it('refuses to give cut output to a task', async () => {
  const ran = await play(
    site(
      `{ shell: "printf %11000000s x", register: r }`,
      'debug: { msg: "{{ r.rc }} {{ r is changed }}" }',
      'debug: { msg: "{{ r.stdout_lines | default([]) | length }}" }',
    ),
  )
  expect([ran.messages, ran.exitCode]).toEqual([['h1: 0 True'], 2])
  expect(ran.stdout.includes("stdout_lines of 'shell' cannot be read")).toBe(true)
})

it('refuses cut output in JavaScript too', async () => {
  const dir = temporaryFolder()
  const tasks = site(
    `{ shell: "printf %11000000s x", register: r }`,
    'debug: { msg: <%= r.truncated %> }',
    `copy: { content: <%= r.stdout %>, dest: ${dir}/copy }`,
  )
  const ran = await play(tasks.replace('jinja', 'javascript'))
  expect([ran.messages, ran.exitCode, readdirSync(dir)]).toEqual([['h1: true'], 2, []])
})

it('names the changes that --check has made', async () => {
  const tasks = site(
    '{ name: real, copy: { content: x, dest: out }, check_mode: false }',
    'copy: { content: x, dest: other }',
  )
  const ran = await play(tasks, { args: ['--check'] })
  expect(ran.stdout).toContain("h1: 'real' has made its change despite --check")
  expect(closingLine({ check: true, durationMs: 0, stats: ran.stats })).toContain(
    '(1 made by check_mode: false)',
  )
})

it('fails a task whose tag turns out to be never', async () => {
  const ran = await play(site('set_fact: { late: [never] }', '{ debug: { msg: wipe }, tags: "{{ late }}" }'))
  expect([ran.messages, ran.exitCode]).toEqual([[], 2])
  expect(ran.stdout).toContain("the tag 'never' must be known before the run")
})

it('warns once of a keyword that Ansible misreads', async () => {
  const ran = await play(site(`{ debug: { msg: x }, run_once: "false" }`), { hosts: 2 })
  expect(ran.messages).toHaveLength(2)
  expect(ran.stdout.match(/but Ansible takes any text for true/g)).toHaveLength(1)
})

it('labels a long item with its keys or its first member', async () => {
  const long = 'x'.repeat(50)
  const ran = await play(site(`{ debug: { msg: x }, loop: [{ a: ${long}, b: 1 }, [first, ${long}]] }`))
  const items = ran.events.flatMap((event) => (event.type === 'host_finished' ? event.result.items : []))
  expect(items.map(({ label }) => label)).toEqual(['{a, b}', '[first, …]'])
})

it('gives times with fractions of a second', async () => {
  const dir = temporaryFolder({ 'd/a': '' })
  utimesSync(join(dir, 'd/a'), 1000.25, 1000.5)
  const show = 'debug: { msg: "{{ f.files[0].mtime }} {{ s.stat.mtime }}" }'
  const ran = await play(
    site('{ find: { paths: d }, register: f }', '{ stat: { path: d/a }, register: s }', show),
    { dir },
  )
  expect(ran.messages).toEqual(['h1: 1000.5 1000.5'])
})

it('does not reuse the number of a backup in the next second', async () => {
  const dir = temporaryFolder({ f: 'old' })
  await play(
    site(
      '{ copy: { content: "{{ item }}", dest: f, backup: true }, loop: [a, b], loop_control: { pause: 1 } }',
    ),
    { dir },
  )
  const backups = readdirSync(dir).filter((name) => name.endsWith('~'))
  expect(backups.map((name) => readFileSync(join(dir, name), 'utf8')).sort()).toEqual(['a', 'old'])
  expect(new Set(backups.map((name) => name.split('.')[1])).size).toBe(2)
})
