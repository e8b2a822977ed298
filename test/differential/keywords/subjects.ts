import type { Data } from '../dice.js'

/** How to see the effect of one keyword. */
export interface Subject {
  /** Valid values. The first one has an effect. */
  readonly values: readonly unknown[]
  /** The task that the keyword applies to. Its result is registered. */
  readonly task?: Data
  /** An expression that shows the effect. `each` is the result of the task, or of one item. */
  readonly shows?: string
  readonly play?: Data
}

const flags = [true, false, 'yes', 'False', 1, 0]
const conditions = [false, true]
const say = (msg: string): Data => ({ debug: { msg } })
const failsOnA = { assert: { that: "inventory_hostname != 'a' or (item | default({})).first is defined" } }
const changes = { ...say('x'), changed_when: true }
const oneHost = { hosts: 'a' }
/** The task fails if it becomes the user `missing`. */
const user = (task: Data) => ({ task: { raw: 'true', ...task }, play: oneHost })
const delegated = (task: Data) => ({
  task: { set_fact: { mark: 1 }, ...task },
  shows: '[hostvars.a.mark is defined, hostvars.b.mark is defined, hostvars.c.mark is defined]',
  play: oneHost,
})
const loop = (...values: unknown[]): Subject => ({ values, task: say("{{ item | default('no item') }}") })
const control = (msg: string, values: unknown[], more: Data = {}): Subject => ({
  values,
  task: { ...say(msg), loop: [1, 2], loop_control: more },
})
const section = { values: [[{ name: 'section', ...say('x') }], []] }
const gathering = { ...oneHost, gather_facts: true, gather_subset: ['!all', '!min', 'local'] }
const job = (task: Data) => ({
  task: { command: 'true', ...task },
  shows: 'each.rc is defined',
  play: oneHost,
})

/** The inventory's proxy notes each login. A delegate that is unreachable does not end a loop. */
const login = (task: Data) => ({ task: { raw: 'true', delegate_to: 'b', ...task }, play: oneHost })

