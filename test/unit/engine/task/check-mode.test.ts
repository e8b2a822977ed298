import { existsSync, readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { describe, expect, it } from 'vitest'
import { play, temporaryFolder } from '../../../support/playbook.js'

describe('check mode', () => {
  it('registers the loop items of predicted changes', async () => {
    const dir = temporaryFolder()
    const playbook = `- hosts: web
  gather_facts: false
  tasks:
    - { copy: { content: x, dest: "${dir}/<%= item %>" }, loop: [a, b], register: made }
    - debug: { msg: "<%= made.results.filter(each => each.changed).map(each => each.item).join() %>" }
`
    expect((await play(playbook, { dir, args: ['-C'] })).messages).toEqual(['h1: a,b'])
  })

  it('predicts changes without writing anything', async () => {
    const dir = temporaryFolder()
    const target = join(dir, 'made')
    const playbook = `- hosts: web
  gather_facts: false
  tasks:
    - copy: { content: "text\\n", dest: ${target} }
    - command: touch ${dir}/touched
`
    const checked = await play(playbook, { dir, args: ['--check'] })
    expect(checked.stats.h1).toMatchObject({ changed: 2, failed: 0 })
    expect(existsSync(target)).toBe(false)
    expect(existsSync(join(dir, 'touched'))).toBe(false)
    expect((await play(playbook, { dir })).stats.h1).toMatchObject({ changed: 2 })
    expect(readFileSync(target, 'utf8')).toBe('text\n')
    expect(existsSync(join(dir, 'touched'))).toBe(true)
  })

  it('reports tasks that depend on an unapplied task as unknown, and names that task', async () => {
    const ran = await play(
      `- hosts: web
  gather_facts: false
  tasks:
    - name: ask the host
      command: echo yes
      register: answer
      changed_when: false
    - name: depends by condition
      debug: { msg: never }
      when: answer.stdout === 'yes'
    - name: depends by value
      set_fact: { copied: <%= answer.stdout %> }
    - name: depends in the second place
      debug: { msg: <%= copied %> }
`,
      { args: ['--check'] },
    )
    expect(ran.trace).toEqual([
      'ask the host h1: ok',
      'depends by condition h1: unknown',
      'depends by value h1: unknown',
      'depends in the second place h1: unknown',
    ])
    expect(ran.stdout).toContain("depends on 'ask the host', which was not applied")
    expect(ran.exitCode).toBe(0)
  })

  it.each([
    'command: echo',
    'wait_for: { path: /no/such/file }',
    'unarchive: { src: "http://127.0.0.1:1/a.tar", dest: /tmp, remote_src: true }',
  ])('names the task with %s as the cause, not a debug of its result', async (action) => {
    const ran = await play(
      `- hosts: web
  gather_facts: false
  tasks:
    - { name: first, ${action}, register: result }
    - debug: { msg: <%= result.stdout %> }
    - command: { cmd: 'true', chdir: /no/such/directory }
`,
      { args: ['--check'] },
    )
    expect(ran.stdout.match(/depends on [^"]*/g)).toEqual(
      Array(2).fill("depends on 'first', which was not applied"),
    )
  })

  it('runs a task with check_mode: false', async () => {
    const ran = await play(
      `- hosts: web
  gather_facts: false
  tasks:
    - command: echo yes
      register: answer
      changed_when: false
      check_mode: false
    - debug: { msg: <%= answer.stdout %> }
`,
      { args: ['--check'] },
    )
    expect(ran.messages).toEqual(['h1: yes'])
  })

  it('accepts a missing parent directory only if an earlier task would create it', async () => {
    const dir = temporaryFolder()
    const playbook = (first: string) => `- hosts: web
  gather_facts: false
  tasks:
    - file: { path: ${dir}/${first}, state: directory }
    - copy: { content: x, dest: ${dir}/folder/file }
`
    expect((await play(playbook('folder'), { dir, args: ['-C'] })).stats.h1).toMatchObject({
      changed: 2,
      failed: 0,
    })
    expect((await play(playbook('other'), { dir, args: ['-C'] })).stats.h1).toMatchObject({
      changed: 1,
      failed: 1,
    })
  })

  it('exits with 3 under --fail-on-change if anything would change', async () => {
    const dir = temporaryFolder()
    const playbook = `- hosts: web
  gather_facts: false
  tasks: [{ copy: { content: x, dest: ${dir}/file, mode: '0644' } }]
`
    expect((await play(playbook, { dir, args: ['-C', '--fail-on-change'] })).exitCode).toBe(3)
    writeFileSync(join(dir, 'file'), 'x', { mode: 0o644 })
    expect((await play(playbook, { dir, args: ['-C', '--fail-on-change'] })).exitCode).toBe(0)
  })
})

describe('values that look like code', () => {
  it('are never evaluated, whatever their source', async () => {
    // biome-ignore lint/suspicious/noTemplateCurlyInString: the string must look like a template literal.
    const evil = '<%= process.exit(1) %> ${1+1} {{ 7*7 }}'
    const ran = await play(
      `- hosts: web
  gather_facts: false
  tasks:
    - command: cat
      args: { stdin: <%= given %>, stdin_add_newline: false }
      register: answer
    - name: said <%= answer.stdout %>
      debug: { msg: <%= answer.stdout %> }
    - set_fact: { copied: "<%= answer.stdout %>" }
    - debug: { msg: "again <%= copied %>" }
    - debug: { msg: <%= item %> }
      loop: ["<%= copied %>"]
    - debug: { msg: <%= hostvars.h1.copied %> }
      when: copied === given
`,
      { args: ['-e', `given: !unsafe ${JSON.stringify(evil)}`] },
    )
    expect(ran.messages).toEqual([`h1: ${evil}`, `h1: again ${evil}`, `h1: ${evil}`, `h1: ${evil}`])
    expect(ran.trace[1]).toBe(`said ${evil} h1: ok`)
  })
})

describe('secrets', () => {
  it('from a no_log task are masked in later tasks', async () => {
    const ran = await play(`- hosts: web
  gather_facts: false
  tasks:
    - command: echo hunter22-secret
      register: answer
      no_log: true
    - debug: { msg: "it is <%= answer.stdout %>" }
    - fail: { msg: "not <%= answer.stdout %>" }
`)
    expect(ran.messages).toEqual(['h1: it is ***'])
    expect(ran.stdout).not.toContain('hunter22')
  })

  it("declared in a role's argument specs are masked", async () => {
    const ran = await play(
      `- hosts: web
  gather_facts: false
  vars: { token: deep-secret-1, codes: [deep-secret-2, 12345678] }
  roles: [holder]
`,
      {
        files: {
          'roles/holder/meta/argument_specs.yaml':
            'argument_specs:\n  main:\n    options:\n      token: { type: str, no_log: true }\n      codes: { type: list, no_log: true }\n',
          'roles/holder/tasks/main.yaml': '- debug: { msg: "<%= token %> <%= codes.join() %>" }\n',
        },
      },
    )
    expect(ran.messages).toEqual(['h1: *** ***,***'])
  })
})

describe('diff', () => {
  it("is shown if --diff or the task's diff keyword enables it", async () => {
    const dir = temporaryFolder()
    const playbook = (keyword: string) => `- hosts: web
  gather_facts: false
  tasks: [{ copy: { content: "new line\\n", dest: ${dir}/file }${keyword} }]
`
    expect((await play(playbook(''), { dir, args: ['-C'] })).stdout).not.toContain('new line')
    expect((await play(playbook(', diff: true'), { dir, args: ['-C'] })).stdout).toContain('new line')
    expect((await play(playbook(''), { dir, args: ['-C', '-D'] })).stdout).toContain('new line')
    expect((await play(playbook(', diff: false'), { dir, args: ['-C', '-D'] })).stdout).not.toContain(
      'new line',
    )
  })
})
