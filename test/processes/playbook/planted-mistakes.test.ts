import { rmSync } from 'node:fs'
import { afterAll, describe, expect, it } from 'vitest'
import { isSlow } from '../../slow.js'
import { copyShipped, type Mistake, runPlanted } from './planted.js'

const tasks = 'roles/k3s_service/tasks/binary.yaml'
const playbook = 'playbooks/rootless.yaml'
const ha = 'inventories/ha.yaml'

/** Returns a function that appends text to a file. */
const append = (text: string) => (old: string) => `${old}\n${text}\n`
/** Appends an invalid task to a role. */
const task = (description: string, lines: string, at: string, expectedMessage: RegExp): Mistake => ({
  description,
  files: { [tasks]: append(`- name: planted\n${lines.replace(/^/gm, '  ')}`) },
  at: [tasks, at],
  expectedMessage,
})
/** Appends an invalid play to the playbook. */
const play = (description: string, lines: string, at: string, expectedMessage: RegExp): Mistake => ({
  description,
  files: { [playbook]: append(`- name: planted\n${lines.replace(/^/gm, '  ')}`) },
  at: [playbook, at],
  expectedMessage,
})
/** Appends an invalid variable to the inventory, where it belongs to the cluster group and applies to all its roles. */
const vars = (description: string, line: string, at: string, expectedMessage: RegExp): Mistake => ({
  description,
  args: ['-i', ha, 'cluster.yaml'],
  files: { [ha]: append(`    ${line}`) },
  at: [ha, at],
  expectedMessage,
})

