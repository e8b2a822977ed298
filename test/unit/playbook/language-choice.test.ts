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
  ['ansible.builtin.ping: {}', message('pool: <%= 2 + 3 %>')],
  ['ansible.builtin.ping: {}', condition('greeting.length > 8')],
  ['ansible.builtin.ping: {}', condition('greeting === state')],
  [condition("'web' in group_names"), message('<%= 1 %>')],
])('refuses %s beside %s, and names both places', async (jinja, javascript) => {
  const ran = await play(playbook(jinja, javascript), { files: { 'a.ejs': '' } })
  expect(ran).toMatchObject({ exitCode: 1, events: [] })
  expect(ran.stderr).toMatch(/play.yaml:6:\d+: error: this is JavaScript, but \S*play.yaml:5:\d+ is Jinja/)
  expect(ran.stderr).toContain(lineToAdd)
})

type Options = Parameters<typeof play>[1]

async function expectRefusal(text: string, reason: RegExp, options: Options = {}): Promise<void> {
  const ran = await play(text, options)
  expect(ran).toMatchObject({ exitCode: 1, events: [], stderr: expect.stringMatching(reason) })
  expect(ran.stderr).toContain(lineToAdd)
}

describe('a condition in the style of JavaScript', () => {
  const conditions = [
    'vars.replicas == 3',
    "vars['replicas'] != 3",
    "greeting.replace('.', '') == '12.3'",
    "ports.join(',') == '80,443'",
    'count.skipped == false',
    'count.stdout > 2',
  ]

  it.each(conditions)('stops the run as the only sign: %s', async (text) => {
    await expectRefusal(playbook(condition(text)), /looks like JavaScript/)
    const files = { 'roles/r/tasks/main.yml': list([condition(text)]) }
    await expectRefusal(playbook('import_role: { name: r }'), /looks like JavaScript/, { files })
  })

  it.each([message('{{ 1 }}'), 'ansible.builtin.ping: {}'])('is Jinja beside %s', async (sign) => {
    expect(await languageOf(playbook(...probe, sign, ...conditions.map(condition)))).toBe('jinja')
  })
})

it('refuses a role without a sign that JavaScript uses, if it has a *.j2', async () => {
  const files = {
    'roles/r/tasks/main.yml': list([condition("ports == ['a']")]),
    'roles/r/templates/a.j2': 'text',
  }
  await expectRefusal(
    `# tsplay: javascript\n${playbook('import_role: { name: r }')}`,
    /a.j2 looks like Jinja/,
    { files },
  )
})

