import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { describe, expect, it } from 'vitest'
import { play, slowFacts, temporaryFolder } from '../../../support/playbook.js'

/** h1 and h3 are local. h2 points to a closed port. */
const inventory = `web:
  hosts:
    h1: { ansible_connection: local }
    h2: { ansible_host: 127.0.0.1, ansible_port: 1, ansible_connection: ssh }
    h3: { ansible_connection: local }
`

describe('host selection and scheduling', () => {
  it.each([
    ['inventory', 'h3 h1 h2'],
    ['reverse_inventory', 'h2 h1 h3'],
    ['sorted', 'h1 h2 h3'],
    ['reverse_sorted', 'h3 h2 h1'],
  ])('orders hosts by %s', async (order, expected) => {
    const ran = await play(
      `- hosts: web
  gather_facts: false
  order: ${order}
  serial: 1
  tasks: [{ debug: { msg: x } }]
`,
      { files: { 'inventory.yaml': 'web: { hosts: { h3: , h1: , h2:  } }\n' } },
    )
    expect(ran.messages.map((line) => line.slice(0, 2)).join(' ')).toBe(expected)
  })

  it('skips a play whose hosts template evaluates to an empty list', async () => {
    const text = (hosts: string) =>
      `- { hosts: ${hosts}, gather_facts: false, tasks: [{ debug: { msg: x } }] }\n`
    const ran = await play(text("'<%= [] %>'") + text("'<%= groups.web.slice(1) %>'"), { hosts: 2 })
    expect(ran.messages).toEqual(['h2: x'])
  })

  it('runs each host once, in random order, with order: shuffle', async () => {
    const ran = await play(
      '- hosts: web\n  gather_facts: false\n  order: shuffle\n  serial: 1\n  tasks: [{ debug: { msg: x } }]\n',
      { hosts: 40 },
    )
    const order = ran.messages.map((line) => line.split(':')[0])
    const inventoryOrder = Array.from({ length: 40 }, (_, i) => `h${i + 1}`)
    expect(order).not.toEqual(inventoryOrder)
    expect(order.toSorted()).toEqual(inventoryOrder.toSorted())
  })

  it('limits the concurrency of a task with throttle', async () => {
    const dir = temporaryFolder()
    const playbook = (throttle: string) => `- hosts: web
  gather_facts: false
  tasks:
    - shell: echo in >> ${dir}/log; sleep 0.1; echo out >> ${dir}/log
      throttle: ${throttle}
`
    expect((await play(playbook('<%= 1 %>'), { hosts: 4, dir })).exitCode).toBe(0)
    expect(readFileSync(join(dir, 'log'), 'utf8')).toBe('in\nout\n'.repeat(4))
    const refused = await play(playbook('<%= vars.many ?? "many" %>'), { dir })
    expect(refused.stdout).toContain("'throttle' must be a number")
  })

  it('runs hosts one by one with host_pinned, and interleaves them with free', async () => {
    const run = async (strategy: string) =>
      (
        await play(
          `- hosts: web
  gather_facts: false
  strategy: ${strategy}
  tasks: [{ name: a, debug: { msg: a } }, { name: b, debug: { msg: b } }]
`,
          { hosts: 3, args: ['-f', '1'] },
        )
      ).messages.join(' ')
    expect(await run('host_pinned')).toBe('h1: a h1: b h2: a h2: b h3: a h3: b')
    expect(await run('free')).toBe('h1: a h2: a h3: a h1: b h2: b h3: b')
  })
})

