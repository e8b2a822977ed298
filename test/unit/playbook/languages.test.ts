import { describe, expect, it } from 'vitest'
import { play } from '../../support/playbook.js'

const roles = {
  'roles/ansible/tasks/main.yml': `
- name: Render a template
  template: { src: out.j2, dest: "{{ dir }}/out", mode: "0644" }
- name: Show {{ word }}
  debug: { msg: "{{ word | upper }} {{ missing | default('none') }}" }
  when: word is defined and word | length > 2 and not (word == 'x')
  loop: "{{ [1, 2] | map('string') | list }}"
`,
  'roles/ansible/defaults/main.yml': 'word: jinja\ndir: "{{ playbook_dir }}"\n',
  'roles/ansible/templates/out.j2': '{% for i in [1, 2] %}\n{{ i }}: {{ word }}\n{% endfor %}\n',
  'roles/own/tasks/main.yaml':
    '- debug: { msg: "<%= word.toUpperCase() %>" }\n  when: word.length === 10 && vars.missing === undefined\n',
  'roles/own/defaults/main.yaml': 'word: javascript\n',
  'roles/plain/tasks/main.yml': '- debug: { msg: member }\n  when: "\'web\' in group_names"\n',
}

it('runs roles of both languages in one play', async () => {
  const ran = await play(
    '- hosts: web\n  gather_facts: false\n  roles: [ansible, own, plain]\n  tasks:\n    - command: cat {{ playbook_dir }}/out\n      register: out\n    - debug: { msg: "{{ out.stdout_lines }} {{ out is changed }}" }\n',
    { files: roles },
  )
  expect(ran.stderr).toBe('')
  expect(ran.messages).toEqual([
    'h1: JINJA none',
    'h1: JINJA none',
    'h1: JAVASCRIPT',
    'h1: member',
    "h1: ['1: jinja', '2: jinja'] True",
  ])
})

it('never evaluates command output as a template in either language', async () => {
  const text = '{{ 6 * 7 }} {% if true %} <%= 6 * 7 %>'
  const ran = await play(
    `- hosts: web
  gather_facts: false
  tasks:
    - shell: cat {{ playbook_dir }}/text
      register: out
    - set_fact: { kept: "{{ out.stdout }}", "{{ 'na' ~ 'me' }}": 1 }
    - debug: { msg: "{{ kept }}" }
    - debug: { msg: "{{ hostvars[inventory_hostname].kept }} {{ name }}" }
`,
    { files: { text } },
  )
  expect(ran.messages).toEqual([`h1: ${text}`, `h1: ${text} 1`])
})

it.each([
  ['{{ x | }}', 'play.yaml:3:35: error: expected a name, not the end of the tag'],
  [
    '{{ x }}" }, name: "<%= x %>", vars: { x: "a',
    "error: this value reads the variable 'x' in <% %>, but is Jinja",
  ],
])('reports %s before the run', async (text, message) => {
  const ran = await play(`- hosts: web\n  gather_facts: false\n  tasks: [{ debug: { msg: "${text}" } }]\n`)
  expect(ran.exitCode).toBe(1)
  expect(ran.stderr).toContain(message)
  expect(ran.events).toEqual([])
})

it('defers a cross-argument check to run time if an argument is a template', async () => {
  const ran = await play(
    '- hosts: web\n  gather_facts: false\n  tasks:\n    - lineinfile: { path: /nowhere/x, state: absent, regexp: "^{{ inventory_hostname }}" }\n',
    { args: ['--syntax-check'] },
  )
  expect(ran).toMatchObject({ exitCode: 0, stderr: '' })
})

const unsupported = (when: string) => `- hosts: web
  gather_facts: false
  tasks:
    - community.mongodb.mongodb_user: { name: "{{ 'a' }}" }
      ${when}
    - debug: { msg: "{{ 'reached' }}" }
`

it('warns about an unsupported module in a conditional task, and fails only a host that runs it', async () => {
  const passed = await play(unsupported('when: false'))
  expect(passed).toMatchObject({ exitCode: 0, messages: ['h1: reached'] })
  expect(passed.stderr).toContain('play.yaml:4:7: warning: there is no module community.mongodb.mongodb_user')
  const reached = await play(unsupported('when: inventory_hostname is defined'))
  expect(reached.exitCode).toBe(2)
  expect(JSON.stringify(reached.events)).toContain('so this task cannot run')
})