export const subjects: Readonly<Record<string, Subject>> = {
  action: { values: ['debug msg=x', { module: 'debug', msg: 'y' }], task: {} },
  always: section,
  any_errors_fatal: { values: flags, task: failsOnA },
  args: { values: [{ msg: 'x' }, {}], task: { debug: null } },
  async: { values: [30, 0, '30'], ...job({ poll: 0 }) },
  become: { values: flags, ...user({ become_method: 'su', become_user: 'missing' }) },
  become_method: { values: ['su', 'sudo'], ...user({ become: true, become_user: 'missing' }) },
  become_user: { values: ['missing', 'root'], ...user({ become: true, become_method: 'su' }) },
  block: section,
  break_when: control('{{ item }}', conditions),
  changed_when: { values: conditions },
  check_mode: { values: flags, task: { command: 'true' }, play: oneHost },
  collections: { values: [['ansible.posix'], []] },
  connection: { values: ['ssh', 'local'], ...login({}) },
  delay: { values: [0, '0', 0.1], task: { ...say('x'), retries: 1, until: true } },
  delegate_facts: { values: flags, ...delegated({ delegate_to: 'c' }) },
  delegate_to: { values: ['b', 'c'], ...delegated({ delegate_facts: true }) },
  diff: {
    values: flags,
    task: { copy: { content: 'x', dest: '{{ playbook_dir }}/out/x' }, check_mode: true },
    shows: 'each.diff | default([]) | length > 0',
    play: oneHost,
  },
  environment: {
    values: [{ A: 'x' }, { A: true, B: null }, { B: { k: [1, 'x'] } }, [{ A: 1 }, { B: '{{ 1.0 }}' }]],
    task: { shell: 'echo "$A/$B"' },
    shows: 'each.stdout',
    play: oneHost,
  },
  extended: control('{{ ansible_loop is defined }}', flags),
  extended_allitems: control('{{ ansible_loop.allitems is defined }}', flags, { extended: true }),
  fact_path: { values: ['{{ playbook_dir }}/facts'], shows: 'ansible_local', play: gathering },
  failed_when: { values: conditions },
  force_handlers: {
    values: flags,
    task: {
      block: [
        { name: 'change', ...changes, notify: 'one' },
        { name: 'fail', ...failsOnA },
      ],
    },
  },
  gather_facts: { values: flags, shows: 'ansible_local is defined', play: gathering },
  gather_subset: { values: [['!all'], 'min'], shows: 'ansible_system', play: gathering },
  gather_timeout: { values: [30, '30'], play: gathering },
  handlers: section,
  hosts: { values: ['a', ['a', 'c'], 'b,c'] },
  ignore_errors: { values: flags, task: failsOnA },
  ignore_unreachable: { values: flags, ...login({ connection: 'ssh' }) },
  import_playbook: { values: ['inner.yml'] },
  index_var: control("{{ at | default('none') }}", ['at']),
  label: control('x', ['text', 1, ['x']]),
  listen: { values: ['one', ['one', 'two']] },
  local_action: { values: ['debug msg=x', { module: 'debug', msg: 'y' }], task: {} },
  loop: loop([1, [2]], []),
  loop_control: control("{{ at | default('none') }}", [{ index_var: 'at' }]),
  loop_var: control("{{ other | default('none') }}", ['other']),
  max_fail_percentage: { values: [10, 60, '10%', 0], task: failsOnA },
  module_defaults: { values: [{ debug: { msg: 'x' } }, { debug: {} }], task: { debug: null } },
  name: { values: ['text'] },
  no_log: { values: flags },
  notify: { values: ['one', 'two', ['one', 'two'], []], task: changes },
  order: { values: ['reverse_sorted', 'inventory'], play: { serial: 1 } },
  pause: control('x', [0, 0.01, '0']),
  poll: { values: [0, 1, '0'], ...job({ async: 30 }) },
  port: { values: [2222, '2223'], ...login({ connection: 'ssh' }) },
  post_tasks: section,
  pre_tasks: section,
  register: { values: ['other'], shows: 'other is defined' },
  remote_user: { values: ['nobody', 'daemon'], ...login({ connection: 'ssh' }) },
  rescue: { ...section, task: failsOnA },
  retries: {
    values: [2, 0, '1'],
    task: { fail: null, delay: 0, ignore_errors: true },
    shows: 'each.attempts',
  },
  role: { values: ['inner'] },
  roles: { values: [['inner'], []] },
  run_once: { values: flags },
  serial: { values: [1, '50%', [1, 2], 0] },
  strategy: { values: ['linear', 'free'], play: oneHost },
  tags: { values: ['never', ['never', 'x'], 'x', 'x,never', ['x,never'], []] },
  tasks: section,
  throttle: { values: [1, '2', 0] },
  timeout: { values: [1, 0, '30'], task: { raw: 'sleep 2' }, play: oneHost },
  until: { values: conditions, task: { ...say('x'), retries: 1, delay: 0 } },
  vars: { values: [{ x: 1 }, {}], task: say("{{ x | default('none') }}") },
  vars_files: { values: [['vars.yml'], 'vars.yml'], task: say("{{ x | default('none') }}") },
  vars_prompt: {
    values: [[{ name: 'x', prompt: 'x', default: 'y' }]],
    task: say("{{ x | default('none') }}"),
  },
  when: { values: conditions },
  with_dict: loop({ k: 1 }),
  with_fileglob: loop('vars.*', ['vars.*']),
  with_first_found: loop(['none.yml', 'vars.yml']),
  with_flattened: loop([1, [2, [3]]]),
  with_indexed_items: loop(['x', ['y']]),
  with_items: loop([1, [2, [3]]], 'x'),
  with_list: loop([1, [2]]),
  with_nested: loop([[1, 2], ['x']]),
  with_sequence: loop('count=2'),
  with_subelements: loop([[{ k: [1, 2] }], 'k']),
  with_together: loop([[1, 2], ['x']]),
}
