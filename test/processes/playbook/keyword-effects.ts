import { type PlaybookResult, slowFacts } from '../../support/playbook.js'

/** A test case for a keyword: a run whose outcome would differ if the engine ignored the keyword. */
export interface Effect {
  readonly playbook: string
  readonly hosts?: number
  readonly args?: readonly string[]
  readonly files?: Readonly<Record<string, string>>
  readonly answers?: readonly string[]
  readonly interruptAt?: string
  /** Extracts the value to compare with `want`. */
  readonly seen: (ran: PlaybookResult) => unknown
  readonly want: unknown
}

const head = '- hosts: web\n  gather_facts: false\n'
const play = (rest: string) =>
  `- hosts: web\n${rest.includes('gather_facts') ? '' : '  gather_facts: false\n'}${rest}`
const tasks = (...lines: readonly string[]) =>
  `${head}  tasks:\n${lines.map((line) => `    - ${line}\n`).join('')}`

const messages = (ran: PlaybookResult) => ran.messages
const statuses = (ran: PlaybookResult) => ran.trace.map((line) => line.replace(/^.* (\w+: \w+)$/, '$1'))
const exit = (ran: PlaybookResult) => ran.exitCode
const items = (ran: PlaybookResult) =>
  ran.events.flatMap((event) => (event.type === 'host_finished' ? event.result.items : []))
const expectMessages = (...want: readonly string[]) => ({ seen: messages, want })
const failingTask = 'command: "false"'
const changingTask = 'command: "true"'
const debugTask = (text: string) => `debug: { msg: "${text}" }`

/** Tasks that wait for the async job registered as `r`, then remove its files. */
const cleanUpJob = [
  '{ async_status: { jid: <%= r.ansible_job_id %> }, register: s, until: s.finished, delay: 0.05, retries: 100 }',
  '{ async_status: { jid: <%= r.ansible_job_id %>, mode: cleanup } }',
]

