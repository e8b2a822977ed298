import { statSync } from 'node:fs'
import { join } from 'node:path'
import { expect, it } from 'vitest'
import { play, temporaryFolder } from '../../support/playbook.js'

/** Returns a Jinja playbook with the given tasks. */
const site = (...tasks: string[]): string =>
  `- hosts: "{{ 'web' }}"\n  gather_facts: false\n  tasks:\n${tasks.map((task) => `    - { ${task} }\n`).join('')}`

it.each([
  ['file: path=/nonexistent/x state directory', 'must be a mapping'],
  ['file: [a]', 'must be a mapping'],
  ['file: "{{ 1 }}"', 'must be a mapping, not int'],
  ['command: "true", args: chdir', "'args' must be a mapping"],
  ['stat: { path: /a, dest: /b }', 'alias'],
  [`stat: "{{ {'path': '/', 'nope': 1} }}"`, 'nope'],
  ['set_fact: { a: "{{ 1 + }}" }', 'a value is missing'],
  ['assert: { that: "1 +" }', 'a value is missing'],
  ['assert: { quiet: true }', "needs the argument 'that'"],
  [`debug: "{{ {'var': 'own'} }}"`, 'cannot be computed'],
  ['debug: { msg: a, var: own }', 'either msg or var'],
  ['include_vars: { file: a.yml, depth: 1 }', 'only to dir'],
  ['validate_argument_spec: { argument_spec: { a: { required_if: [] } } }', 'required_if'],
])('%s fails only on the host that runs it', async (task, cause) => {
  const ran = await play(site(`name: t, ${task}, when: own == 1`), { hosts: 2 })
  expect(ran.trace.toSorted()).toEqual(['t h1: failed', 't h2: skipped'])
  expect(JSON.stringify(ran.events)).toContain(cause)
})

it('rejects a loop without a module', async () => {
  expect(await play(site('with_lines: echo'))).toMatchObject({
    exitCode: 1,
    stderr: expect.stringContaining('has no module'),
  })
})

it('accepts all arguments from one expression, which overrides args and module_defaults', async () => {
  const dir = temporaryFolder()
  const task = `file: "{{ {'state': 'directory'} | combine(item) }}", loop: [dest: ${dir}/a], args: { state: absent, mode: '0710' }`
  const ran = await play(site(`${task}, module_defaults: { file: { mode: '0777' } }`), { dir })
  expect([ran.stderr, statSync(join(dir, 'a')).mode]).toEqual(['', 0o40710])
})

it.each([
  ['set_fact: "{{ item }}={{ item }}", loop: [x]', 'x', 'x'],
  [`set_fact: "{{ {'x': own} }}", run_once: true`, 'x', '1'],
  [`set_fact: 'x="a\\nb" \\ y=1'`, 'x', 'a\nb'],
  [`command: pwd, args: "{{ {'chdir': '/usr'} }}", register: x`, 'x.stdout', '/usr'],
  ['include_tasks: set.yml, args: { apply: { vars: { y: 2 } } }', 'x', '2'],
  ['group_by: { key: web, parents: top }', 'groups.top | join', 'h1h2'],
])('supports %s', async (task, expression, value) => {
  const files = { 'set.yml': '- set_fact: { x: "{{ y }}" }' }
  const ran = await play(site(task, `debug: { msg: "{{ ${expression} }}" }`), { files, hosts: 2 })
  expect(ran.messages.toSorted()).toEqual([`h1: ${value}`, `h2: ${value}`])
})

it.each([
  ['one \\ --two', '[one][--two]'],
  ['one \\\n  --two', '[one][--two]'],
  ["\\\" \\ 'a \\ b' c\\ d \\\\ e", '["][a \\ b][c d][\\][e]'],
])('removes only lone backslashes from the command line %j', async (words, output) => {
  for (const module of ['shell', 'command']) {
    const jinja = site(
      `${module}: ${JSON.stringify(`printf '[%s]' ${words}`)}, register: x`,
      'debug: { var: x.stdout }',
    )
    for (const playbook of [jinja, jinja.replace("{{ 'web' }}", 'web')])
      expect((await play(playbook)).messages).toEqual([`h1: ${output}`])
  }
})
