import { describe, expect, it } from 'vitest'
import { play, temporaryFolder } from '../../support/playbook.js'
import { vaultText } from '../../support/vault.js'

/** Returns a Jinja play with the given tasks. */
const tasks = (list: string, rest = '') =>
  `- name: "{{ 'test' }}"\n  hosts: all\n  gather_facts: false\n  tasks: [${list}]\n  ${rest}\n`

const playOn = (hosts: string, text: string) =>
  `- { hosts: '${hosts}', gather_facts: false, tasks: [debug: { msg: ${text} }] }\n`

describe('an unknown group in a host pattern', () => {
  it('is a warning if another play has hosts', async () => {
    const ran = await play(playOn('optional', 'a') + playOn('web:optional:!other', 'b'))
    expect(ran).toMatchObject({ exitCode: 0, messages: ['h1: b'] })
    expect(ran.stderr).toContain('warning: no host or group is called other')
  })

  it.each([[[]], [['--syntax-check']]])('causes exit code 6 if no play has hosts (%j)', async (args) => {
    const ran = await play(playOn('wbe', 'a'), { args })
    expect(ran.exitCode).toBe(6)
    expect(ran.stderr).toContain('did you mean web?')
  })

  it('is an error in a JavaScript playbook and in --limit', async () => {
    expect((await play(playOn('optional', '<%= 1 %>') + playOn('web', 'b'))).exitCode).toBe(6)
    expect((await play(playOn('web', 'b'), { args: ['--limit', 'web:!optional'] })).exitCode).toBe(6)
  })
})

it('needs no inventory if the first play targets localhost', async () => {
  expect((await play(playOn('localhost', 'a') + playOn('web', 'b'), { hosts: 0 })).messages).toEqual([
    'localhost: a',
  ])
  expect((await play(playOn('web', 'b'), { hosts: 0 })).stderr).toContain('no inventory given')
})

describe('a computed action', () => {
  it.each([
    'action: "{{ name }} msg={{ item }}"',
    'action: { module: "{{ name }}", msg: "{{ item }}" }',
    'action: { module: "{{ name }}", args: { msg: "{{ item }}" } }',
  ])('runs: %s', async (action) => {
    const ran = await play(tasks(`{ ${action}, loop: [a, b], when: item != 'b', vars: { name: debug } }`))
    expect(ran).toMatchObject({ exitCode: 0, messages: ['h1: a'] })
  })

  it('is not evaluated if its condition is false', async () => {
    const list =
      '{ action: "{{ none_such }}", when: none_such is defined, register: r }, debug: { msg: "{{ r is skipped }}" }'
    expect((await play(tasks(list))).messages).toEqual(['h1: true'])
  })

  it.each(['debug msg=x', 'include_tasks', 'none_such'])('fails for the module name %j', async (name) => {
    const ran = await play(tasks('action: "{{ name }}"'), { args: ['-e', JSON.stringify({ name })] })
    expect(ran).toMatchObject({ exitCode: 2, messages: [] })
    expect(ran.stdout).toContain('is not a module')
  })
})

it('runs a meta handler only on the hosts that notified it', async () => {
  const list = `{ debug: { msg: a }, changed_when: own == 1, notify: stop }, { meta: flush_handlers, run_once: true }, debug: { msg: b }`
  const ran = await play(tasks(list, 'handlers: [{ meta: end_host, listen: stop }, meta: flush_handlers]'), {
    hosts: 2,
  })
  expect(ran).toMatchObject({ exitCode: 0, messages: ['h2: a', 'h2: b'] })
})

it('resolves a dependency relative to its role, and a task file relative to the playbook', async () => {
  const files = {
    'roles/apps/net/meta/main.yml': 'dependencies: [net/calico]',
    'roles/apps/net/calico/tasks/main.yml': '- debug: msg=calico',
    'more/a.yml': '- include_tasks: more/b.yml',
    'more/b.yml': '- debug: msg=b',
  }
  const ran = await play(tasks('include_role: { role: apps/net }, include_tasks: more/a.yml'), { files })
  expect(ran.messages).toEqual(['h1: calico', 'h1: b'])
})

describe('static checks', () => {
  const unknown = 'debug: { msg: ["{{ 1 | none_such }}"] }'
  it.each([
    `{ ${unknown} }`,
    `{ ${unknown}, loop: [1] }`,
    '{ ping: { none_such: 1 }, with_items: [1] }',
    'include_tasks: none_such.yml',
  ])('a task that is certain to fail is an error: %s', async (task) => {
    const ran = await play(tasks(`debug: { msg: first }, ${task}`))
    expect(ran).toMatchObject({ exitCode: 1, messages: [], stderr: expect.stringContaining('none_such') })
  })

  it.each([
    `{ ${unknown}, when: own == 2 }`,
    `{ ${unknown}, ignore_errors: true }`,
    '{ include_tasks: none_such.yml, when: own == 2 }',
    '{ debug: { msg: a }, delegate_to: h, when: own == 2 }',
    '{ ping: , tags: a, tags: b }',
  ])('any other problem is a warning: %s', async (task) => {
    expect(await play(tasks(task))).toMatchObject({ exitCode: 0, stderr: expect.stringContaining('warning') })
  })

  it('an invalid included file fails only the hosts that include it', async () => {
    const files = { 'broken.yml': '- debug: msg=a\n- { block: [], none_such: 1 }' }
    const ran = await play(tasks('{ include_tasks: broken.yml, when: own == 2 }'), { files, hosts: 2 })
    expect(ran).toMatchObject({ exitCode: 2, messages: [], stats: { h1: { failed: 0 }, h2: { failed: 1 } } })
  })
})