/** Task keywords, many of which are also valid on blocks and plays. */
const taskEffects: Readonly<Record<string, Effect>> = {
  action: { playbook: tasks('action: debug msg=a'), ...expectMessages('h1: a') },
  any_errors_fatal: {
    playbook: tasks(
      `{ ${failingTask}, any_errors_fatal: true, when: inventory_hostname === 'h1' }`,
      debugTask('a'),
    ),
    hosts: 2,
    ...expectMessages(),
  },
  args: { playbook: tasks('{ debug: , args: { msg: a } }'), ...expectMessages('h1: a') },
  async: {
    playbook: tasks(
      '{ command: sleep 0.01, async: 5, poll: 0, register: r }',
      debugTask('<%= r.ansible_job_id !== undefined %>'),
      ...cleanUpJob,
    ),
    ...expectMessages('h1: true'),
  },
  collections: {
    playbook: play('  collections: [acme.tools]\n  roles: [web]\n'),
    files: {
      'collections/ansible_collections/acme/tools/roles/web/tasks/main.yml': `- ${debugTask('in it')}\n`,
    },
    ...expectMessages('h1: in it'),
  },
  become: {
    playbook: tasks('{ command: id, become: true, become_user: no-such-user }'),
    seen: exit,
    want: 2,
  },
  changed_when: {
    playbook: tasks(`{ ${changingTask}, changed_when: false }`),
    seen: statuses,
    want: ['h1: ok'],
  },
  check_mode: {
    playbook: tasks(
      '{ copy: { content: a, dest: <%= playbook_dir %>/x }, check_mode: true }',
      'stat: { path: <%= playbook_dir %>/x }\n      register: r',
      debugTask('<%= r.stat.exists %>'),
    ),
    ...expectMessages('h1: false'),
  },
  connection: {
    playbook: tasks('{ command: id, connection: local }'),
    files: { 'inventory.yaml': 'web: { hosts: { h1: { ansible_host: 127.0.0.1, ansible_port: 1 } } }' },
    seen: exit,
    want: 0,
  },
  delay: {
    playbook: tasks(`{ ${changingTask}, until: false, retries: 1, delay: 60 }`),
    interruptAt: '"retrying"',
    seen: (ran) => ran.events.flatMap((event) => (event.type === 'retrying' ? [event.delayMs] : [])),
    want: [60_000],
  },
  delegate_facts: {
    playbook: tasks(
      `{ set_fact: { x: a }, delegate_to: h2, delegate_facts: true, when: inventory_hostname === 'h1' }`,
      debugTask("<%= vars.x ?? 'none' %>"),
    ),
    hosts: 2,
    ...expectMessages('h1: none', 'h2: a'),
  },
  delegate_to: {
    playbook: tasks(`{ ${changingTask}, delegate_to: localhost }`),
    seen: (ran) =>
      ran.events.flatMap((event) => (event.type === 'host_finished' ? [event.result.delegate] : [])),
    want: ['localhost'],
  },
  diff: {
    playbook: tasks('{ copy: { content: a, dest: <%= playbook_dir %>/x }, diff: true }'),
    seen: (ran) => items(ran)[0]?.differences.length,
    want: 1,
  },
  environment: {
    playbook: tasks(
      '{ command: printenv X, environment: { X: a }, register: r }',
      debugTask('<%= r.stdout %>'),
    ),
    ...expectMessages('h1: a'),
  },
  failed_when: { playbook: tasks(`{ ${changingTask}, failed_when: true }`), seen: exit, want: 2 },
  ignore_errors: { playbook: tasks(`{ ${failingTask}, ignore_errors: true }`), seen: exit, want: 0 },
  ignore_unreachable: {
    playbook: tasks('{ command: id, ignore_unreachable: true }', '{ debug: { msg: a } }'),
    files: { 'inventory.yaml': 'web: { hosts: { h1: { ansible_host: 127.0.0.1, ansible_port: 1 } } }' },
    ...expectMessages('h1: a'),
  },
  listen: {
    playbook: `${tasks(`{ ${changingTask}, notify: topic }`)}  handlers: [{ ${debugTask('a')}, listen: topic }]\n`,
    ...expectMessages('h1: a'),
  },
  local_action: {
    playbook: tasks('local_action: command true'),
    seen: (ran) =>
      ran.events.flatMap((event) => (event.type === 'host_finished' ? [event.result.delegate] : [])),
    want: ['localhost'],
  },
  loop: {
    playbook: tasks(`{ ${debugTask('<%= item %>')}, loop: [1, 2] }`),
    ...expectMessages('h1: 1', 'h1: 2'),
  },
  loop_control: {
    playbook: tasks(`{ ${debugTask('<%= x %>')}, loop: [1], loop_control: { loop_var: x } }`),
    ...expectMessages('h1: 1'),
  },
  module_defaults: {
    playbook: tasks('{ debug: , module_defaults: { debug: { msg: a } } }'),
    ...expectMessages('h1: a'),
  },
  name: {
    playbook: tasks(`{ name: x <%= 1 + 1 %>, ${debugTask('a')} }`),
    seen: (ran) => ran.trace,
    want: ['x 2 h1: ok'],
  },
  no_log: {
    playbook: tasks('{ command: echo hush-hush, no_log: true }'),
    seen: (ran) => ran.stdout.includes('hush-hush'),
    want: false,
  },
  notify: {
    playbook: `${tasks(`{ ${changingTask}, notify: h }`)}  handlers: [{ name: h, ${debugTask('a')} }]\n`,
    ...expectMessages('h1: a'),
  },
  poll: {
    playbook: tasks(
      '{ command: sleep 0.01, async: 5, poll: 0, register: r }',
      debugTask('<%= r.finished %>'),
      ...cleanUpJob,
    ),
    ...expectMessages('h1: false'),
  },
  register: {
    playbook: tasks('{ command: echo a, register: r }', debugTask('<%= r.stdout %>')),
    ...expectMessages('h1: a'),
  },
  retries: {
    playbook: tasks(`{ ${changingTask}, until: false, retries: 2, delay: 0 }`),
    seen: (ran) => ran.events.filter((event) => event.type === 'retrying').length,
    want: 2,
  },
  run_once: {
    playbook: tasks(`{ ${changingTask}, run_once: true }`),
    hosts: 2,
    seen: statuses,
    want: ['h1: changed'],
  },
  tags: {
    playbook: tasks(`{ ${debugTask('a')}, tags: t }`, debugTask('b')),
    args: ['--tags', 't'],
    ...expectMessages('h1: a'),
  },
  throttle: {
    playbook: tasks(
      '{ shell: "echo a >> <%= playbook_dir %>/f; sleep 0.05; echo b >> <%= playbook_dir %>/f", throttle: 1 }',
      '{ command: cat <%= playbook_dir %>/f, register: r, run_once: true }',
      `{ ${debugTask("<%= r.stdout_lines.join('') %>")}, run_once: true }`,
    ),
    hosts: 2,
    ...expectMessages('h1: abab'),
  },
  timeout: { playbook: tasks('{ command: sleep 2, timeout: 0.2 }'), seen: exit, want: 2 },
  until: {
    playbook: tasks(`{ ${changingTask}, until: false, retries: 1, delay: 0 }`),
    seen: exit,
    want: 2,
  },
  vars: { playbook: tasks(`{ ${debugTask('<%= x %>')}, vars: { x: a } }`), ...expectMessages('h1: a') },
  when: { playbook: tasks(`{ ${debugTask('a')}, when: false }`), ...expectMessages() },
  with_dict: {
    playbook: tasks(`{ ${debugTask('<%= item.key + item.value %>')}, with_dict: { a: 1 } }`),
    ...expectMessages('h1: a1'),
  },
  with_fileglob: {
    playbook: tasks(`{ ${debugTask('<%= basename(item) %>')}, with_fileglob: ["*.x"] }`),
    files: { 'files/a.x': '' },
    ...expectMessages('h1: a.x'),
  },
  with_first_found: {
    playbook: tasks(`{ ${debugTask('<%= basename(item) %>')}, with_first_found: [none, b] }`),
    files: { 'files/b': '' },
    ...expectMessages('h1: b'),
  },
  with_flattened: {
    playbook: tasks(`{ ${debugTask('<%= item %>')}, with_flattened: [a, [b, [c]]] }`),
    ...expectMessages('h1: a', 'h1: b', 'h1: c'),
  },
  with_indexed_items: {
    playbook: tasks(`{ ${debugTask("<%= item.join('') %>")}, with_indexed_items: [a] }`),
    ...expectMessages('h1: 0a'),
  },
  with_items: {
    playbook: tasks(`{ ${debugTask('<%= item %>')}, with_items: [[1], 2] }`),
    ...expectMessages('h1: 1', 'h1: 2'),
  },
  with_list: {
    playbook: tasks(`{ ${debugTask('<%= item.length %>')}, with_list: [[1]] }`),
    ...expectMessages('h1: 1'),
  },
  with_nested: {
    playbook: tasks(`{ ${debugTask("<%= item.join('') %>")}, with_nested: [[a], [b]] }`),
    ...expectMessages('h1: ab'),
  },
  with_sequence: {
    playbook: tasks(`{ ${debugTask('<%= item %>')}, with_sequence: count=2 }`),
    ...expectMessages('h1: 1', 'h1: 2'),
  },
  with_subelements: {
    playbook: tasks(`{ ${debugTask('<%= item[1] %>')}, with_subelements: [[{ s: [a] }], s] }`),
    ...expectMessages('h1: a'),
  },
  with_together: {
    playbook: tasks(`{ ${debugTask("<%= item.join('') %>")}, with_together: [[a], [b]] }`),
    ...expectMessages('h1: ab'),
  },
}

