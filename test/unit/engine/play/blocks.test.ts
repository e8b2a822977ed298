import { describe, expect, it } from 'vitest'
import { play } from '../../../support/playbook.js'

describe('blocks', () => {
  it('rescues a failure, counts it as rescued, and continues', async () => {
    const ran = await play(`- hosts: web
  gather_facts: false
  tasks:
    - block:
        - name: boom
          command: 'false'
        - debug: { msg: not reached }
      rescue:
        - debug: { msg: "<%= ansible_failed_task.name %> gave <%= ansible_failed_result.rc %>" }
      always:
        - debug: { msg: always }
    - debug: { msg: after }
`)
    expect(ran.messages).toEqual(['h1: boom gave 1', 'h1: always', 'h1: after'])
    expect(ran.stats.h1).toMatchObject({ rescued: 1, failed: 0 })
    expect(ran.exitCode).toBe(0)
  })

  it('sets ansible_failed_task and ansible_failed_result in rescue, including loop results', async () => {
    const ran = await play(`- hosts: web
  gather_facts: false
  tasks:
    - block: [{ name: boom, slurp: { src: /none } }]
      rescue:
        - debug: { msg: "{{ ansible_failed_task.action }} {{ ansible_failed_result.failed }} {{ ansible_failed_result.changed }}" }
    - block: [{ name: boom, command: 'test {{ item }} = 1', loop: [1, 2] }]
      rescue:
        - debug: { msg: "{{ ansible_failed_result.results | map(attribute='failed') | join(' ') }}" }
`)
    expect(ran.messages).toEqual(['h1: slurp True False', 'h1: False True'])
  })

  it.each(['linear', 'free'])('runs always but not rescue after an interrupt (%s)', async (strategy) => {
    const ran = await play(
      `- hosts: web
  gather_facts: false
  strategy: ${strategy}
  tasks:
    - block:
        - block:
            - debug: { msg: now }
            - debug: { msg: not reached }
          rescue:
            - debug: { msg: not rescued }
          always:
            - debug: { msg: inner }
      always:
        - debug: { msg: outer }
    - debug: { msg: not after }
`,
      { interruptAt: '"msg":"now"' },
    )
    expect(ran.messages).toEqual(['h1: now', 'h1: inner', 'h1: outer'])
    expect(ran.exitCode).toBe(130)
  })

  it('runs always and then fails the host if the rescue fails', async () => {
    const ran = await play(`- hosts: web
  gather_facts: false
  tasks:
    - block:
        - command: 'false'
      rescue:
        - command: 'false'
      always:
        - debug: { msg: always }
    - debug: { msg: not reached }
`)
    expect(ran.messages).toEqual(['h1: always'])
    expect(ran.stats.h1).toMatchObject({ rescued: 1, failed: 1 })
    expect(ran.exitCode).toBe(2)
  })

  it("evaluates a block's when separately for each task", async () => {
    const ran = await play(`- hosts: web
  gather_facts: false
  vars: { go: true }
  tasks:
    - when: go
      block:
        - debug: { msg: first }
        - set_fact: { go: false }
        - debug: { msg: second }
`)
    expect(ran.messages).toEqual(['h1: first'])
  })

  it('continues after a failure with ignore_errors', async () => {
    const ran = await play(`- hosts: web
  gather_facts: false
  tasks:
    - command: 'false'
      ignore_errors: true
      register: answer
    - debug: { msg: "failed is <%= answer.failed %>" }
`)
    expect(ran.messages).toEqual(['h1: failed is true'])
    expect(ran.stats.h1).toMatchObject({ ok: 2, ignored: 1, failed: 0 })
    expect(ran.exitCode).toBe(0)
  })
})

describe('handlers', () => {
  const notifying = (more: string) => `- hosts: web
  gather_facts: false
  tasks:
    - command: 'true'
      notify: [third, first]
${more}
  handlers:
    - { name: first, debug: { msg: first } }
    - { name: second, debug: { msg: second } }
    - { name: third, debug: { msg: third } }
`

  it('run once, in definition order, after the tasks', async () => {
    const ran = await play(
      notifying(`    - { command: 'true', notify: first }
    - debug: { msg: task }`),
    )
    expect(ran.messages).toEqual(['h1: task', 'h1: first', 'h1: third'])
  })

  it('run at meta: flush_handlers', async () => {
    const ran = await play(
      notifying(`    - meta: flush_handlers
    - debug: { msg: task }`),
    )
    expect(ran.messages).toEqual(['h1: first', 'h1: third', 'h1: task'])
  })

  it('do not run on a failed host unless force_handlers is set', async () => {
    const failing = notifying("    - command: 'false'")
    expect((await play(failing)).messages).toEqual([])
    const forced = failing.replace(
      '  gather_facts: false\n',
      '  gather_facts: false\n  force_handlers: true\n',
    )
    expect((await play(forced)).messages).toEqual(['h1: first', 'h1: third'])
  })

  it('support listen topics, and can notify handlers defined earlier', async () => {
    const ran = await play(`- hosts: web
  gather_facts: false
  tasks:
    - { command: 'true', notify: the topic }
  handlers:
    - { name: early, debug: { msg: early } }
    - { name: late, command: 'true', listen: the topic, notify: early }
    - { name: listener, debug: { msg: listener }, listen: the topic }
`)
    expect(ran.messages).toEqual(['h1: listener', 'h1: early'])
  })
})

describe('includes and imports', () => {
  it('include_tasks evaluates when once and passes the loop variable', async () => {
    const ran = await play(
      `- hosts: web
  gather_facts: false
  vars: { go: true }
  tasks:
    - include_tasks: inner.yaml
      when: go
      loop: [a, b]
`,
      { files: { 'inner.yaml': '- debug: { msg: "<%= item %>" }\n- set_fact: { go: false }\n' } },
    )
    expect(ran.messages).toEqual(['h1: a', 'h1: b'])
  })

  it('import_tasks applies when to every imported task', async () => {
    const ran = await play(
      `- hosts: web
  gather_facts: false
  vars: { go: true }
  tasks:
    - import_tasks: inner.yaml
      when: go
`,
      { files: { 'inner.yaml': '- set_fact: { go: false }\n- debug: { msg: not reached }\n' } },
    )
    expect(ran.messages).toEqual([])
  })
})