it('rejects an unsupported module in an unconditional task before the run', async () => {
  const ran = await play(unsupported('tags: all'))
  expect(ran.exitCode).toBe(1)
  expect(ran.stderr).toContain("play.yaml:4:7: error: 'community.mongodb.mongodb_user' is neither")
})

const inJinja = (...lines: readonly string[]) =>
  `- hosts: web\n  gather_facts: false\n  tasks:\n${lines.map((line) => `    - ${line}\n`).join('')}`

it('accepts fully qualified with_ loops, and flattens nested lists', async () => {
  const ran = await play(
    inJinja(
      '{ debug: { msg: "{{ item }}" }, with_community.general.flattened: [a, [b, [c, "{{ [1, 2] }}"]]] }',
      '{ debug: { msg: "{{ item }}" }, with_ansible.builtin.items: [d] }',
    ),
  )
  expect(ran.stderr).toBe('')
  expect(ran.messages).toEqual(['a', 'b', 'c', '1', '2', 'd'].map((item) => `h1: ${item}`))
})

describe('an include in Jinja', () => {
  const files = {
    'x.yml': '- debug: { msg: "in x {{ inventory_hostname }}" }\n',
    'roles/plain/tasks/main.yml': '- debug: { msg: "{{ \'role\' }}" }\n',
  }

  it('accepts the same keywords as in Ansible, and registers whether it was skipped', async () => {
    const ran = await play(
      inJinja(
        '{ include_tasks: x.yml, when: "{{ false }}", register: r, no_log: true, timeout: 9, ignore_errors: true }',
        'debug: { msg: "{{ r is skipped }} {{ r is changed }}" }',
        '{ include_role: { name: plain }, register: r }',
        'debug: { msg: "{{ r is skipped }}" }',
      ),
      { files },
    )
    expect(ran.stderr).toBe('')
    expect(ran.messages).toEqual(['h1: True False', 'h1: role', 'h1: false'])
  })

  it('runs for one host with run_once, and registers for all', async () => {
    const ran = await play(
      inJinja(
        '{ include_tasks: x.yml, run_once: true, register: r }',
        'debug: { msg: "{{ r is skipped }}" }',
      ),
      { files, hosts: 2 },
    )
    expect(ran.messages).toEqual(['h1: in x h1', 'h1: false', 'h2: false'])
  })

  it.each(['become: true', 'delegate_to: h1', 'changed_when: false'])(
    'rejects %s, as Ansible does',
    async (keyword) => {
      const ran = await play(inJinja(`{ include_tasks: x.yml, ${keyword} }`, 'debug: { msg: "{{ 1 }}" }'), {
        files,
      })
      expect(ran.exitCode).toBe(1)
      expect(ran.stderr).toMatch(/error: '\w+' cannot be used with 'include_tasks'/)
    },
  )

  it('may name a missing role as long as no host includes it', async () => {
    const include = (when: string) =>
      inJinja(
        `{ include_role: { name: community.docker.nowhere }, when: ${when} }`,
        'debug: { msg: "{{ 1 }}" }',
      )
    expect(await play(include('false'))).toMatchObject({ exitCode: 0, stderr: '', messages: ['h1: 1'] })
    const reached = await play(include('inventory_hostname is defined'))
    expect(reached).toMatchObject({ exitCode: 2, messages: [] })
    expect(JSON.stringify(reached.events)).toContain('community.docker.nowhere')
    const unconditional = await play(inJinja('include_role: { name: nowhere }', 'debug: { msg: "{{ 1 }}" }'))
    expect(unconditional.exitCode).toBe(1)
  })
})

