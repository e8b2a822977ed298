import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect, it } from 'vitest'
import { play, temporaryFolder } from '../../../support/playbook.js'

it('accepts Ansible’s argument aliases, including in module_defaults', async () => {
  const dir = temporaryFolder({ f: 'a=1\nb=2\n' })
  const ran = await play(
    `- hosts: web
  gather_facts: false
  module_defaults: { lineinfile: { regex: ^a= } }
  tasks:
    - lineinfile: { path: ${dir}/f, value: a=3 }
    - find: { name: ${dir}, pattern: f }
      register: found
    - debug: { msg: "<%= found.matched %>" }
`,
    { dir },
  )
  expect(ran.stderr).toBe('')
  expect(readFileSync(join(dir, 'f'), 'utf8')).toBe('a=3\nb=2\n')
  expect(ran.messages).toEqual(['h1: 1'])
})

it('debug prints nothing below its verbosity', async () => {
  const playbook = `- hosts: web
  gather_facts: false
  tasks: [{ debug: { msg: loud, verbosity: 2 } }, { debug: { msg: always } }]
`
  const runForMessages = async (args: readonly string[]) =>
    (await play(playbook, { args })).events.flatMap((event) =>
      event.type === 'host_finished' ? event.result.items.flatMap(({ says }) => says ?? []) : [],
    )
  expect(await runForMessages([])).toEqual(['always'])
  expect(await runForMessages(['-vv'])).toEqual(['loud', 'always'])
})

it('coerces the arguments of Jinja tasks as Ansible does, at plan time and at run time', async () => {
  const dir = temporaryFolder()
  const ran = await play(
    `- hosts: web
  gather_facts: false
  vars: { nothing: "", on: true }
  tasks:
    - lineinfile: { path: "${dir}/f", line: true, create: "yes", owner: "", validate: null }
    - lineinfile: { path: "${dir}/f", line: "{{ on }}", create: "{{ 'yes' }}", owner: "{{ nothing }}", validate: "{{ none }}" }
      register: again
    - debug: { msg: "{{ again is changed }}" }
`,
    { dir },
  )
  expect(ran.stderr).toBe('')
  expect(readFileSync(join(dir, 'f'), 'utf8')).toBe('True\n')
  expect(ran.messages).toEqual(['h1: false'])
})
