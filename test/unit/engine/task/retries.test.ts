import { describe, expect, it } from 'vitest'
import { play } from '../../../support/playbook.js'

describe('task retries', () => {
  it.each(['retries', 'delay'])('fails if %s cannot be evaluated', async (keyword) => {
    const task = `{ command: 'true', until: true, ${keyword}: <%= facts.nope %> }`
    const ran = await play(`- hosts: web\n  gather_facts: false\n  tasks: [${task}]\n`)
    expect(ran.stdout).toContain('the facts of h1 were not gathered')
    expect(ran.exitCode).toBe(2)
  })

  it.each([
    ["retries: <%= 'x' %>", `'retries' must be a number, 0 or more, not \\"x\\"`],
    ['delay: <%= 0 - 1 %>', "'delay' must be a number, 0 or more, not -1"],
  ])('fails on the invalid value in %s', async (keyword, message) => {
    const ran = await play(
      `- hosts: web\n  gather_facts: false\n  tasks: [{ command: 'true', until: true, ${keyword} }]\n`,
    )
    expect(ran.stdout).toContain(message)
    expect(ran.exitCode).toBe(2)
  })

  it('registers a failure if the retries run out, although failed_when lets the run go on', async () => {
    const retried = "command: 'true', until: false, retries: 1, delay: 0, failed_when: false"
    const ran = await play(`- hosts: h1
  gather_facts: false
  tasks:
    - { ${retried}, register: single }
    - { ${retried}, register: looped, loop: [1] }
    - assert: { that: "single.failed === true && looped.failed === true && looped.results[0].failed === true" }
`)
    expect(ran.exitCode, ran.stdout).toBe(0)
  })

  it('defaults to three retries, five seconds apart, if only until is set', async () => {
    const ran = await play(
      "- hosts: web\n  gather_facts: false\n  tasks: [{ command: 'true', until: false }]\n",
      { interruptAt: '"retrying"' },
    )
    expect(ran.events).toContainEqual(expect.objectContaining({ type: 'retrying', left: 3, delayMs: 5000 }))
  })

  it('retries a failure if only retries is set', async () => {
    const ran = await play(`- hosts: web
  gather_facts: false
  tasks:
    - shell: 'echo >> n; test "$(wc -l < n)" -gt 2'
      args: { chdir: <%= playbook_dir %> }
      retries: 3
      delay: 0
      register: r
    - debug: { msg: <%= r.attempts %> }
`)
    expect(ran.messages).toEqual(['h1: 3'])
  })

  it.each([
    ["shell: 'echo one; echo no route >&2; exit 3'", 'exit code 3: no route'],
    ['shell: \'exit 4\', until: "r.rc === 0"', 'exit code 4'],
    ['command: echo no, until: [true, "r.stdout  === \'yes\'"]', "`r.stdout === 'yes'` is false"],
    ['fail: { msg: "not\\nyet" }', 'not yet'],
    ['command: echo no, until: false, no_log: true', 'output hidden (no_log)'],
  ])('reports the reason for the retry: %s', async (task, why) => {
    const ran = await play(`- hosts: web
  gather_facts: false
  tasks: [{ ${task}, register: r, retries: 1, delay: 0 }]
`)
    expect(ran.events).toContainEqual(expect.objectContaining({ type: 'retrying', message: why }))
  })
})

it('checks until once with retries: 0 in JavaScript, so that a timeout of 0 keeps a guard', async () => {
  const task = "{ command: 'true', register: asked, until: asked.rc === 1, retries: 0 }"
  expect((await play(`- hosts: web\n  gather_facts: false\n  tasks: [${task}]\n`)).exitCode).toBe(2)
})
