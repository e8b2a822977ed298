import { existsSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import { describe, expect, it, onTestFinished } from 'vitest'
import { play, temporaryFolder } from '../../../support/playbook.js'
import { inventoryOf, testServer } from '../../../support/ssh-server.js'

const strategies = ['linear', 'free', 'host_pinned'] as const

/** Builds a play with one block of `tasks` and the given `always` section. */
const blockOf = (strategy: string, tasks: readonly string[], always: readonly string[]): string =>
  `- hosts: web
  gather_facts: false
  strategy: ${strategy}
  tasks:
    - block:
${tasks.map((task) => `        - ${task}\n`).join('')}      always:
${always.map((task) => `        - ${task}\n`).join('')}    - debug: { msg: not after }
`

describe('`always` after an interrupt', () => {
  it.each(strategies)(
    'runs completely if the interrupt arrives during the last task of the block (%s)',
    async (strategy) => {
      const text = blockOf(strategy, ['debug: { msg: now }'], ['debug: { msg: one }', 'debug: { msg: two }'])
      const ran = await play(text, { interruptAt: '"msg":"now"' })
      expect(ran.messages).toEqual(['h1: now', 'h1: one', 'h1: two'])
      expect(ran.exitCode).toBe(130)
    },
  )

  it.each(strategies)(
    'runs completely if the interrupt arrives during its first task (%s)',
    async (strategy) => {
      const always = ['debug: { msg: now }', 'debug: { msg: two }', 'debug: { msg: three }']
      const ran = await play(blockOf(strategy, ['debug: { msg: in }'], always), {
        interruptAt: '"msg":"now"',
      })
      expect(ran.messages).toEqual(['h1: in', 'h1: now', 'h1: two', 'h1: three'])
    },
  )

  it.each(strategies)('also runs on hosts that are waiting for a free fork (%s)', async (strategy) => {
    const always = ['debug: { msg: one }', 'debug: { msg: two }']
    const ran = await play(blockOf(strategy, ['debug: { msg: in }'], always), {
      args: ['--forks', '1'],
      hosts: 3,
      interruptAt: '"msg":"one"',
    })
    const messagesFor = (host: string) => ran.messages.filter((text) => text.startsWith(host))
    const done = ['h1', 'h2', 'h3'].map(messagesFor).filter((texts) => texts.length > 0)
    expect(done.length).toBe(strategy === 'host_pinned' ? 1 : 3)
    for (const texts of done) expect(texts.slice(-2).map((text) => text.slice(4))).toEqual(['one', 'two'])
  })

  it('runs all loop items, retries and nested rescue sections', async () => {
    const dir = temporaryFolder()
    const count = `echo x >>${join(dir, 'tries')}; [ "$(wc -l <${join(dir, 'tries')})" -ge 3 ]`
    const ran = await play(
      blockOf(
        'linear',
        ['debug: { msg: now }'],
        [
          'debug: { msg: <%= item %> }\n          loop: [a, b, c]',
          `shell: '${count}'\n          retries: 3\n          delay: 0.01`,
          "block: [{ command: 'false' }]\n          rescue: [{ debug: { msg: rescued } }]",
          'pause: { prompt: is it well }',
          'debug: { msg: last }',
        ],
      ),
      { dir, interruptAt: '"msg":"now"' },
    )
    expect(ran.messages).toEqual(['h1: now', 'h1: a', 'h1: b', 'h1: c', 'h1: rescued', 'h1: last'])
    expect(readFileSync(join(dir, 'tries'), 'utf8')).toBe('x\nx\nx\n')
  })
})

describe('when a failure stops all hosts', () => {
  it('runs `always` on every host after max_fail_percentage is exceeded', async () => {
    const ran = await play(
      `- hosts: web
  gather_facts: false
  max_fail_percentage: 50
  tasks:
    - block:
        - command: "<%= own === 1 ? 'false' : 'true' %>"
        - command: 'false'
      always:
        - debug: { msg: back }
    - debug: { msg: not after }
`,
      { hosts: 3 },
    )
    expect(ran.messages.toSorted()).toEqual(['h1: back', 'h2: back', 'h3: back'])
    expect(ran.exitCode).toBe(2)
  })

  it('runs `always` on every host after any_errors_fatal', async () => {
    const ran = await play(
      `- hosts: web
  gather_facts: false
  any_errors_fatal: true
  tasks:
    - block:
        - command: "<%= own === 1 ? 'false' : 'true' %>"
        - debug: { msg: not reached }
      always:
        - debug: { msg: one }
        - debug: { msg: two }
    - debug: { msg: not after }
`,
      { hosts: 2 },
    )
    expect(ran.messages.toSorted()).toEqual(['h1: one', 'h1: two', 'h2: one', 'h2: two'])
  })

  it('runs the rescue on every host after any_errors_fatal, then continues the play', async () => {
    const ran = await play(
      `- hosts: web
  gather_facts: false
  tasks:
    - any_errors_fatal: true
      block:
        - command: "<%= own === 1 ? 'false' : 'true' %>"
        - debug: { msg: not reached }
      rescue:
        - debug: { msg: rescue }
    - debug: { msg: after }
`,
      { hosts: 2 },
    )
    expect(ran.messages.toSorted()).toEqual(['h1: after', 'h1: rescue', 'h2: after', 'h2: rescue'])
    expect(ran.exitCode).toBe(0)
  })
})

it('reconnects to run `always` on a host whose connection was lost', async () => {
  const server = await testServer()
  onTestFinished(() => server.close())
  const dir = temporaryFolder()
  const interruptTimer = setInterval(() => {
    if (!existsSync(join(dir, 'stopped'))) return
    clearInterval(interruptTimer)
    server.cut()
  }, 20)
  const ran = await play(
    `- hosts: all
  gather_facts: false
  tasks:
    - command: 'true'
    - block:
        - shell: touch ${dir}/stopped; sleep 2
        - debug: { msg: not reached }
      always:
        - shell: rm ${dir}/stopped
        - debug: { msg: runs again }
    - debug: { msg: not after }
`,
    { dir, files: { 'inventory.yaml': inventoryOf(server.target) } },
  ).finally(() => clearInterval(interruptTimer))
  expect(ran.trace.at(1)).toBe('shell s: unreachable')
  expect(ran.messages).toEqual(['s: runs again'])
  expect(ran.exitCode).toBe(4)
})