describe('the argument spec of a role in Jinja', () => {
  const roleWith = (spec: string) => ({
    'roles/r/tasks/main.yml': '- debug: { msg: "{{ x }}" }\n',
    'roles/r/meta/argument_specs.yml': `argument_specs:\n  main:\n    options:\n      x: ${spec}\n`,
  })
  const playWith = (x: string) =>
    `- hosts: web\n  gather_facts: false\n  vars: { x: ${x}, y: "{{ 1 }}" }\n  roles: [r]\n`

  it.each([
    ['{ type: str }', '[1]', '[1]'],
    ['{ type: str }', '{ a: 1 }', '{"a":1}'],
    ['{ type: int }', 'true', 'true'],
    ['{ type: bool }', '"yes"', 'yes'],
    ['{ type: list, elements: str }', '[[1]]', '[[1]]'],
    ['{ type: list, elements: str }', '"a,b"', 'a,b'],
    ['{ type: dict, options: { a: { type: str } } }', '{ a: [1] }', '{"a":[1]}'],
    ['{ type: str, aliases: [z] }', 'a', 'a'],
    [
      '{ type: dict, required_together: [[a, b]], options: { a: {}, b: {} } }',
      '{ a: 1, b: 2 }',
      '{"a":1,"b":2}',
    ],
  ])('%s accepts %s without converting it', async (spec, given, shown) => {
    const ran = await play(playWith(given), { files: roleWith(spec) })
    expect(ran).toMatchObject({ exitCode: 0, stderr: '', messages: [`h1: ${shown}`] })
  })

  it.each([
    ['{ type: int }', '"a"'],
    ['{ type: bool }', '"perhaps"'],
    ['{ type: dict }', '[1]'],
    ['{ type: str, choices: [a] }', 'b'],
  ])('%s rejects %s', async (spec, given) => {
    expect(await play(playWith(given), { files: roleWith(spec) })).toMatchObject({
      exitCode: 1,
      messages: [],
    })
  })
})

describe('role lookup', () => {
  const role = (text: string) => `- debug: { msg: "{{ '${text}' }}" }\n`
  it('searches collections, sibling roles, the playbook directory and relative paths, as Ansible does', async () => {
    const collectionDir = 'collections/ansible_collections/acme/tools'
    const files = {
      [`${collectionDir}/roles/web/tasks/main.yml`]: `${role('web')}- include_role: { name: sibling }\n`,
      [`${collectionDir}/roles/sibling/tasks/main.yml`]: role('sibling'),
      [`${collectionDir}/playbooks/more.yml`]:
        '- hosts: web\n  gather_facts: false\n  tasks:\n    - debug: { msg: more }\n',
      'other/deep/tasks/main.yml': role('deep'),
      'near/tasks/main.yml': role('near'),
    }
    const ran = await play(
      '- hosts: web\n  gather_facts: false\n  roles: [acme.tools.web, ./other/deep, near]\n- import_playbook: acme.tools.more\n',
      { files },
    )
    expect(ran.stderr).toBe('')
    expect(ran.messages).toEqual(['h1: web', 'h1: sibling', 'h1: deep', 'h1: near', 'h1: more'])
  })

  it('rejects a path that is computed at run time', async () => {
    const ran = await play(
      inJinja('command: echo ../other/deep\n      register: r', 'include_role: { name: "{{ r.stdout }}" }'),
      { files: { 'other/deep/tasks/main.yml': role('deep') } },
    )
    expect(ran).toMatchObject({ exitCode: 2, messages: [] })
    expect(JSON.stringify(ran.events)).toContain('cannot be a path')
  })
})

