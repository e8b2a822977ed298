import { join } from 'node:path'
import { expect, test } from 'vitest'
import { play, temporaryFolder } from '../../../support/playbook.js'

const runInCheckMode = async (...tasks: string[]) => {
  const { trace, stdout } = await play(
    `
- hosts: web
  gather_facts: false
  ignore_errors: true
  tasks:
${tasks.map((task) => `    - ${task}`).join('\n')}
`,
    { args: ['--check'] },
  )
  return { statuses: trace.map((line) => line.replace(/^.*: /, '')), stdout }
}

const dir = '<%= playbook_dir %>'

test.each([
  [`copy: { content: x, dest: "${dir}/x", owner: no-such-user }`, 'the user no-such-user does not exist'],
  [
    `file: { path: "${dir}/d", state: directory, group: no-such-group }`,
    'the group no-such-group does not exist',
  ],
  [
    `lineinfile: { path: "${dir}/x", line: a, create: true, owner: no-such-user }`,
    'the user no-such-user does not exist',
  ],
  [`tempfile: { path: "${dir}/none/such" }`, 'none/such does not exist'],
])('a task that would fail in a real run also fails in check mode: %s', async (task, message) => {
  const { statuses, stdout } = await runInCheckMode(task)
  expect(statuses).toEqual(['failed'])
  expect(stdout).toContain(message)
})

test('wait_for reports unknown if its condition is not met yet', async () => {
  const { statuses, stdout } = await runInCheckMode(
    `wait_for: { path: "${dir}/none", timeout: 1 }`,
    'wait_for: { path: /, delay: 1 }',
    'wait_for: { timeout: 1 }',
  )
  expect(statuses).toEqual(['unknown', 'ok', 'ok'])
  expect(stdout).toContain('check mode does not wait for')
})

test('accepts an existing or numeric owner', async () => {
  const { statuses } = await runInCheckMode(
    `copy: { content: x, dest: "${dir}/x", owner: root, group: "12345" }`,
    `copy: { content: x, dest: "${dir}/y", owner: "12345" }`,
  )
  expect(statuses).toEqual(['changed', 'changed'])
})

test('accepts an owner that an earlier task would create', async () => {
  const { statuses } = await runInCheckMode(
    'user: { name: tsplay-new-user }',
    `copy: { content: x, dest: "${join(temporaryFolder(), 'x')}", owner: tsplay-new-user }`,
  )
  expect(statuses).toEqual(['changed', 'changed'])
})

test('check_mode: true skips a command, or predicts a change if its creates path is missing', async () => {
  const { messages } = await play(`
- hosts: web
  gather_facts: false
  tasks:
    - { command: "true", check_mode: true, register: plain }
    - { command: true creates=/nonexistent, check_mode: true, register: guarded }
    - debug: { msg: "{{ plain is changed }} {{ plain is skipped }} {{ plain.rc }} {{ guarded is changed }}" }
`)
  expect(messages).toEqual(['h1: False True 0 True'])
})
