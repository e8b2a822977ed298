import { existsSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import { describe, expect, it, onTestFinished } from 'vitest'
import { play, temporaryFolder } from '../../../support/playbook.js'
import { inventoryOf, testServer } from '../../transport/ssh-server.js'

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

describe('after an interruption, an `always` section runs whole', () => {
  it.each(strategies)('if it came during the last task before it (%s)', async (strategy) => {
    const text = blockOf(strategy, ['debug: { msg: now }'], ['debug: { msg: one }', 'debug: { msg: two }'])
    const ran = await play(text, { interruptAt: '"msg":"now"' })
    expect(ran.messages).toEqual(['h1: now', 'h1: one', 'h1: two'])
    expect(ran.exitCode).toBe(130)
  })

  it.each(strategies)('if it came during its first task (%s)', async (strategy) => {
    const always = ['debug: { msg: now }', 'debug: { msg: two }', 'debug: { msg: three }']
    const ran = await play(blockOf(strategy, ['debug: { msg: in }'], always), { interruptAt: '"msg":"now"' })
    expect(ran.messages).toEqual(['h1: in', 'h1: now', 'h1: two', 'h1: three'])
  })

  it.each(strategies)('on hosts that wait for their place among the forks, too (%s)', async (strategy) => {
    const always = ['debug: { msg: one }', 'debug: { msg: two }']
    const ran = await play(blockOf(strategy, ['debug: { msg: in }'], always), {
      args: ['--forks', '1'],
      hosts: 3,
      interruptAt: '"msg":"one"',
    })
    const ofHost = (host: string) => ran.messages.filter((text) => text.startsWith(host))
    const done = ['h1', 'h2', 'h3'].map(ofHost).filter((texts) => texts.length > 0)
    expect(done.length).toBe(strategy === 'host_pinned' ? 1 : 3)
    for (const texts of done) expect(texts.slice(-2).map((text) => text.slice(4))).toEqual(['one', 'two'])
  })

  it('with every item of a loop, every try, and its rescue', async () => {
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

describe('where a play ends early for all hosts', () => {
  it('`always` sections run on each of them, if max_fail_percentage ends it', async () => {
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

  it('`always` sections run on each of them, if any_errors_fatal ends it', async () => {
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

  it('any_errors_fatal ends a block with a rescue for all, all run the rescue, and the play goes on', async () => {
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

it('`always` sections run on a host whose connection was lost, once it is back', async () => {
  const server = await testServer()
  onTestFinished(() => server.close())
  const dir = temporaryFolder()
  const cut = setInterval(() => {
    if (!existsSync(join(dir, 'stopped'))) return
    clearInterval(cut)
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
  ).finally(() => clearInterval(cut))
  expect(ran.trace.at(1)).toBe('shell s: unreachable')
  expect(ran.messages).toEqual(['s: runs again'])
  expect(ran.exitCode).toBe(4)
})
