import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect, test } from 'vitest'
import { play, temporaryFolder } from '../../../support/playbook.js'

async function run(files: Readonly<Record<string, string>>, ...tasks: readonly string[]) {
  const dir = temporaryFolder(files)
  const head = '- hosts: web\n  gather_facts: false\n  vars: { word: "{{ 1 + 1 }}" }\n  tasks:\n'
  const ran = await play(head + tasks.map((task) => `    - ${task}\n`).join(''), { dir })
  expect(ran.exitCode, ran.stdout + ran.stderr).toBe(0)
  return { ...ran, text: (name: string) => readFileSync(join(dir, name), 'utf8') }
}

test.each([
  ['lstrip_blocks: true', 'a\n  {% if true %}\nb\n  {% endif %}\n', 'a\nb\n'],
  ['trim_blocks: false', '{% if true %}\nb{% endif %}\n', '\nb\n'],
  ['variable_start_string: "[[", variable_end_string: "]]"', '[[ word ]] {{ .Go }} <%\n', '2 {{ .Go }} <%\n'],
  ["newline_sequence: '\\r\\n'", 'a\n{{ "b\\nc" }}\n', 'a\r\nb\nc\r\n'],
  ['force: true', '{% if word %}\r\na\r\n{% endif %}\r\n', 'a\n'],
])('template honours %s, regardless of the file extension', async (options, template, expected) => {
  const { text } = await run({ 'a.conf': template }, `template: { src: a.conf, dest: out, ${options} }`)
  expect(text('out')).toBe(expected)
})

test('file modules return the same checksum as stat', async () => {
  const { messages } = await run(
    { 'parts/a': 'abc' },
    '{ copy: { src: parts/a, dest: one }, register: copied }',
    '{ copy: { src: parts/a, dest: one }, register: again }',
    '{ template: { src: parts/a, dest: two }, register: rendered }',
    '{ assemble: { src: parts, dest: three }, register: assembled }',
    '{ fetch: { src: one, dest: four, flat: true }, register: fetched }',
    '{ stat: { path: four }, register: found }',
    `debug: { msg: "{{ [copied, again, rendered, assembled, fetched, found.stat] | map(attribute='checksum') | unique | join }}" }`,
  )
  expect(messages).toEqual(['h1: a9993e364706816aba3e25717850c26c9cd0d89d'])
})

test('results include diffs in diff mode, modes with a leading zero, and the state of a missing file', async () => {
  const { messages } = await run(
    { a: 'old' },
    '{ copy: { content: new, dest: a, mode: "0644" }, diff: true, register: copied }',
    '{ file: { path: a, mode: "1600" }, diff: true, register: changed }',
    '{ file: { path: none }, ignore_errors: true, register: missing }',
    'debug: { msg: "{{ copied.diff[0].before }} {{ changed.diff.before.mode }} {{ changed.mode }} {{ missing.state }}" }',
  )
  expect(messages).toEqual(['h1: old 0644 01600 absent'])
})

test('user returns the ID of the primary group', async () => {
  const { messages } = await run(
    {},
    '{ user: { name: root, create_home: false }, check_mode: true, register: account }',
    'debug: { msg: "{{ account.group }}" }',
  )
  expect(messages).toEqual(['h1: 0'])
})

test('template supports line statements, line comments and format fields in ansible_managed', async () => {
  const header = '#jinja2: line_statement_prefix:"%%", line_comment_prefix:"##"\n'
  const lines =
    'a ## gone\n  %% for x in [1,\n 2]:\n{{ x }} %% no\n## whole\n%% endfor\n\n\nb\n{{ ansible_managed }}\n'
  const settings = '[defaults]\nansible_managed = {file} in %Y {{{{ word }}}}\n'
  const { text } = await run(
    { 't.j2': header + lines, 'ansible.cfg': settings },
    'template: { src: t.j2, dest: out }',
  )
  expect(text('out')).toMatch(/^a\n1 %% no\n\n2 %% no\n\nb\nt\.j2 in 20\d\d 2\n$/)
})
