import { expect, it } from 'vitest'
import { play } from '../../../support/playbook.js'

const playOf = (tasks: string) => `- { hosts: web, gather_facts: false, tasks: [${tasks}] }\n`
const partOf = (name: string, more = '') =>
  `- { part: A pass., pass: ${name} }\n${playOf(`
    { debug: { msg: "${name} <%= [vars.n, vars.left, groups.marked].join(' ') %>" } },
    { set_fact: { left: over } },
    { group_by: { key: marked } }${more}`)}`
const playbook = `${playOf('{ set_fact: { tsplay_passes: [{ name: a }, { name: b, vars: { n: 3 } }], left: outer } }')}
- import_playbook: a.yaml
- import_playbook: b.yaml
${playOf('{ debug: { msg: "end <%= [left, groups.marked].join(` `) %>" } }')}`
const asks = ', { set_fact: { tsplay_passes: [{ name: b, vars: { n: 1 } }, { name: b, vars: { n: 2 } }] } }'
const words = (messages: readonly string[]) => messages.map((line) => line.slice('h1: '.length).trim())

it('runs each pass without the variables and groups of the others, and then the rest of the playbook', async () => {
  const ran = await play(playbook, { files: { 'a.yaml': partOf('a', asks), 'b.yaml': partOf('b') } })
  expect(words(ran.messages)).toEqual(['a', 'b 1', 'b 2', 'b 3', 'end outer'])
  expect(ran.exitCode).toBe(0)
})

it('runs no further pass after a failure', async () => {
  const files = { 'a.yaml': partOf('a', asks), 'b.yaml': partOf('b', ', { fail: {} }') }
  const ran = await play(playbook, { files })
  expect([words(ran.messages), ran.exitCode]).toEqual([['a', 'b 1'], 2])
})

it('leaves a condition to the run if it reads vars beside a variable with possible values', async () => {
  const text = `- { description: Imports., possible_values: { kind: [a] } }
- { import_playbook: more.yaml, vars: { kind: a }, when: "kind === 'a' && vars.wanted !== undefined" }`
  const files = { 'more.yaml': playOf('{ debug: { msg: imported } }') }
  expect(words((await play(text, { files, args: ['-e', 'wanted=1'] })).messages)).toEqual(['imported'])
})
