import { expect, it } from 'vitest'
import { play } from '../../../support/playbook.js'

const runForMessages = async (...tasks: string[]) =>
  (
    await play(
      `- hosts: web\n  gather_facts: false\n  tasks:\n${tasks.map((task) => `    - ${task}\n`).join('')}`,
    )
  ).messages

it('defines skipped and unreachable only when they are true, in Jinja playbooks', async () => {
  const show = (name: string) =>
    `{ debug: { msg: "{{ ${name}.skipped is defined }} {{ ${name}.unreachable is defined }} {{ ${name}.failed }}" } }`
  expect(
    await runForMessages(
      "{ command: 'true', register: done }",
      show('done'),
      "{ command: 'true', when: false, register: left }",
      show('left'),
      "{ command: 'true', loop: [1], register: all }",
      show('all'),
      show('all.results[0]'),
    ),
  ).toEqual([
    'h1: False False False',
    'h1: True False False',
    // Ansible always defines `skipped` on the result of a whole loop.
    'h1: True False False',
    'h1: False False False',
  ])
})

it('always defines skipped and unreachable in JavaScript playbooks', async () => {
  expect(
    await runForMessages(
      "{ command: 'true', register: done }",
      '{ debug: { msg: "<%= done.skipped %> <%= done.unreachable %>" } }',
    ),
  ).toEqual(['h1: false false'])
})

it('stores the item, index and ansible_loop under the names from loop_control', async () => {
  expect(
    await runForMessages(
      "{ command: 'true', loop: [a], loop_control: { loop_var: one, index_var: at, extended: true }, register: all }",
      '{ debug: { msg: "{{ all.results[0].one }} {{ all.results[0].at }} {{ all.results[0].ansible_index_var }} {{ all.results[0].ansible_loop.length }}" } }',
    ),
  ).toEqual(['h1: a 0 at 1'])
})

it('reports the false condition without its YAML quotes', async () => {
  expect(
    await runForMessages(
      "{ command: 'true', when: ['true', '1 == 2'], register: left }",
      "{ assert: { that: ['1 == 1', '1 == 3'] }, register: wrong, ignore_errors: true }",
      '{ debug: { msg: "{{ left.false_condition }} {{ wrong.assertion }}" } }',
    ),
  ).toEqual(['h1: 1 == 2 1 == 3'])
})

it('reports that all items were skipped', async () => {
  expect(
    await runForMessages(
      "{ command: 'true', loop: [1], when: item > 1, register: left }",
      '{ debug: { msg: "{{ left.msg }} {{ left.skipped }}" } }',
    ),
  ).toEqual(['h1: All items skipped True'])
})

it('exposes the number of attempts to `changed_when` and `until`', async () => {
  expect(
    await runForMessages(
      "{ command: 'true', register: tried, until: tried.attempts == 3, retries: 2, delay: 0, changed_when: tried.attempts > 1 }",
      '{ debug: { msg: "{{ tried.attempts }} {{ tried.changed }}" } }',
      "{ command: 'false', register: never, until: never.rc == 0, retries: 2, delay: 0, ignore_errors: true }",
      '{ debug: { msg: "{{ never.attempts }}" } }',
    ),
  ).toEqual(['h1: 3 True', 'h1: 2'])
})
