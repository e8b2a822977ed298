import * as fc from 'fast-check'

// Playbooks for the hosts `a` and `b`. They use few file names, so that tasks often touch the same file. Results do not depend
// on which host is faster: hosts share a counter only with `serial: 1`, and a delegated task goes to the other host.

const name = fc.constantFrom('one', 'two', 'link', 'sub/one')
const path = name.map((each) => `{{ root }}/${each}`)
const word = fc.constantFrom('red', 'green', 'blue')
const localFile = fc.constantFrom('x', 'y').map((each) => `local ~ '-${each}'`)

const value = fc.oneof(
  { arbitrary: word, weight: 4 },
  fc.constantFrom(
    '{{ fact }}',
    '{{ item | default(0) }}',
    '{{ last.changed | default(0) }}',
    '{{ last.content | default(0) }}',
    '{{ hostvars[inventory_hostname].fact | default(0) }}',
    '{{ seen }}',
  ),
  fc.constantFrom('{{ next }}', "{{ lookup('pipe', count) }}"),
  localFile.chain((file) =>
    fc.constantFrom(
      `{{ lookup('password', ${file}, seed='fixed') }}`,
      `{{ lookup('file', ${file}) }}`,
      `{{ lookup('pipe', 'echo renewed >>' ~ ${file}) }}.`,
    ),
  ),
)

const action = (target: fc.Arbitrary<string>): fc.Arbitrary<object> =>
  fc
    .tuple(target, value, word, fc.constantFrom('0600', '0644'), localFile)
    .chain(([path, text, word, mode, file]) =>
      fc.constantFrom<object[]>(
        { copy: { dest: path, content: text, mode } },
        { copy: { dest: path, content: text, force: false } },
        { copy: { dest: path, src: `{{ ${file} }}` } },
        { template: { dest: path, src: 'text.j2' }, vars: { text } },
        { lineinfile: { path, line: text, create: true } },
        { lineinfile: { path, line: word, create: true } },
        { lineinfile: { path, line: word, state: 'absent' } },
        { replace: { path, regexp: word, replace: text } },
        { file: { path, mode } },
        { file: { path, state: 'absent' } },
        { file: { path: '{{ root }}/sub', state: 'directory' } },
        {
          file: { path: '{{ root }}/link', src: word === 'red' ? 'one' : 'two', state: 'link', force: true },
        },
        { stat: { path }, register: 'last' },
        { slurp: { src: path }, register: 'last' },
        { shell: `echo '${text}' >>${path}` },
        { shell: `echo ${word} >>${path}`, changed_when: false, check_mode: false },
        { command: { cmd: `touch ${path}`, creates: path } },
        { set_fact: { fact: text } },
        { debug: { msg: text } },
        { assert: { that: 'last.stat.exists | default(true)' } },
        { copy: { dest: `{{ ${file} }}`, content: word }, delegate_to: 'localhost' },
      ),
    )

const sometimes = (...parts: object[]): fc.Arbitrary<object> =>
  fc.oneof({ arbitrary: fc.constant({}), weight: 4 }, fc.constantFrom(...parts))
const merged = (...parts: fc.Arbitrary<object>[]): fc.Arbitrary<object> =>
  fc.tuple(...parts).map((all) => Object.assign({}, ...all))

const loop = merged(
  action(fc.constant('{{ root }}/{{ item }}')),
  fc.record({ loop: fc.array(name, { minLength: 2, maxLength: 4 }) }),
)
const conditions = [
  'last.changed | default(false)',
  "fact == 'red'",
  'next | int is odd',
  "inventory_hostname == 'a'",
]

const task = merged(
  sometimes(...conditions.map((when) => ({ when }))),
  sometimes({ register: 'last' }),
  sometimes({ notify: 'handler' }),
  sometimes({ delegate_to: '{{ other }}' }, { run_once: true }),
  fc.record({ ignore_errors: fc.constantFrom(true, true, true, false) }),
  fc.oneof({ arbitrary: action(path), weight: 3 }, loop),
)
const shortTaskList = fc.array(task, { minLength: 1, maxLength: 3 })
const step = fc.oneof(
  { arbitrary: task, weight: 12 },
  fc.record({ block: shortTaskList, rescue: shortTaskList, always: shortTaskList }),
  fc.constant({ meta: 'flush_handlers' }),
)

/** Generates a play that may run twice. The second pass changes little, which is when the prefetch shortcuts apply. */
export const playbooks: fc.Arbitrary<object[]> = fc
  .tuple(fc.array(step, { minLength: 2, maxLength: 9 }), action(path), fc.constantFrom(1, 2), fc.boolean())
  .map(([tasks, handler, serial, isRepeated]) => {
    const log = serial === 1 ? '{{ playbook_dir }}/calls' : '{{ local }}-calls'
    const vars = {
      fact: 'red',
      last: {},
      seen: '{{ hostvars[inventory_hostname].last.changed | default(0) }}',
      local: '{{ playbook_dir }}/{{ inventory_hostname }}',
      count: `echo {{ inventory_hostname }} >>${log}; wc -l <${log}`,
      next: "{{ lookup('pipe', count) }}",
    }
    const play = {
      hosts: 'all',
      gather_facts: false,
      serial,
      vars,
      tasks,
      handlers: [{ name: 'handler', ...handler }],
    }
    return isRepeated ? [play, play] : [play]
  })
