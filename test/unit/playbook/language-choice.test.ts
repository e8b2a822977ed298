import { existsSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import { describe, expect, it } from 'vitest'
import { play, temporaryFolder } from '../../support/playbook.js'

const list = (tasks: readonly string[]) => tasks.map((task) => `    - ${task}\n`).join('')

const playbook = (...tasks: readonly string[]) => `- hosts: web
  gather_facts: false
  vars: { ports: [80, 443], greeting: hello, state: link is up }
  tasks:
${list(tasks)}`

/** Prints only in JavaScript, where the text '3' equals the number. It has no sign of a language. */
const probe = [
  '{ command: echo 3, register: count }',
  '{ debug: { msg: javascript }, when: count.stdout == 3 }',
]

async function languageOf(text: string, files: Record<string, string> = {}): Promise<string> {
  const ran = await play(text, { files })
  expect(ran).toMatchObject({ exitCode: 0, stderr: '' })
  expect(ran.stdout).not.toContain('"level":"warning"')
  return ran.messages.includes('h1: javascript') ? 'javascript' : 'jinja'
}

/** A task that never runs, so that only its signs count. */
const condition = (text: string) => `{ ping: {}, when: [false, ${JSON.stringify(text)}] }`
const message = (text: string) => `debug: { msg: ${JSON.stringify(text)} }`
const lineToAdd = "add the line '# tsplay: jinja' or '# tsplay: javascript'"

describe.each(['jinja', 'javascript'])('below a caller in %s', (caller) => {
  it.each([
    ['jinja', [message('{{ 1 }}')]],
    ['jinja', [message('{% if true %}a{% endif %}')]],
    ['jinja', [message('{{ 1 }}'), message('<%= ENV["A"] %>')]],
    ['jinja', [message('{{ 1 }}'), condition('facts.changed')]],
    ['jinja', [condition('greeting is defined'), message('<%= 1 %>')]],
    ['jinja', [condition('greeting | bool')]],
    ['jinja', [condition("ansible_os_family == 'Debian'")]],
    ['jinja', [condition("greeting == '{{ state }}'")]],
    ['jinja', [condition("'web' in group_names")]],
    ['jinja', ['ansible.builtin.ping: {}']],
    ['javascript', [message('<%= 1 %>')]],
    ['javascript', [message("<%= '{{ a }}' %>")]],
    ['javascript', [message('<%= 1 %>'), 'ansible.builtin.ping: {}', condition("'a' in vars")]],
    ['javascript', [condition("greeting === '{{ a }}'")]],
    ['javascript', [condition('ports.length > 0')]],
    ['javascript', [condition('/is up/.test(state)')]],
    ['javascript', [condition("state.startsWith('link')")]],
    ['javascript', [condition("toBool('yes')")]],
    ['javascript', ['{ template: { src: a.ejs, dest: /a }, when: false }']],
    ['javascript', ['{ template: src=a.ejs dest=/a, when: false }']],
    [caller, []],
    [caller, [condition("vars.greeting == 'a is b'"), condition('count.skipped')]],
    [caller, [condition('ansible_check_mode')]],
  ])('a role and a task file are in %s with %j', async (language, tasks) => {
    const text = list([...probe, ...tasks])
    const files = { 'roles/r/tasks/main.yml': text, 'tasks.yml': text, 'a.ejs': '<%= 1 %>' }
    for (const use of ['import_role: { name: r }', 'include_tasks: tasks.yml'])
      expect(await languageOf(`# tsplay: ${caller}\n${playbook(use)}`, files)).toBe(language)
  })
})

it('reads a playbook without a sign as Jinja, also if one in JavaScript imports it', async () => {
  expect(await languageOf(playbook(...probe))).toBe('jinja')
  const files = { 'other.yaml': playbook(...probe) }
  expect(await languageOf('# tsplay: javascript\n- import_playbook: other.yaml\n', files)).toBe('jinja')
})

it('gives all files of a role the language of one', async () => {
  const files = { 'roles/r/tasks/main.yml': list(probe), 'roles/r/defaults/main.yml': 'a: <%= 1 %>\n' }
  expect(await languageOf(playbook('import_role: { name: r }'), files)).toBe('javascript')
})

it('does not take invalid {{ }} for Jinja', async () => {
  const ran = await play(playbook(message('<%= 1 %>'), message('{{.Names}}')))
  expect(ran.exitCode).toBe(1)
  expect(ran.stderr).toContain("literal braces: <%= '{{' %>")
})

it.each([
  [condition('greeting is defined'), condition('greeting === state')],
  [message('{{ 1 }}'), condition('ports.length > 0')],
  [condition('greeting | bool'), 'stat: { path: "/<%= greeting %>" }'],
  [condition("'web' in group_names"), condition("toBool('yes')")],
  ['ansible.builtin.ping: {}', 'template: { src: a.ejs, dest: /a }'],
])('refuses %s beside %s, and names both places', async (jinja, javascript) => {
  const ran = await play(playbook(jinja, javascript), { files: { 'a.ejs': '' } })
  expect(ran).toMatchObject({ exitCode: 1, events: [] })
  expect(ran.stderr).toMatch(/play.yaml:6:\d+: error: this is JavaScript, but \S*play.yaml:5:\d+ is Jinja/)
  expect(ran.stderr).toContain(lineToAdd)
})

describe('a template', () => {
  /** Renders a template from the playbook or from a role without a sign. Returns the text, or `refused`. */
  async function render(place: string, line: string, src: string, content: string): Promise<string> {
    const dir = temporaryFolder({ [`templates/${src}`]: content, [`roles/r/templates/${src}`]: content })
    const task = `template: { src: ${src}, dest: ${dir}/out }`
    const files = { 'roles/r/tasks/main.yml': list([task]), 'tasks.yml': list([task]) }
    const use = { playbook: task, role: 'import_role: { name: r }', file: 'import_tasks: tasks.yml' }[place]!
    const ran = await play(`${line && `# tsplay: ${line}\n`}${playbook(use)}`, { dir, files })
    if (existsSync(join(dir, 'out'))) {
      expect(ran).toMatchObject({ exitCode: 0, stderr: '' })
      return readFileSync(join(dir, 'out'), 'utf8')
    }
    expect(ran).toMatchObject({ exitCode: 1, events: [] })
    expect(ran.stderr).toContain(lineToAdd)
    return 'refused'
  }

  const both = '<%= greeting %> {{ greeting }}'

  it.each([
    ['playbook', '', 'a.conf', '{{ greeting }}', 'hello'],
    ['playbook', '', 'a.conf', '<%= greeting %>', 'refused'],
    ['playbook', '', 'a.j2', both, 'refused'],
    ['playbook', '', 'a.ejs', both, 'hello {{ greeting }}'],
    ['playbook', '', 'a.ejs', '{{ greeting }}', 'refused'],
    ['playbook', 'jinja', 'a.conf', both, '<%= greeting %> hello'],
    ['playbook', 'jinja', 'a.ejs', '<%= greeting %>', 'hello'],
    ['playbook', 'javascript', 'a.conf', both, 'hello {{ greeting }}'],
    ['playbook', 'javascript', 'a.j2', both, '<%= greeting %> hello'],
    ['role', '', 'a.conf', '<%= greeting %>', 'refused'],
    ['role', 'jinja', 'a.conf', both, '<%= greeting %> hello'],
    ['role', 'javascript', 'a.conf', '<%= greeting %> {{.Names}}', 'hello {{.Names}}'],
    ['role', 'javascript', 'a.conf', '{{ greeting }}', 'refused'],
    ['role', 'javascript', 'a.j2', '{{ greeting }}', 'refused'],
    ['file', 'javascript', 'a.j2', '{{ greeting }}', 'hello'],
  ])('of a %s, with the line "%s": %s with %s gives %s', async (place, line, src, content, result) => {
    expect(await render(place, line, src, content)).toBe(result)
  })
})