describe('an unreachable host', () => {
  const files = { 'inventory.yaml': inventory }

  it('is removed from the play without running rescue', async () => {
    const ran = await play(
      `- hosts: web
  gather_facts: false
  tasks:
    - block: [{ ping: }]
      rescue: [{ debug: { msg: rescued } }]
    - debug: { msg: going }
`,
      { files },
    )
    expect(ran.messages).toEqual(['h1: going', 'h3: going'])
    expect(ran.stats.h2).toMatchObject({ unreachable: 1, failed: 0 })
    expect(ran.exitCode).toBe(4)
  })

  it('reports the connection error even for a no_log task', async () => {
    const ran = await play('- hosts: h2\n  gather_facts: false\n  tasks: [{ ping: , no_log: true }]\n', {
      files,
    })
    expect(ran.stdout).toContain('127.0.0.1 port 1 refused the connection')
  })

  it('continues with ignore_unreachable', async () => {
    const ran = await play(
      `- hosts: web
  gather_facts: false
  tasks:
    - { ping: , register: answer, ignore_unreachable: true }
    - debug: { msg: "<%= answer.unreachable %>" }
`,
      { files },
    )
    expect(ran.messages).toEqual(['h1: false', 'h2: true', 'h3: false'])
    expect(ran.stats.h2).toMatchObject({ ok: 2, ignored: 1, unreachable: 0 })
    expect(ran.exitCode).toBe(0)
  })

  describe('in the group tsplay_skipped', () => {
    const playbook = `- hosts: web
  gather_facts: false
  tasks:
    - { ping: , register: answer, ignore_unreachable: true }
    - { group_by: { key: tsplay_skipped }, changed_when: false, when: answer.no_answer === true }
- hosts: h2
- hosts: web
  gather_facts: false
  tasks: [{ ping: }, { debug: { msg: "<%= ansible_play_hosts_all.join() %>" } }]
`

    it('is left out of later plays', async () => {
      const ran = await play(playbook, { files })
      expect([ran.exitCode, ran.messages]).toEqual([0, ['h1: h1,h3', 'h3: h1,h3']])
      expect(ran.stdout).not.toContain('no host matches')
    })

    it('fails --fail-on-change', async () => {
      expect((await play(playbook, { files, args: ['--check', '--fail-on-change'] })).exitCode).toBe(3)
    })
  })

  it('has the remedies of tsplay_no_answer, also in a playbook of the user', async () => {
    const playbook = '- { hosts: h2, vars: { tsplay_no_answer: [Plug it in] } }\n'
    const ran = await play(playbook, { files, args: ['--output', 'jsonl'] })
    expect(ran.stdout).toMatch(/"code":"connect-refused".*"remedies":\[.*{"text":"Plug it in"}\]/)
  })

  it('is counted against the host that delegated to it', async () => {
    const ran = await play(
      `- hosts: h1
  gather_facts: false
  tasks:
    - { ping: , delegate_to: h2 }
    - debug: { msg: not reached }
- hosts: h2
  gather_facts: false
  tasks: [{ debug: { msg: still in }  }]
`,
      { files },
    )
    expect(ran.stats.h1).toMatchObject({ unreachable: 1 })
    expect(ran.stats.h2).toMatchObject({ unreachable: 0 })
    expect(ran.exitCode).toBe(4)
  })

  it('counts towards max_fail_percentage and any_errors_fatal', async () => {
    for (const keyword of ['max_fail_percentage: 20', 'any_errors_fatal: true']) {
      const ran = await play(
        `- hosts: web\n  gather_facts: false\n  ${keyword}\n  tasks: [{ ping:  }, { debug: { msg: going } }]\n`,
        { files },
      )
      expect(ran.messages).toEqual([])
    }
  })

  it('fails all hosts if the task is run_once', async () => {
    const ran = await play(
      `- hosts: h2,h1
  gather_facts: false
  tasks:
    - { ping: , run_once: true }
    - debug: { msg: not reached }
`,
      { files },
    )
    expect(ran.messages).toEqual([])
    expect(ran.exitCode).toBe(4)
  })
})

describe('delegation', () => {
  it('stores facts on the original host, or on the delegate with delegate_facts', async () => {
    const ran = await play(
      `- hosts: h1
  gather_facts: false
  tasks:
    - { set_fact: { mine: 1 }, delegate_to: h2 }
    - { set_fact: { yours: 2 }, delegate_to: h2, delegate_facts: true }
    - { setup: , delegate_to: h2, delegate_facts: true }
    - debug: { msg: "<%= [vars.mine, vars.yours, hostvars.h2.mine, hostvars.h2.yours].map(String).join() %>" }
    - debug: { msg: "<%= typeof hostvars.h2.facts.hostname %>" }
    - debug: { msg: "<%= facts.hostname %>" }
`,
      { hosts: 2 },
    )
    expect(ran.messages).toEqual(['h1: 1,undefined,undefined,2', 'h1: string'])
    expect(ran.stdout).toContain('the facts of h1 were not gathered')
  })
})

describe('facts of another host', () => {
  it('appear in hostvars after they are gathered', async () => {
    const seen = `debug: { msg: "<%= 'facts' in hostvars.h2 %>" }`
    const tasks = `- ${seen}\n    - { setup: , delegate_to: h2, delegate_facts: true }\n    - ${seen}`
    const ran = await play(`- hosts: h1\n  gather_facts: false\n  tasks:\n    ${tasks}\n`, { hosts: 2 })
    expect(ran.messages).toEqual(['h1: false', 'h1: true'])
  })
})