it.each([
  'debug: , with_first_found: [none.txt]',
  'debug: , when: none_such',
  'copy: { src: "{{ playbook_dir }}/vault", dest: "{{ playbook_dir }}/copy" }',
])('ignore_errors covers the error of %s', async (task) => {
  const ran = await play(tasks(`{ ${task}, ignore_errors: true }, debug: { msg: after }`), {
    files: { vault: vaultText('x') },
  })
  expect(ran).toMatchObject({ exitCode: 0, messages: ['h1: after'], stats: { h1: { ignored: 1 } } })
})

it.each(["inventory_hostname in groups['all']", "inventory_hostname.startswith('h')"])(
  'detects Jinja in a role without templates from the condition %s',
  async (condition) => {
    const files = { 'roles/a/tasks/main.yml': `- debug: msg=a\n  when: ${condition}` }
    expect((await play('- { hosts: all, gather_facts: false, roles: [a] }', { files })).messages).toEqual([
      'h1: a',
    ])
  },
)

it('applies the module_defaults of a group, with lower precedence than those of the module', async () => {
  const defaults =
    'module_defaults: { set_stats: { data: { a: 1 } }, group/set: { data: { a: 2 }, per_host: true } }'
  const ran = await play(tasks('set_stats: ', defaults))
  expect(JSON.stringify(ran.events.at(-1))).toContain('"h1":{"a":1}')
})

it('merges included variables with hash_behaviour=merge', async () => {
  const files = { 'vars/a.yml': 'x: { b: { d: 2 } }', 'vars/more/plain': 'y: 3' }
  const list = `include_vars: file=a.yml hash_behaviour=merge, include_vars: { dir: more, extensions: [''] }, debug: { msg: "{{ [x, y] | to_json }}" }`
  const ran = await play(tasks(list, 'vars: { x: { a: 1, b: { c: 1 } } }'), { files })
  expect(ran.messages).toEqual(['h1: [{"a": 1, "b": {"c": 1, "d": 2}}, 3]'])
})

it('hashes a vars_prompt answer with encrypt', async () => {
  const prompt = 'vars_prompt: [{ name: pw, encrypt: sha256_crypt, salt: abc }]'
  const ran = await play(
    tasks(`assert: { that: "pw == 'secret' | password_hash('sha256', 'abc')" }`, prompt),
    { answers: ['secret'] },
  )
  expect(ran).toMatchObject({ exitCode: 0, stats: { h1: { ok: 1 } } })
})

describe('ansible.cfg', () => {
  const run = (settings: string, playbook: string, files = {}) =>
    play(playbook, { dir: temporaryFolder({ 'ansible.cfg': `[defaults]\n${settings}`, ...files }), hosts: 2 })
  const debugPlay = (value: string) =>
    `- { hosts: h1, vars: { x: { b: 2 } }, tasks: [debug: { msg: "{{ ${value} }}" }] }`

  it.each([
    ['gathering = explicit', 'ansible_facts | length', '0'],
    ['gathering = explicit\nansible_managed = "Hands off"', 'ansible_managed', 'Hands off'],
    ['gathering = explicit\nhash_behaviour = merge', 'x | list | join', 'ab'],
    ['gathering = explicit', 'x | list | join', 'b'],
    ['gathering = explicit\nremote_user = ops\nremote_port = 2', 'ansible_user ~ ansible_port', 'ops2'],
  ])('with %j, evaluates %s correctly', async (settings, value, wanted) => {
    expect((await run(settings, debugPlay(value), { 'group_vars/all.yml': 'x: { a: 1 }' })).messages).toEqual(
      [`h1: ${wanted}`],
    )
  })

  it('sets the shell unless the task overrides it', async () => {
    const shell = (more: string) =>
      `{ shell: { cmd: 'echo $0'${more} }, register: r }, debug: { msg: "{{ r.stdout | basename }}" }`
    const ran = await run(
      'executable = /bin/bash',
      tasks(`${shell('')}, ${shell(', executable: /bin/dash')}`),
    )
    expect(ran.messages.filter((each) => each.startsWith('h1'))).toEqual(['h1: bash', 'h1: dash'])
  })

  it('applies any_errors_fatal to Jinja playbooks only', async () => {
    const list = '{ fail: , when: own == 1 }, debug: { msg: after }'
    expect((await run('any_errors_fatal = true', tasks(list))).messages).toEqual([])
    expect(
      (await run('any_errors_fatal = true', tasks(list).replace("{{ 'test' }}", '<%= 1 %>'))).messages,
    ).toEqual(['h2: after'])
  })

  it.each(['inventory_ignore_extensions = .off', '[inventory]\nignore_patterns = ^b'])(
    'ignores inventory files according to %j',
    async (setting) => {
      const dir = temporaryFolder({
        'ansible.cfg': `[defaults]\ninventory = hosts\n${setting}`,
        'hosts/a': 'a',
        'hosts/b.off': 'b',
      })
      expect((await play(playOn('all', 'x'), { dir, hosts: 0 })).messages).toEqual(['a: x'])
    },
  )
})

it("filters facts by Ansible's names", async () => {
  const setup = `{ setup: { gather_subset: '!all,!min,hardware', filter: 'ansible_*total_mb' }, register: r }`
  const that = `['ansible_memtotal_mb > 0', "'ansible_memtotal_mb' in r.ansible_facts", 'r.ansible_facts.ansible_mounts is undefined']`
  expect((await play(tasks(`${setup}, assert: { that: ${that} }`))).exitCode).toBe(0)
})

it('decodes Python escape sequences in key=value arguments', async () => {
  const files = { 'a.yml': String.raw`- debug: msg="\b \\b \x41\u00e9 \d"` }
  expect((await play(tasks('import_tasks: a.yml'), { files })).messages).toEqual(['h1: \b \\b Aé \\d'])
})