describe('a tag beside certain Jinja', () => {
  const jinja = message('{{ 1 }}')
  const reads = /reads the variable '\w+' in <% %>/

  it.each([
    [jinja, message('password=<%= greeting %>')],
    [condition('greeting is defined'), message('<%= greeting.toUpperCase() %>')],
    [condition("ansible_hostname == 'web1'"), message('<%= vars.greeting ?? 1 %>')],
    [message('{{ 1 }} <%= greeting %>')],
    [jinja, message('<%= @a %> <%= inventory_hostname %>')],
    [jinja, message('<% if (ports) { %>a<% } %>')],
    [jinja, 'set_fact: { later: 1 }', message('<%= later %>')],
    [jinja, '{ debug: { msg: <%= item %> }, loop: [1] }'],
    [jinja, '{ debug: { msg: <%= own %> }, vars: { own: 1 } }'],
    [jinja, '{ ping: {}, loop: <%= ports %> }'],
    [jinja, 'template: { src: a.conf, dest: /a }'],
    [jinja, 'template: { src: a.j2, dest: /a }'],
  ])('stops the run if it reads a variable: %s %s', async (...tasks) => {
    await expectRefusal(playbook(...tasks), reads, {
      files: { 'a.conf': '<%= greeting %>', 'a.j2': '<%= greeting %>' },
    })
  })

  it('knows the variables of the inventory, of -e and of a role', async () => {
    const files = { 'group_vars/all.yml': 'db: shop\n' }
    await expectRefusal(playbook(jinja, message('<%= db %>')), reads, { files })
    await expectRefusal(playbook(jinja, message('<%= db %>')), reads, { args: ['-e', 'db=shop'] })
    const role = {
      'roles/r/tasks/main.yml': list([jinja]),
      'roles/r/defaults/main.yml': 'a: 1\nb: <%= a %>\n',
    }
    await expectRefusal(playbook('import_role: { name: r }'), reads, { files: role })
    const later = {
      'roles/r/tasks/main.yml': list(['include_vars: "{{ greeting }}.yml"', message('<%= a %>')]),
      'roles/r/vars/hello.yml': 'a: 1\n',
    }
    await expectRefusal(playbook('import_role: { name: r }'), reads, { files: later })
  })

  it('does not take a variable with the name of a fact as certain', async () => {
    const text = playbook(condition("ansible_hostname == 'web1'"), message('<%= 2 + 3 %>'))
    await expectRefusal(text, /this is JavaScript/, {
      files: { 'group_vars/all.yml': 'ansible_hostname: web1\n' },
    })
  })

  it.each([
    'include_tasks: "{{ greeting }}.yml"',
    'template: { src: "{{ greeting }}.conf", dest: "{{ playbook_dir }}/out" }',
  ])('fails a task whose file is only known during the run: %s', async (task) => {
    const files = { 'hello.yml': list([jinja, message('<%= state %>')]), 'hello.conf': '<%= state %>' }
    const ran = await play(playbook(task).replace('hosts: web', 'hosts: all\n  strategy: free'), {
      files,
      hosts: 2,
    })
    expect(ran).toMatchObject({ exitCode: 2, messages: [], stdout: expect.stringMatching(reads) })
  })

  it.each([
    ["<%= ENV['A'] %>"],
    ['<%= @greeting %>'],
    ['<% items.each do |item| %><%= item %><% end %>'],
    ['{% raw %}<%= greeting %>{% endraw %}', '<%= greeting %>'],
    ['<%= {{ greeting }} %>', '<%= hello %>'],
  ])('stays text: %s', async (text, shown = text) => {
    const ran = await play(playbook(jinja, `{ name: ${JSON.stringify(text)}, ${message(text)} }`))
    expect(ran).toMatchObject({ exitCode: 0, stderr: '', messages: ['h1: 1', `h1: ${shown}`] })
  })

  it('stays text with the line', async () => {
    const ran = await play(`# tsplay: jinja\n${playbook(message('<%= greeting %>'))}`)
    expect(ran.messages).toEqual(['h1: <%= greeting %>'])
  })

  it.each([
    ['<%= 2 + 3 %>', /evaluated as JavaScript/],
    ['<%= greeting %> {{ state }}', reads],
  ])('stops the run in a variable that it uses: %s', async (value, reason) => {
    const files = { 'group_vars/all.yml': `line: ${value}\n` }
    await expectRefusal(playbook(message('{{ line }}')), reason, { files })
    await expectRefusal(playbook(jinja, condition('line is defined')), reason, { files })
    expect((await play(playbook(jinja), { files })).exitCode).toBe(0)
  })
})

describe('the line that chooses the language', () => {
  it.each([
    '# tsplay: JavaScript',
    '#tsplay: javascript',
    '# tsplay:jinja',
    '# TSPLAY: jinja',
    '# tsplay javascript',
    '# tsplay = jinja',
    '# tspaly: javascript',
    '# tsplay: javscript',
    '# tsplay: js',
    '# tsplay: jinja2',
    '# tsplay: python',
    '# tsplay: "jinja"',
    '# tsplay: javascript # for the conditions',
    '## tsplay: jinja',
    '  # tsplay: javascript',
    '--- # tsplay: javascript',
  ])('is refused as %s', async (line) => {
    const refused = { exitCode: 1, events: [], stderr: expect.stringContaining("write exactly '# tsplay: j") }
    expect(await play(`${line}\n${playbook('ping: {}')}`)).toMatchObject(refused)
    expect(
      await play(playbook('ping: {}'), { files: { 'group_vars/all.yml': `${line}\na: 1\n` } }),
    ).toMatchObject(refused)
  })

  it('is no prose, and no text of a value', async () => {
    const task = 'debug:\n        msg: |\n          # tsplay: javascript'
    const prose =
      '# tsplay: runs this daily\n# tsplay apply\n# tsplay jinja support is good\n# display: json\n'
    expect(await languageOf(prose + playbook(...probe, task))).toBe('jinja')
  })

  it('is refused if another file of the role has the other one', async () => {
    const files = {
      'roles/r/tasks/main.yml': `# tsplay: jinja\n${list(probe)}`,
      'roles/r/vars/main.yml': '# tsplay: javascript\na: 1\n',
    }
    const ran = await play(playbook('import_role: { name: r }'), { files })
    expect(ran).toMatchObject({ exitCode: 1, stderr: expect.stringContaining('this line contradicts') })
  })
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