describe('timeout', () => {
  it.each([
    'command: sleep 20',
    'pause: { seconds: 20 }',
    'setup: { gather_subset: [slow] }',
    'shell: sleep 20; true',
  ])('fails a task that takes too long: %s', async (action) => {
    const ran = await play(
      `- hosts: web
  gather_facts: false
  tasks:
    - ${action}
      timeout: <%= 0.2 %>
`,
      { files: slowFacts },
    )
    expect(ran.stdout).toContain('timed out after')
    expect(ran.stats.h1).toMatchObject({ failed: 1, unreachable: 0 })
  })

  it('applies to the total time of all scripts of a task', async () => {
    const module = `import { defineModule, z } from 'tsplay'
export const twice = defineModule({
  name: 'twice', doc: { summary: 'x', examples: [] }, args: z.strictObject({ each: z.string() }),
  probe: (host, { each }) => host.query({ body: 'sleep "$each"', vars: { each } }),
  diff: () => ({ summary: ['sleep again'] }),
  async apply(host, { each }) {
    await host.run({ body: 'sleep "$each"', vars: { each } })
    return {}
  },
})`
    const ran = await play(
      `- hosts: web
  gather_facts: false
  tasks:
    - twice: { each: '0' }
      timeout: 20
    - twice: { each: '1' }
      timeout: 1.8
`,
      { files: { 'library/twice.ts': module } },
    )
    expect(ran.trace).toEqual(['twice h1: changed', 'twice h1: failed'])
    expect(ran.stdout).toContain('timed out after 1.8 s')
  })

  it('is set by gather_timeout for fact gathering', async () => {
    const ran = await play('- { hosts: web, gather_subset: [slow], gather_timeout: 0.2 }', {
      files: slowFacts,
    })
    expect(ran.stdout).toContain('timed out after 0.2 s')
  })
})

describe('failure handling and batches', () => {
  it('accepts templates for any_errors_fatal and max_fail_percentage', async () => {
    const playbook = (keyword: string) => `- hosts: web
  gather_facts: false
  vars: { strict: false, limit: 40 }
  ${keyword}
  tasks:
    - { command: 'false', when: own === 1 }
    - debug: { msg: going }
`
    const messagesWith = async (keyword: string) => (await play(playbook(keyword), { hosts: 2 })).messages
    expect(await messagesWith('any_errors_fatal: <%= strict %>')).toEqual(['h2: going'])
    expect(await messagesWith('any_errors_fatal: <%= !strict %>')).toEqual([])
    expect(await messagesWith('max_fail_percentage: <%= limit %>')).toEqual([])
    expect(await messagesWith('max_fail_percentage: <%= limit + 10 %>')).toEqual(['h2: going'])
  })

  it('stops the run only if every host of a batch has failed', async () => {
    const playbook = (failing: string) => `- hosts: web
  gather_facts: false
  serial: 2
  tasks: [{ command: 'false', when: "[${failing}].includes(own)" }, { debug: { msg: going } }]
- hosts: web
  gather_facts: false
  tasks: [{ debug: { msg: later } }]
`
    expect((await play(playbook('1, 2'), { hosts: 4 })).messages).toEqual([])
    expect((await play(playbook('1'), { hosts: 4 })).messages.join(' ')).toBe(
      'h2: going h3: going h4: going h2: later h3: later h4: later',
    )
  })

  it('runs a run_once task once per batch', async () => {
    const ran = await play(
      '- hosts: web\n  gather_facts: false\n  serial: 2\n  tasks: [{ debug: { msg: once }, run_once: true }]\n',
      { hosts: 4 },
    )
    expect(ran.messages).toEqual(['h1: once', 'h3: once'])
  })

  it('runs handlers on failed and stopped hosts with --force-handlers', async () => {
    const playbook = `- hosts: web
  gather_facts: false
  any_errors_fatal: true
  tasks:
    - { command: 'true', notify: h }
    - { command: 'false', when: own === 1 }
  handlers: [{ name: h, debug: { msg: handled } }]
`
    expect((await play(playbook, { hosts: 2 })).messages).toEqual([])
    const forced = await play(playbook, { hosts: 2, args: ['--force-handlers'] })
    expect(forced.messages).toEqual(['h1: handled', 'h2: handled'])
  })
})
