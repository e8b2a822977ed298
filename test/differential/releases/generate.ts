import { type Data, Dice } from '../dice.js'
import type { Project } from '../project.js'

/** Stands for the directory of the project, so that a path needs no tag. A tag would give the language away. */
export const here = '/PROJECT'

const vars = {
  port: 80,
  text: '80',
  state: 'link is up',
  ports: [80, 443],
  none: [],
  map: { a: 1 },
  yes_or_no: true,
}

/** Conditions that are also valid Jinja, with the same result or another. */
const neutralConditions = [
  'port == 80',
  "port == '80'",
  'text == 80',
  'text != 80',
  'text > 9',
  "text > '9'",
  'port > 9',
  'none == []',
  'count.stdout == 3',
  'count.stdout != 3',
  'count.stdout > 2',
  "count.stdout == '3'",
  'count.rc == 0',
  'count.changed',
  'count.stdout_lines[0] == 3',
  'count.rc == false',
  "count.stderr == ''",
  'count.stderr == 0',
  'map.b == 1',
  'map.b != 1',
  'map.a == 1',
  "'a' in map",
  'ports[2] == 1',
  "port + '' == '80'",
  'text * 2 == 160',
  '1 < port < 3',
  '-port % 7 == -3',
  'yes_or_no',
  'yes_or_no == 1',
  "inventory_hostname == 'a'",
  'ansible_check_mode == false',
  "vars['missing'] == 1",
  "state.split(' ')[2] == 'up'",
  'hostvars.a.port == 80',
  'ansible_play_hosts[0] == inventory_hostname',
]

const javascriptConditions = [
  'port === 80',
  'ports.length > 1',
  '!yes_or_no',
  'port > 1 && port < 9',
  '/is up/.test(state)',
  '/up|down/.test(state)',
  '/not (up|down)/.exec(state) == null',
  "vars.missing == 'a'",
  'map.b == undefined',
  "typeof port == 'number'",
  "state.startsWith('link')",
  'Number(count.stdout) > 2',
  'count.skipped',
  "state.trim() == '{{ a }}'",
  // biome-ignore lint/suspicious/noTemplateCurlyInString: a template literal of the playbook
  '`${state} or not` == state',
  'yes_or_no ? port == 80 : false',
  'ports.some(each => each > 99)',
  'toBool(yes_or_no)',
]

const templateLines = [
  'plain',
  'port=<%= port %>',
  'ports=<%= ports.length %>',
  'host=<%= inventory_hostname %>',
  'group=<%= from_inventory %>',
  '<% for (const each of ports) { -%>\nlisten <%= each %>\n<% } -%>',
  '<%# a comment %>',
  '<%= 6 * 7 %>',
]

/** Text for other programs that looks like Jinja. It only appears beside a tag of EJS. */
const foreignLines = [
  'greeting={{ state }}',
  "--format '{{.Names}}'",
  '{{ $labels.instance }}',
  // biome-ignore lint/suspicious/noTemplateCurlyInString: a line of bash
  'echo ${#list[@]}',
  '{# note #}',
]

/** Valid Jinja, with and without its variables. */
const jinjaLines = [
  'port={{ port }}',
  '{{ from_inventory }}',
  '{% if port %}on{% endif %}',
  'legend={{ instance }}',
]

/** Generates a playbook in tsplay's own language. Most have few signs of that language, and many have none. */
export function generateOwn(seed: number): Project {
  const dice = new Dice(seed)
  const files: Data = {}
  const signs = dice.pick([0, 0, 0, 0.15, 0.4])
  let count = 0
  const condition = () => dice.pick(dice.chance(signs) ? javascriptConditions : neutralConditions)
  const say = (): Data => ({ debug: { msg: dice.chance(signs / 2) ? '<%= state %>' : `message ${count}` } })

  function template(root: string): Data {
    const src = `t${count}${dice.pick(['.conf', '.sh', '.ejs', '.j2', ''])}`
    const lines = dice.some(1, 2, () => dice.pick(templateLines))
    if (lines.join().includes('<%') && dice.chance(0.4)) lines.push(dice.pick(foreignLines))
    if (dice.chance(0.2)) lines.push(dice.pick(jinjaLines))
    files[`${root}templates/${src}`] = `${lines.join('\n')}\n`
    const dest = `${here}/out/${src}`
    return { template: dice.chance(0.2) ? `src=${src} dest=${dest}` : { src, dest }, run_once: true }
  }

  function role(depth: number): string {
    const name = `r${count}`
    files[`roles/${name}/tasks/main.yml`] = tasks(`roles/${name}/`, depth + 1)
    if (dice.chance(0.3)) files[`roles/${name}/${dice.pick(['defaults', 'vars'])}/main.yml`] = { port: 8 }
    return name
  }

  function taskFile(root: string, depth: number): string {
    const name = `part${count}.yml`
    files[root ? `${root}tasks/${name}` : name] = tasks(root, depth + 1)
    return name
  }

  function task(root: string, depth: number): Data {
    const name = `task ${++count}`
    const nested = depth < 2 ? 1 : 0
    const action = dice.weighted<Data>([
      [6, say],
      [3, () => template(root)],
      [1, () => ({ ...say(), loop: [1, 2] })],
      [1, () => ({ command: 'true', changed_when: condition(), notify: 'handler' })],
      [1, () => ({ command: 'true', failed_when: condition(), ignore_errors: true })],
      [1, () => ({ assert: { that: condition() }, ignore_errors: true })],
      [1, () => ({ set_fact: dice.pick<unknown>(['port=8', 'yes_or_no=false', { port: 8 }, { text: 8 }]) })],
      [0.5, () => ({ copy: `content="a\\nb" dest=${here}/out/c${count}`, run_once: true })],
      [
        0.5,
        () => ({
          command: 'echo 4',
          register: 'count',
          ...dice.pick([{ check_mode: true }, { run_once: true }, {}]),
        }),
      ],
      [
        0.5,
        () => ({
          command: 'true',
          until: condition(),
          retries: dice.pick([0, 1]),
          delay: 0,
          ignore_errors: true,
        }),
      ],
      [0.3, () => ({ meta: dice.pick(['end_play', 'end_host']) })],
      [
        nested,
        () => ({
          block: [...tasks(root, depth + 1), { fail: {}, when: condition() }],
          rescue: [say()],
          always: [say()],
        }),
      ],
      [nested, () => ({ [dice.pick(['include_tasks', 'import_tasks'])]: taskFile(root, depth) })],
      [nested, () => ({ [dice.pick(['include_role', 'import_role'])]: { name: role(depth) } })],
    ])
    return { name, ...action, ...dice.maybe(0.5, () => ({ when: condition() })) }
  }

  function tasks(root: string, depth: number): Data[] {
    return dice.some(1, depth === 0 ? 3 : 2, () => task(root, depth))
  }

  const play = {
    hosts: 'all',
    gather_facts: false,
    vars,
    ...dice.maybe(0.1, () => ({ serial: 1 })),
    pre_tasks: [{ name: 'count', command: 'echo 3', register: 'count' }],
    ...dice.maybe(0.3, () => ({ roles: [role(0)] })),
    tasks: tasks('', 0),
    handlers: [{ name: 'handler', debug: { msg: 'notified' } }],
  }
  const inventory = {
    all: { hosts: { a: {}, b: {} }, vars: { ansible_connection: 'local', from_inventory: 1 } },
  }
  return { files: { ...files, 'inventory.yml': inventory, 'site.yml': [play] } }
}