/** The keys of `loop_control`. */
const loopEffects: Readonly<Record<string, Effect>> = {
  break_when: {
    playbook: tasks(
      `{ ${debugTask('<%= item %>')}, loop: [1, 2, 3], loop_control: { break_when: item === 2 } }`,
    ),
    ...expectMessages('h1: 1', 'h1: 2'),
  },
  extended: {
    playbook: tasks(
      `{ ${debugTask('<%= ansible_loop.last %>')}, loop: [1], loop_control: { extended: true } }`,
    ),
    ...expectMessages('h1: true'),
  },
  extended_allitems: {
    playbook: tasks(
      `{ ${debugTask("<%= 'allitems' in ansible_loop %>")}, loop: [1], loop_control: { extended: true, extended_allitems: false } }`,
    ),
    ...expectMessages('h1: false'),
  },
  index_var: {
    playbook: tasks(`{ ${debugTask('<%= i %>')}, loop: [a, b], loop_control: { index_var: i } }`),
    ...expectMessages('h1: 0', 'h1: 1'),
  },
  label: {
    playbook: tasks(`{ ${debugTask('a')}, loop: [1], loop_control: { label: x<%= item %> } }`),
    seen: (ran) => items(ran).map((item) => item.label),
    want: ['x1'],
  },
  loop_var: {
    playbook: tasks(`{ ${debugTask('<%= x %>')}, loop: [1], loop_control: { loop_var: x } }`),
    ...expectMessages('h1: 1'),
  },
  pause: {
    playbook: tasks(`{ ${debugTask('a')}, loop: [1, 2], loop_control: { pause: 0.2 } }`),
    seen: (ran) =>
      ran.events.flatMap((e) => (e.type === 'host_finished' ? [e.result.durationMs >= 190] : [])),
    want: [true],
  },
}