const mistakes: readonly Mistake[] = [
  // Keywords, modules and arguments
  task(
    'a misspelt keyword',
    'debug: { msg: a }\nwehn: true',
    'wehn',
    /neither a keyword nor a module[\s\S]*did you mean 'when'/,
  ),
  task('a play keyword on a task', 'debug: { msg: a }\nserial: 1', 'serial', /'serial'/),
  task('a misspelt module', 'coppy: { content: a, dest: /b }', 'coppy', /did you mean 'copy'/),
  task(
    'a misspelt argument',
    'copy: { content: a, destt: /b }',
    'destt',
    /no argument 'destt'[\s\S]*did you mean 'dest'/,
  ),
  task(
    'an argument of the wrong type',
    'wait_for: { port: https }',
    'https',
    /argument 'port' of 'wait_for'/,
  ),
  task(
    'an argument outside its choices',
    'file: { path: /a, state: present }',
    'present',
    /argument 'state' of 'file'/,
  ),
  task('a missing required argument', 'template: { src: a.ejs }', 'template', /needs the argument 'dest'/),
  task('arguments that exclude each other', 'copy: { src: a, content: b, dest: /c }', 'copy', /'copy': /),
  task('two modules', 'debug: { msg: a }\nfail: { msg: b }', 'fail', /has two/),
  task('no module', 'when: true', 'name: planted', /has no module/),
  task('loop and with_items', 'debug: { msg: a }\nloop: [1]\nwith_items: [2]', 'with_items', /one loop/),
  task(
    'a misspelt loop_control key',
    'debug: { msg: a }\nloop: [1]\nloop_control: { lable: a }',
    'lable',
    /did you mean 'label'/,
  ),
  task(
    'a keyword that is not supported',
    'debug: { msg: a }\ndebugger: always',
    'debugger',
    /does not support/,
  ),
  task(
    'a misspelt block key',
    'block: [{ debug: { msg: a } }]\nresuce: []',
    'resuce',
    /did you mean 'rescue'/,
  ),
  task('a misspelt meta action', 'meta: flush_handler', 'flush_handler', /not supported/),
  // Expressions
  task(
    'JavaScript that does not parse',
    'debug: { msg: a }\nwhen: facts.os.family = == 1',
    '== 1',
    /Unexpected token/,
  ),
  task(
    'Python in a condition',
    'debug: { msg: a }\nwhen: k3s_version is defined',
    'is defined',
    /vars.NAME !== undefined/,
  ),
  task('an assignment', 'debug: { msg: a }\nwhen: k3s_version = 1', 'k3s_version = 1', /write ===/),
  task('a condition inside a tag', 'debug: { msg: a }\nwhen: <%= true %>', '<%= true', /bare expression/),
  task('Jinja in a role', 'debug: { msg: "{{ k3s_version }}" }', '{{ k3s_version', /<%= k3s_version %>/),
  task(
    'an undefined name in a condition',
    "debug: { msg: a }\nwhen: k3s_verson === 'a'",
    'k3s_verson',
    /nothing defines the variable 'k3s_verson'[\s\S]*did you mean 'k3s_version'/,
  ),
  task(
    'an undefined name in a string',
    'debug: { msg: one <%= k3s_version %> two <%= k3s_verson %> }',
    'k3s_verson',
    /'k3s_version'/,
  ),
  task(
    'an undefined name in a loop',
    'debug: { msg: a }\nloop: <%= [1].concat(nodez) %>',
    'nodez',
    /nothing defines the variable 'nodez'/,
  ),
  task(
    'an undefined name in notify',
    'command: "true"\nnotify: restart <%= unitt %>',
    'unitt',
    /nothing defines the variable 'unitt'/,
  ),
  task(
    'a Node.js global',
    'debug: { msg: "<%= process.env.HOME %>" }',
    'process',
    /process cannot be used here/,
  ),
  task('a tag that is not closed', 'debug: { msg: "a <%= k3s_version" }', '<%= k3s_version"', /not closed/),
  // YAML
  {
    description: 'a tab',
    files: { [tasks]: append('- name: planted\n\tdebug: { msg: a }') },
    at: [tasks, '\tdebug'],
    expectedMessage: /[Tt]ab/,
  },
  task('a duplicate key', 'debug: { msg: a }\nname: again', 'name: again', /occurs twice/),
  {
    description: 'a second document',
    files: { [tasks]: append('---\n- debug: { msg: a }') },
    at: [tasks, '---'],
    expectedMessage: /second document/,
  },
  task(
    'an unquoted colon',
    'debug:\n  msg: this: breaks',
    'this: breaks',
    /[\s\S]*quote values that contain a colon/,
  ),
  task('a bare tag with a comma in a flow mapping', 'debug: { msg: <%= [1, 2] %> }', '[1, 2]', /quote/),
  task('an unquoted {{ }}', 'debug:\n  msg: {{ k3s_version }}', '{{ k3s', /an unquoted \{\{/),
  task('an undefined alias', 'debug: { msg: *none }', '*none', /no anchor is defined for \*none/),
  task('an unknown YAML tag', 'debug: { msg: !vaulted a }', '!vaulted a', /unknown tag !vaulted/),
  task('a version that is a number', 'lineinfile: { path: /a, line: 1.30 }', '1.30', /quote|text|string/),
  task('a mode without a zero', 'file: { path: /a, state: directory, mode: 755 }', '755', /mode/),
  // Missing files, roles and handlers
  task(
    'a missing template',
    'template: { src: nowhere.ejs, dest: /a }',
    'nowhere.ejs',
    /no file 'nowhere.ejs'/,
  ),
  task('a missing file', 'copy: { src: nowhere, dest: /a }', 'nowhere', /no file 'nowhere'/),
  task('a missing script', 'script: nowhere.sh', 'nowhere.sh', /no file 'nowhere.sh'/),
  task(
    'a missing archive',
    'unarchive: { src: nowhere.tgz, dest: /a }',
    'nowhere.tgz',
    /no file 'nowhere.tgz'/,
  ),
  task(
    'a missing handler',
    'command: "true"\nnotify: restart k3z',
    'restart k3z',
    /no handler 'restart k3z'/,
  ),
  task('a missing task file', 'include_tasks: nowhere.yaml', 'nowhere.yaml', /file of tasks does not exist/),
  task(
    'a missing tasks_from file',
    'include_role: { name: firewall, tasks_from: uffw }',
    'firewall, tasks',
    /no file 'uffw'[\s\S]*did you mean 'ufw'/,
  ),
  play('a misspelt role', 'hosts: server\nroles: [firewal]', 'firewal]', /did you mean 'firewall'/),
  play(
    'a missing variable file',
    'hosts: server\nvars_files: [none.yaml]',
    'none.yaml',
    /file of variables does not exist/,
  ),
  {
    description: 'an undefined name in a template',
    files: {
      'roles/k3s_service/templates/planted.ejs': 'a\nb <%= k3s_verson %>\n',
      [tasks]: append('- template: { src: planted.ejs, dest: /a }'),
    },
    at: ['roles/k3s_service/templates/planted.ejs', 'k3s_verson'],
    expectedMessage: /did you mean 'k3s_version'/,
  },
  {
    description: 'JavaScript in a template that does not parse',
    files: {
      'roles/k3s_service/templates/planted.ejs': 'a\n<% if (true { %>\n<% } %>\n',
      [tasks]: append('- template: { src: planted.ejs, dest: /a }'),
    },
    at: ['roles/k3s_service/templates/planted.ejs', '{ %>'],
    expectedMessage: /Unexpected token/,
  },
  // Cycles
  vars(
    'variables that refer to each other',
    'one: "{{ two }}"\n    two: "{{ one }}"',
    '"{{ two }}',
    /one → two → one|two → one → two/,
  ),
  task(
    'a role that imports itself',
    'import_role: { name: k3s_service, tasks_from: binary }',
    'k3s_service',
    /imports itself/,
  ),
  {
    description: 'files that import each other',
    files: {
      'roles/k3s_service/tasks/a.yaml': '- import_tasks: b.yaml\n',
      'roles/k3s_service/tasks/b.yaml': '- import_tasks: a.yaml\n',
      [tasks]: append('- import_tasks: a.yaml'),
    },
    at: ['roles/k3s_service/tasks/b.yaml', 'a.yaml'],
    expectedMessage: /imports itself/,
  },
  // Invalid keyword values
  task('an unknown become_method', 'command: "true"\nbecome_method: sudoo', 'sudoo', /did you mean 'sudo'/),
  task('a non-boolean become', 'command: "true"\nbecome: root', 'root', /'become' must be true or false/),
  task(
    'a non-numeric retries',
    'command: "true"\nuntil: false\nretries: many',
    'many',
    /'retries' must be a number/,
  ),
  task(
    'an invalid variable name',
    'command: "true"\nregister: my-result',
    'my-result',
    /is not a valid variable name/,
  ),
  task(
    'a reserved name as loop variable',
    'debug: { msg: a }\nloop: [1]\nloop_control: { loop_var: groups }',
    'groups',
    /'groups' is not a valid variable name/,
  ),
  task(
    'an index_var equal to the loop variable',
    'debug: { msg: a }\nloop: [1]\nloop_control: { index_var: item }',
    'item }',
    /item/,
  ),
  task(
    'a misspelt host in delegate_to',
    'command: "true"\ndelegate_to: 192.0.2.1l',
    '192.0.2.1l',
    /192\.0\.2\.1/,
  ),
  task(
    'a group in delegate_to',
    'command: "true"\ndelegate_to: server',
    'server',
    /'server' is a group[\s\S]*groups\.server\[0\]/,
  ),
  task(
    'module_defaults for an unknown module',
    'command: "true"\nmodule_defaults: { cpy: {} }',
    'cpy',
    /not a module/,
  ),
  play('a misspelt strategy', 'hosts: server\nstrategy: lineer', 'lineer', /did you mean 'linear'/),
  play('a non-numeric serial', 'hosts: server\nserial: "half"', '"half"', /serial/),
  play(
    'a non-numeric max_fail_percentage',
    'hosts: server\nmax_fail_percentage: few',
    'few',
    /max_fail_percentage/,
  ),
  {
    ...play('an unknown group', 'hosts: servers\ntasks: []', 'servers', /did you mean server/),
    exitCode: 6,
  },
  play('no hosts', 'roles: [firewall]', 'name: planted', /needs 'hosts'/),
  // Inventory variables
  vars(
    'a role variable outside its choices',
    'container_runtime: dockr',
    'dockr',
    /container_runtime[\s\S]*must be one of/,
  ),
  vars(
    'a role variable of the wrong type',
    'manage_firewall: "no, thanks"',
    '"no, thanks"',
    /manage_firewall[\s\S]*bool/,
  ),
  vars('a version that YAML makes a number', 'k3s_channel: 1.30', '1.30', /quote it/),
  vars('Jinja that does not parse', 'x: "{{ a | }}"', '}}"', /expected a name/),
  vars('an unknown filter', 'cluster_node_ip: "{{ token | to_jsn }}"', 'to_jsn', /did you mean to_json/),
  vars(
    'an undefined name in the inventory',
    'cluster_node_ip: "{{ k3s_verson }}"',
    'k3s_verson',
    /nothing defines the variable 'k3s_verson'/,
  ),
  {
    description: 'an inventory with a list of hosts',
    files: { [ha]: 'server:\n  hosts: [a, b]\n' },
    at: [ha, '[a, b]'],
    expectedMessage: /mapping/,
  },
  // Errors in tasks that would not run
  task(
    'an error in a skipped task',
    'debug: { msg: <%= nope_here %> }\nwhen: false',
    'nope_here',
    /nothing defines the variable 'nope_here'/,
  ),
  task(
    'an error in a rescue section',
    'block: [{ command: "true" }]\nrescue: [{ debug: { mgs: a } }]',
    'mgs',
    /no argument 'mgs'[\s\S]*did you mean 'msg'/,
  ),
  task(
    'an error in a task tagged never',
    'slurpp: { src: /a }\ntags: never',
    'slurpp',
    /did you mean 'slurp'/,
  ),
  // The command line
  {
    description: 'an unknown tag',
    args: ['-i', ha, '--tags', 'firewal', 'cluster.yaml'],
    expectedMessage: /--tags: nothing in the playbooks has the tag 'firewal'/,
  },
  {
    description: 'an unknown group in --limit',
    exitCode: 6,
    args: ['-i', ha, '--limit', 'servr', 'cluster.yaml'],
    expectedMessage: /did you mean server/,
  },
  {
    description: 'an unknown task',
    args: ['-i', ha, '--start-at-task', 'nope nope', 'cluster.yaml'],
    expectedMessage: /--start-at-task/,
  },
  {
    description: 'an unknown playbook',
    args: ['-i', ha, 'clutser.yaml'],
    expectedMessage: /no playbook 'clutser.yaml'/,
  },
  {
    description: 'a missing inventory',
    args: ['-i', 'inventories/none.yaml', 'cluster.yaml'],
    expectedMessage: /no inventory/,
  },
]

const shipped = copyShipped()
afterAll(() => rmSync(shipped.dir, { recursive: true, force: true }))

describe('errors injected into the shipped roles and playbooks', () => {
  it.each(mistakes.map((mistake) => [mistake.description, mistake] as const))(
    'reports %s before connecting',
    async (_, mistake) => {
      const { exitCode, stdout, stderr, expectedPrefix } = await runPlanted(shipped, mistake)
      expect(stderr).toContain(expectedPrefix ?? 'error: ')
      const start = expectedPrefix ? stderr.indexOf(expectedPrefix) : 0
      expect(stderr.slice(start, stderr.indexOf('\n\n', start) + 1 || undefined)).toMatch(
        mistake.expectedMessage,
      )
      expect(stdout).toBe('')
      expect(exitCode).toBe(mistake.exitCode ?? 1)
    },
  )

  it.each(isSlow ? ['ha', 'single', 'airgap'] : ['ha'])(
    'the unmodified playbooks have no errors with inventories/%s.yaml',
    async (inventory) => {
      const entries = shipped.files.list(`${shipped.dir}/playbooks`)!
      const playbooks = entries.filter(({ isDirectory }) => !isDirectory).map(({ name }) => name)
      for (const name of playbooks) {
        const args = ['-i', `inventories/${inventory}.yaml`, '--syntax-check', name]
        expect(await runPlanted(shipped, { description: '', args, expectedMessage: /./ })).toMatchObject({
          exitCode: 0,
          stderr: '',
          stdout: '',
        })
      }
    },
  )
})
