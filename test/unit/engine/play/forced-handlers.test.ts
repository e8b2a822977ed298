import { expect, it } from 'vitest'
import { play } from '../../../support/playbook.js'

const playOf = (strategy: string, ...tasks: readonly string[]): string => `- hosts: web
  gather_facts: false
  force_handlers: true
  strategy: ${strategy}
  tasks:
    - { command: 'true', notify: [a, b] }
${tasks.map((task) => `    - ${task}\n`).join('')}  post_tasks:
    - debug: { msg: post }
  handlers:
    - { name: a, debug: { msg: a } }
    - { name: b, debug: { msg: b } }
`

it('a failed host runs its handlers in lockstep with the others, but no later tasks', async () => {
  const ran = await play(playOf('linear', "{ command: 'false', when: own === 1 }"), { hosts: 2 })
  expect(ran.messages).toEqual(['h1: a', 'h2: a', 'h1: b', 'h2: b', 'h2: post'])
  expect(ran.exitCode).toBe(2)
})

it.each(['free', 'host_pinned'])('a failed host runs its handlers with strategy %s', async (strategy) => {
  const ran = await play(playOf(strategy, "{ command: 'false', when: own === 1 }"), { hosts: 2 })
  const messagesFor = (host: string) => ran.messages.filter((text) => text.startsWith(host))
  expect(messagesFor('h1')).toEqual(['h1: a', 'h1: b'])
  expect(messagesFor('h2')).toEqual(['h2: a', 'h2: b', 'h2: post'])
})

it('an interrupt ends the run without running forced handlers', async () => {
  const ran = await play(playOf('linear', 'debug: { msg: now }'), { hosts: 2, interruptAt: '"msg":"now"' })
  expect(ran.messages).toEqual(['h1: now', 'h2: now'])
  expect(ran.exitCode).toBe(130)
})
