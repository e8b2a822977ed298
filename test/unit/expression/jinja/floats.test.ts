import { expect, it } from 'vitest'
import { play } from '../../../support/playbook.js'

const tasks = (...lines: readonly string[]) =>
  `- hosts: web\n  gather_facts: false\n  vars: { version: 8.0, list: [7.0, 7.4], again: "{{ version }}" }\n  tasks:\n${lines.map((line) => `    - ${line}\n`).join('')}`

it('prints whole-number floats from any source as Python does', async () => {
  const ran = await play(
    tasks(
      'debug: { msg: "php{{ version }} php{{ again }} {{ list }} {{ 20.0 }} {{ 4 / 2 }} {{ port }}" }',
      'debug: { msg: "{{ 4 / 2 }}" }',
      'debug: { msg: "php{{ item }}" }\n      loop: "{{ list }}"',
      'set_fact: { half: "{{ 6 / 2 }}", kept: "{{ list }}" }',
      'debug: { msg: "{{ half }} {{ kept | join(\' \') }} {{ half == 3 }} {{ half | type_debug }}" }',
      'command: echo {{ version }}',
      'command: { argv: [echo, "{{ version }}"] }\n      register: out',
      'debug: { msg: "{{ out.stdout }} {{ out.cmd }}" }',
    ),
    { files: { 'group_vars/web.yml': 'port: 80.0\n' } },
  )
  expect(ran.stderr).toBe('')
  expect(ran.messages).toEqual([
    'h1: php8.0 php8.0 [7.0, 7.4] 20.0 2.0 80.0',
    'h1: 2',
    'h1: php7.0',
    'h1: php7.4',
    'h1: 3.0 7.0 7.4 True float',
    "h1: 8.0 ['echo', '8.0']",
  ])
})

it('passes floats as plain numbers to JavaScript and to numeric module arguments', async () => {
  const files = {
    'roles/own/tasks/main.yaml':
      '- debug: { msg: "<%= port === 80 && given === 3 && String(port + 1) %> <%= toJson(list) %>" }\n',
    'group_vars/web.yml': 'port: 80.0\nlist: [1.0, { a: 2.0 }]\n',
  }
  const ran = await play(
    `- hosts: web
  gather_facts: false
  vars: { seconds: 0.0 }
  tasks:
    - set_fact: { given: "{{ 9 / 3 }}" }
    - pause: { seconds: "{{ seconds }}" }
    - command: 'true'
      timeout: 30.0
      retries: 2.0
    - wait_for: { timeout: "{{ 0 / 2 }}" }
    - include_role: { name: own }
`,
    { files },
  )
  expect(ran.stderr).toBe('')
  expect(ran.messages).toEqual(['h1: 81 [1,{"a":2}]'])
})