/** Keywords specific to plays, blocks, roles and imports. */
const playEffects: Readonly<Record<string, Effect>> = {
  always: {
    playbook: tasks(`{ block: [{ ${failingTask} }], always: [{ ${debugTask('a')} }] }`),
    ...expectMessages('h1: a'),
  },
  block: { playbook: tasks(`{ block: [{ ${debugTask('a')} }] }`), ...expectMessages('h1: a') },
  fact_path: {
    playbook: play(
      `  gather_facts: true\n  fact_path: <%= playbook_dir %>\n  tasks: [{ ${debugTask("<%= facts.local?.own ?? 'none' %>")} }]\n`,
    ),
    files: { 'own.fact': '"a"' },
    ...expectMessages('h1: a'),
  },
  force_handlers: {
    playbook: play(
      `  force_handlers: true\n  tasks: [{ ${changingTask}, notify: h }, { ${failingTask} }]\n  handlers: [{ name: h, ${debugTask('a')} }]\n`,
    ),
    ...expectMessages('h1: a'),
  },
  gather_facts: {
    playbook: '- hosts: web\n- { hosts: web, gather_facts: true }\n',
    seen: statuses,
    want: ['h1: ok', 'h1: ok'],
  },
  gather_subset: {
    playbook: play(
      `  gather_facts: true\n  gather_subset: ["!all", "!min"]\n  tasks: [{ ${debugTask('<%= facts.network === undefined %>')} }]\n`,
    ),
    ...expectMessages('h1: true'),
  },
  gather_timeout: {
    playbook: play('  gather_facts: true\n  gather_subset: [slow]\n  gather_timeout: 0.2\n  tasks: []\n'),
    files: slowFacts,
    seen: exit,
    want: 2,
  },
  handlers: {
    playbook: play(
      `  tasks: [{ ${changingTask}, notify: h }]\n  handlers: [{ name: h, ${debugTask('a')} }]\n`,
    ),
    ...expectMessages('h1: a'),
  },
  hosts: {
    playbook: `- hosts: h2\n  gather_facts: false\n  tasks: [{ ${debugTask('a')} }]\n`,
    hosts: 2,
    ...expectMessages('h2: a'),
  },
  import_playbook: {
    playbook: '- import_playbook: other.yaml\n',
    files: { 'other.yaml': tasks(debugTask('a')) },
    ...expectMessages('h1: a'),
  },
  max_fail_percentage: {
    playbook: play(
      `  max_fail_percentage: 10\n  tasks: [{ ${failingTask}, when: inventory_hostname === 'h1' }, { ${debugTask('a')} }]\n`,
    ),
    hosts: 2,
    ...expectMessages(),
  },
  order: {
    playbook: play(`  order: reverse_inventory\n  tasks: [{ ${changingTask}, run_once: true }]\n`),
    hosts: 2,
    seen: statuses,
    want: ['h2: changed'],
  },
  post_tasks: {
    playbook: play(`  post_tasks: [{ ${debugTask('b')} }]\n  tasks: [{ ${debugTask('a')} }]\n`),
    ...expectMessages('h1: a', 'h1: b'),
  },
  pre_tasks: {
    playbook: play(`  tasks: [{ ${debugTask('b')} }]\n  pre_tasks: [{ ${debugTask('a')} }]\n`),
    ...expectMessages('h1: a', 'h1: b'),
  },
  rescue: {
    playbook: tasks(`{ block: [{ ${failingTask} }], rescue: [{ ${debugTask('a')} }] }`),
    ...expectMessages('h1: a'),
  },
  role: {
    playbook: play('  roles: [{ role: r }]\n'),
    files: { 'roles/r/tasks/main.yaml': `- ${debugTask('a')}\n` },
    ...expectMessages('h1: a'),
  },
  roles: {
    playbook: play('  roles: [r]\n'),
    files: { 'roles/r/tasks/main.yaml': `- ${debugTask('a')}\n` },
    ...expectMessages('h1: a'),
  },
  serial: {
    playbook: play(`  serial: 1\n  tasks: [{ ${debugTask('a')} }, { ${debugTask('b')} }]\n`),
    hosts: 2,
    ...expectMessages('h1: a', 'h1: b', 'h2: a', 'h2: b'),
  },
  strategy: {
    playbook: play(
      `  strategy: free\n  tasks: [{ command: sleep 0.3, when: inventory_hostname === 'h1' }, { ${debugTask('a')} }]\n`,
    ),
    hosts: 2,
    seen: (ran) => ran.trace.indexOf('debug h2: ok') < ran.trace.indexOf('command h1: changed'),
    want: true,
  },
  tasks: { playbook: tasks(debugTask('a')), ...expectMessages('h1: a') },
  vars_files: {
    playbook: play(`  vars_files: [v.yaml]\n  tasks: [{ ${debugTask('<%= x %>')} }]\n`),
    files: { 'v.yaml': 'x: a\n' },
    ...expectMessages('h1: a'),
  },
  vars_prompt: {
    playbook: play(`  vars_prompt: [{ name: x, private: false }]\n  tasks: [{ ${debugTask('<%= x %>')} }]\n`),
    answers: ['a'],
    ...expectMessages('h1: a'),
  },
}

export const effects: Readonly<Record<string, Effect>> = { ...taskEffects, ...loopEffects, ...playEffects }
