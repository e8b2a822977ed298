import { describe, expect, it } from 'vitest'
import type { Compiled } from '../../../runner/expression/compiled.js'
import { loadPlan } from '../../../runner/playbook/load.js'
import type { PlanNode, Task } from '../../../runner/playbook/plays.js'
import { type KeywordContext, supported } from '../../../runner/playbook/read/keywords.js'
import { diskFiles } from '../../../runner/syntax/files.js'

/** For each keyword context, builds a playbook with a single debug task and the keyword in that context. */
const places: Readonly<
  Record<Exclude<KeywordContext, 'loop_control'>, (keyword: string) => Record<string, string>>
> = {
  play: (keyword) => ({ 'play.yaml': `- hosts: all\n  ${keyword}\n  tasks: [{ debug: { msg: a } }]\n` }),
  block: (keyword) => ({
    'play.yaml': `- hosts: all\n  tasks:\n    - ${keyword}\n      block: [{ debug: { msg: a } }]\n`,
  }),
  task: (keyword) => ({
    'play.yaml': `- hosts: all\n  tasks:\n    - ${keyword}\n      debug: { msg: a }\n`,
  }),
  handler: (keyword) => ({
    'play.yaml': `- hosts: all\n  handlers:\n    - ${keyword}\n      debug: { msg: a }\n`,
  }),
  role: (keyword) => ({
    'play.yaml': `- hosts: all\n  roles:\n    - role: probe\n      ${keyword}\n`,
    'roles/probe/tasks/main.yaml': '- debug: { msg: a }\n',
  }),
  apply: (keyword) => ({
    'play.yaml': `- hosts: all\n  tasks:\n    - include_tasks: { file: tasks.yaml, apply: { ${keyword} } }\n`,
    'tasks.yaml': '- debug: { msg: a }\n',
  }),
  import_playbook: (keyword) => ({
    'play.yaml': `- import_playbook: other.yaml\n  ${keyword}\n`,
    'other.yaml': '- hosts: all\n  tasks: [{ debug: { msg: a } }]\n',
  }),
}

const value = (compiled: Compiled | undefined) => compiled?.constant?.value
const scalarKeyword = (name: keyof Task['keywords'], text: string, want: unknown) =>
  [`${name}: ${text}`, (task: Task) => value(task.keywords[name] as Compiled), want] as const

/** For each inherited keyword: its YAML text, a function that reads it from a task, and the expected value. */
const inherited: Readonly<Record<string, readonly [string, (task: Task) => unknown, unknown]>> = {
  any_errors_fatal: scalarKeyword('any_errors_fatal', 'true', true),
  become: scalarKeyword('become', 'true', true),
  become_method: scalarKeyword('become_method', 'su', 'su'),
  become_user: scalarKeyword('become_user', 'u', 'u'),
  check_mode: scalarKeyword('check_mode', 'true', true),
  connection: scalarKeyword('connection', 'local', 'local'),
  delegate_facts: scalarKeyword('delegate_facts', 'true', true),
  delegate_to: scalarKeyword('delegate_to', 'localhost', 'localhost'),
  diff: scalarKeyword('diff', 'true', true),
  environment: ['environment: { X: a }', (task) => task.keywords.environment.map(value), [{ X: 'a' }]],
  ignore_errors: scalarKeyword('ignore_errors', 'true', true),
  ignore_unreachable: scalarKeyword('ignore_unreachable', 'true', true),
  module_defaults: [
    'module_defaults: { ping: { data: a } }',
    (task) => task.keywords.module_defaults.get('ping')?.map(({ key }) => key),
    ['data'],
  ],
  no_log: scalarKeyword('no_log', 'true', true),
  notify: [`notify: <%= 'h' %>`, (task) => task.keywords.notify.length, 1],
  port: scalarKeyword('port', '2222', 2222),
  remote_user: scalarKeyword('remote_user', 'u', 'u'),
  run_once: scalarKeyword('run_once', 'true', true),
  tags: ['tags: [t]', (task) => task.keywords.tags, ['t']],
  throttle: scalarKeyword('throttle', '1', 1),
  timeout: scalarKeyword('timeout', '1', 1),
  vars: ['vars: { probed: a }', (task) => task.layers.some(({ vars }) => vars.has('probed')), true],
  when: ['when: false', (task) => task.keywords.when.map(value), [false]],
}

/** Keywords that are not inherited. keywords.test.ts tests their effects. */
const notInherited: Readonly<Record<KeywordContext, readonly string[]>> = {
  play: 'collections fact_path force_handlers gather_facts gather_subset gather_timeout handlers hosts max_fail_percentage name order post_tasks pre_tasks roles serial strategy tasks vars_files vars_prompt'.split(
    ' ',
  ),
  import_playbook: ['import_playbook', 'name'],
  apply: ['collections', 'name'],
  block: ['block', 'collections', 'rescue', 'always', 'name'],
  task: [...supported.task].filter((word) => !inherited[word]),
  handler: [...supported.handler].filter((word) => !inherited[word]),
  role: ['collections', 'role', 'name'],
  loop_control: [...supported.loop_control],
}

function loadDebugTask(files: Readonly<Record<string, string>>): Task {
  const disk = diskFiles()
  const read = (path: string) => {
    const text = files[path.replace('/probe/', '')]
    return path.startsWith('/probe/') ? (text === undefined ? undefined : { path, text }) : disk.read(path)
  }
  const isDirectory = (path: string) =>
    Object.keys(files).some((name) => `/probe/${name}`.startsWith(`${path}/`))
  const { plan } = loadPlan({
    inventories: ['h1,'],
    playbooks: ['play.yaml'],
    extraVars: new Map(),
    cwd: '/probe',
    files: {
      read,
      list: (path) => (path.startsWith('/probe') ? undefined : disk.list(path)),
      isFile: (path) => (path.startsWith('/probe/') ? read(path) !== undefined : disk.isFile(path)),
      isDirectory: (path) => (path.startsWith('/probe') ? isDirectory(path) : disk.isDirectory(path)),
    },
  })
  const [play] = plan.plays
  const task = [...play!.nodes, ...play!.handlers].flatMap(debugTasks)[0]!
  return { ...task, layers: [...play!.layers, ...task.layers] }
}

function debugTasks(node: PlanNode): Task[] {
  if (node.kind === 'task') return node.action.module.name === 'debug' ? [node] : []
  if (node.kind === 'include') return node.children.flatMap(debugTasks)
  return node.kind === 'block' ? node.block.flatMap(debugTasks) : []
}

describe('keyword inheritance', () => {
  const cases = Object.entries(places).flatMap(([place, write]) =>
    Object.entries(inherited)
      .filter(([word]) => supported[place as KeywordContext].has(word))
      .map(([word, [text, readValue, want]]) => [word, place, write(text), readValue, want] as const),
  )

  it.each(cases)('a task inherits %s from a %s', (_, _place, files, readValue, want) => {
    expect(readValue(loadDebugTask(files))).toEqual(want)
  })

  it('every supported keyword is covered', () => {
    for (const [place, words] of Object.entries(supported))
      expect(
        [...words].filter(
          (word) => !inherited[word] && !notInherited[place as KeywordContext].includes(word),
        ),
      ).toEqual([])
  })
})