describe('an Ansible role', () => {
  const runTasks = async (
    tasks: string,
    files: Readonly<Record<string, string>> = {},
    args: readonly string[] = [],
  ) => {
    const role = {
      'roles/r/tasks/main.yml': tasks,
      'roles/r/defaults/main.yml': 'word: "{{ \'w\' }}"\n',
      ...files,
    }
    return play('- hosts: web\n  gather_facts: false\n  roles: [r]\n', { files: role, args })
  }

  it('finds variable files in vars/, and treats ungathered facts as undefined', async () => {
    const ran = await runTasks(
      `- include_vars: "{{ item }}"
  with_first_found: ["{{ ansible_facts.os_family | default('x') }}.yml", other.yml]
- include_vars: "{{ lookup('first_found', { 'files': ['nope.yml', 'second.yml'], 'paths': ['vars'] }) }}"
- debug: { msg: "{{ a }} {{ b }} {{ ansible_os_family is defined }}" }
`,
      { 'roles/r/vars/other.yml': 'a: first\n', 'roles/r/vars/second.yml': 'b: second\n' },
    )
    expect(ran).toMatchObject({ stderr: '', messages: ['h1: first second False'] })
  })

  it('reports that facts were not gathered when a task needs one', async () => {
    const ran = await runTasks('- debug: { msg: "{{ ansible_facts.os_family }}" }\n')
    expect(JSON.stringify(ran.events)).toContain('the facts of h1 were not gathered')
  })

  it('loops over any lookup, and includes a file by its path within the role', async () => {
    const ran = await runTasks(
      `- debug: { msg: "{{ item }}" }
  with_lines: printf 'a\\nb\\n'
- debug: { msg: "{{ item }}" }
  with_file: [f.txt]
- debug: { msg: "{{ item }}" }
  with_inventory_hostnames: all
- include_tasks: tasks/more.yml
`,
      { 'roles/r/files/f.txt': 'text\n', 'roles/r/tasks/more.yml': '- debug: { msg: "{{ word }}" }\n' },
    )
    expect(ran).toMatchObject({ stderr: '', messages: ['h1: a', 'h1: b', 'h1: text', 'h1: h1', 'h1: w'] })
    const missing = await runTasks('- debug: { msg: "{{ item }}" }\n  with_file: [nope]\n')
    expect(missing).toMatchObject({ exitCode: 2 })
  })

  it('evaluates templates in tags if their values are known before the run', async () => {
    const tasks = `- debug: { msg: one }
  tags: ["{{ ansible_role_name }}_x"]
- debug: { msg: two }
  tags: ["{{ inventory_hostname }}", other]
`
    expect(await runTasks(tasks, {}, ['-t', 'r_x'])).toMatchObject({ messages: ['h1: one'] })
    const ran = await runTasks(tasks, {}, ['-t', 'other'])
    expect(ran.messages).toEqual(['h1: two'])
    expect(ran.stderr).toContain("warning: 'tags' must be known before the run")
    expect(await runTasks(tasks, {}, ['--skip-tags', 'h1'])).toMatchObject({
      messages: ['h1: one'],
      exitCode: 2,
    })
  })

  it("passes key=value arguments as strings, and defines Ansible's template variables", async () => {
    const ran = await runTasks(
      `- template: src=t.j2 dest={{ playbook_dir }}/out mode=0640
- stat: path={{ playbook_dir }}/out
  register: s
- command: cat {{ playbook_dir }}/out
  register: o
- debug: msg=yes
- debug: { msg: "{{ s.stat.mode }} {{ o.stdout }}" }
`,
      {
        'roles/r/templates/t.j2':
          '# {{ ansible_managed }}: {{ template_path }}, {{ template_host | length > 0 }}\n',
      },
    )
    expect(ran).toMatchObject({ stderr: '', messages: ['h1: yes', 'h1: 0640 # Ansible managed: t.j2, True'] })
  })
})

it("templates next to a playbook can use Ansible's template variables", async () => {
  const names = ['ansible_managed', 'template_path', 'ansible_connection', 'getent_passwd.root[4]']
  const ran = await play(
    inJinja(
      'getent: { database: passwd, key: root }',
      'template: { src: t.j2, dest: "{{ playbook_dir }}/out" }',
      'command: cat {{ playbook_dir }}/out',
    ),
    { files: { 'templates/t.j2': names.map((name) => `{{ ${name} }}\n`).join('') } },
  )
  expect(ran).toMatchObject({ stderr: '', exitCode: 0 })
})

it('warns about errors in conditional tasks, and fails only a host that runs them', async () => {
  const task = (when: string) =>
    inJinja(
      `{ file: { path: /tmp/never, state: gone }, when: ${when}, notify: nobody }`,
      `{ copy: { src: nowhere, dest: /tmp/never }, when: ${when} }`,
      'debug: { msg: "{{ 1 }}" }',
    )
  const passed = await play(task('false'))
  expect(passed).toMatchObject({ exitCode: 0, messages: ['h1: 1'] })
  expect(passed.stderr.match(/warning: /g)).toHaveLength(3)
  expect(await play(task('inventory_hostname is defined'))).toMatchObject({ exitCode: 2, messages: [] })
})

it('accepts an empty condition, a list as message, and a task file of another role', async () => {
  const ran = await play('- hosts: web\n  gather_facts: false\n  roles: [a]\n', {
    files: {
      'roles/a/tasks/main.yml':
        '- include_tasks: ../../b/tasks/part.yml\n- fail: { msg: [one, two] }\n  ignore_errors: true\n',
      'roles/b/tasks/part.yml': '- debug: { msg: "{{ 1 }}" }\n  when:\n',
    },
  })
  expect(ran).toMatchObject({ exitCode: 0, messages: ['h1: 1'] })
  expect(JSON.stringify(ran.events)).toContain('"msg":"one\\ntwo"')
})

it('evaluates templates in literal lookup terms, but not in command output', async () => {
  const ran = await play(
    inJinja(
      "command: printf '%s' '{{ '{{ 6 * 7 }}' }}'\n      register: out",
      'debug: { msg: "{{ out.stdout }}" }',
      "debug: { msg: \"{{ query('list', '{{ 6 * 7 }}', out.stdout) | string }}\" }",
    ),
  )
  expect(ran.messages).toEqual(['h1: {{ 6 * 7 }}', "h1: [42, '{{ 6 * 7 }}']"])
})

