import { readFileSync } from 'node:fs'
import { expect, it } from 'vitest'
import { play, temporaryFolder } from '../../../support/playbook.js'

it('runs handlers that notify each other only once per flush', async () => {
  const ran = await play(`- hosts: web
  gather_facts: false
  tasks:
    - { command: 'true', notify: a }
  handlers:
    - { name: a, command: 'true', notify: b }
    - { name: b, command: 'true', notify: a }
`)
  // Handlers are flushed after tasks and again after post_tasks.
  expect(ran.trace).toEqual([
    'command h1: changed',
    ...['a', 'b', 'a', 'b'].map((name) => `${name} h1: changed`),
  ])
  expect(ran.exitCode).toBe(0)
})

it('skips the remaining playbooks after one fails', async () => {
  const text = (task: string) => `- hosts: web\n  gather_facts: false\n  tasks: [{ ${task} }]\n`
  const files = { 'first.yaml': text("command: 'false'") }
  const failed = await play(text('debug: { msg: second }'), { files, args: ['first.yaml'], hosts: 2 })
  expect(failed.messages).toEqual([])
  expect(failed.stdout).toMatch(/first\.yaml failed: \S*play\.yaml skipped/)
  const good = { 'first.yaml': text("command: 'true'") }
  const ran = await play(text('debug: { msg: second }'), { files: good, args: ['first.yaml'] })
  expect(ran.messages).toEqual(['h1: second'])
})

it('allows the loop item in a notify name', async () => {
  const ran = await play(`- hosts: web
  gather_facts: false
  tasks:
    - command: echo <%= item %>
      changed_when: item !== 'db'
      loop: [web, db, cache]
      notify: ["restart <%= item %>", always the same]
  handlers:
    - { name: restart web, debug: { msg: web } }
    - { name: restart db, debug: { msg: db } }
    - { name: restart cache, debug: { msg: cache } }
    - { name: always the same, debug: { msg: same } }
`)
  expect(ran.messages).toEqual(['h1: web', 'h1: cache', 'h1: same'])
  expect(ran.exitCode).toBe(0)
})

it('runs the remaining loop items when one delegate is unreachable', async () => {
  const inventory = `all:
  hosts:
    h1: { ansible_connection: local }
    lb1: { ansible_connection: local }
    lb2: { ansible_host: 127.0.0.1, ansible_port: 1, ansible_user: x, ansible_password: x }
    lb3: { ansible_connection: local }
`
  const ran = await play(
    `- hosts: h1
  gather_facts: false
  tasks:
    - command: echo <%= item %>
      delegate_to: <%= item %>
      loop: [lb1, lb2, lb3]
`,
    { files: { 'inventory.yaml': inventory } },
  )
  const [done] = ran.events.filter((event) => event.type === 'host_finished')
  expect(done?.result.items.map(({ status }) => status)).toEqual(['changed', 'unreachable', 'changed'])
  expect(ran.exitCode).toBe(4)
})

it("lets a play's force_handlers: false override --force-handlers", async () => {
  const text = (keyword: string) => `- hosts: web
  gather_facts: false
  ${keyword}
  tasks:
    - { command: 'true', notify: told }
    - { command: 'false' }
  handlers:
    - { name: told, debug: { msg: told } }
`
  const args = ['--force-handlers']
  expect((await play(text('force_handlers: false'), { args })).messages).toEqual([])
  expect((await play(text('order: inventory'), { args })).messages).toEqual(['h1: told'])
})

it('serializes delegated edits of the same file, so no line is lost', async () => {
  const dir = temporaryFolder()
  const ran = await play(
    `- hosts: web
  gather_facts: false
  tasks:
    - lineinfile: { path: ${dir}/lines, create: true, line: <%= inventory_hostname %> }
      delegate_to: h1
`,
    { dir, hosts: 5 },
  )
  expect(ran.exitCode).toBe(0)
  expect(readFileSync(`${dir}/lines`, 'utf8').trim().split('\n').toSorted()).toEqual([
    'h1',
    'h2',
    'h3',
    'h4',
    'h5',
  ])
})

it('debug reports an undefined variable, and is skipped below its verbosity', async () => {
  const ran = await play(`- hosts: web
  gather_facts: false
  tasks:
    - debug: { var: nope }
    - debug: { var: nope, verbosity: 2 }
      register: quiet
    - debug: { msg: "{{ quiet is skipped }}" }
`)
  expect(ran.messages).toEqual(['h1: << nothing defines the variable nope >>', 'h1: true'])
  expect(ran.stdout).toMatch(/"ok":2,.*"skipped":1,/)
  expect(ran.exitCode).toBe(0)
})