describe('a playbook with the syntax of both languages', () => {
  const run = (marker: string, module: string, other: string) =>
    play(
      `${marker}\n- hosts: web\n  gather_facts: false\n  tasks:\n    - ${module}: { msg: "<%= 1 + 1 %>" }\n    - debug: { msg: "${other}" }\n`,
    )

  it('is text beside {{ }}, and refused beside ansible.builtin alone', async () => {
    expect(await run('', 'debug', '{{ 3 }}')).toMatchObject({
      stderr: '',
      messages: ['h1: <%= 1 + 1 %>', 'h1: 3'],
    })
    expect(await run('', 'ansible.builtin.debug', '3')).toMatchObject({ exitCode: 1, messages: [] })
  })

  it.each([
    ['jinja', 'h1: <%= 1 + 1 %>'],
    ['javascript', 'h1: 2'],
  ])('follows the marker %s', async (language, shown) => {
    const ran = await run(`# tsplay: ${language}`, 'ansible.builtin.debug', '3')
    expect(ran).toMatchObject({ stderr: '', messages: [shown, 'h1: 3'] })
  })

  it('refuses a <% %> tag in the variables of an Ansible project', async () => {
    const files = { 'group_vars/all.yml': 'line: <%= 1 %>\n' }
    const ran = await play(
      '- { hosts: web, gather_facts: false, tasks: [{ debug: { msg: "{{ line }}" } }] }',
      { files },
    )
    expect(ran.stderr).toContain('error: <% %> in line is evaluated as JavaScript')
  })
})

it.each(['facts.os.family == "x"', 'vars.x == null', 'toBool("no")'])(
  'detects %s as JavaScript',
  async (when) => {
    const ran = await play(`- hosts: web\n  tasks:\n    - debug: { msg: a }\n      when: ${when}\n`)
    expect(ran).toMatchObject({ exitCode: 0, stderr: '' })
  },
)

it.each(['now() > "2"', 'dict(a=1).a == 1'])('does not take %s for JavaScript', async (when) => {
  const ran = await play(
    `- { hosts: web, gather_facts: false, tasks: [{ debug: { msg: a }, when: '${when}' }] }`,
  )
  expect(ran).toMatchObject({ exitCode: 0, stderr: '', messages: ['h1: a'] })
})

it('uses the last value of a duplicate key in a file marked as Jinja', async () => {
  const ran = await play(
    '# tsplay: jinja\n- { hosts: web, gather_facts: false, tasks: [debug: { msg: a, msg: b }] }',
  )
  expect(ran.messages).toEqual(['h1: b'])
  expect(ran.stderr).toContain('warning: the key "msg" occurs twice')
})

it('fails on a task file that includes itself endlessly', async () => {
  const files = { 't.yml': `- include_tasks: "{{ 't.yml' }}"\n` }
  const ran = await play('- { hosts: web, gather_facts: false, tasks: [{ include_tasks: t.yml }] }', {
    files,
  })
  expect(ran.exitCode).toBe(2)
  expect(ran.stdout).toContain('includes are nested more than')
})

it('fails on a variable that refers to itself through hostvars', async () => {
  const ran = await play(
    '- { hosts: web, gather_facts: false, vars: { nodes: "<%= groups.all.map(h => hostvars[h].nodes) %>" }, tasks: [{ debug: { var: nodes } }] }',
    { hosts: 3 },
  )
  expect(ran.exitCode).toBe(2)
  expect(ran.stdout).toContain('circular variable reference')
})

it('fails if library/ overrides a native module and Ansible is not installed', async () => {
  const ran = await play('- { hosts: web, gather_facts: false, tasks: [{ ping: {} }] }', {
    files: { 'library/ping.py': '' },
  })
  expect(ran.exitCode).toBe(1)
  expect(ran.stderr).toContain("'ping' cannot run: the project's own module needs Ansible")
})

it('exposes each network interface as an ansible_NAME fact', async () => {
  const msg =
    "{{ ansible_lo.ipv4.address }} {{ hostvars.h1['ansible_' ~ 'lo'].ipv4.address }} {{ ansible_nothing is defined }}"
  const ran = await play(`- { hosts: web, tasks: [{ debug: { msg: "${msg}" } }] }`)
  expect(ran.messages).toEqual(['h1: 127.0.0.1 127.0.0.1 False'])
})
