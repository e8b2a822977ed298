import { type KeywordContext, supported } from '../../../runner/playbook/read/keywords.js'
import { type Data, Dice } from '../dice.js'
import type { Project } from '../project.js'
import { subjects } from './subjects.js'

type Place = KeywordContext | 'include' | 'import'
type Form = 'constant' | 'template' | 'item' | 'omit' | 'undefined'

/** One cell of the matrix. */
export interface KeywordCase {
  readonly keyword: string
  readonly place: Place
  readonly form: Form
  readonly value: unknown
  /** The value of an enclosing block. */
  readonly inherited?: unknown
}

/** Each keyword of the engine's table, in each place that has it. Includes and imports try those of a block. */
export const cells = Object.entries({
  ...supported,
  include: [...supported.apply, 'loop', 'with_items', 'register'],
  import: supported.apply,
}).flatMap(([place, keywords]) => [...keywords].map((keyword) => ({ keyword, place: place as Place })))

const otherTypes = [null, true, 30, 0.5, '{{ 1.0 }}', '', 'word', [], ['one', 30], [['one']], {}, { k: true }]

/** Consecutive seeds go through all cells. */
export function generate(seed: number): KeywordCase {
  const dice = new Dice(seed)
  const { keyword, place } = cells[seed % cells.length]!
  const { values } = subjects[keyword]!
  const hasItem = keyword !== 'loop' && !keyword.startsWith('with_')
  const form = dice.pick<Form>([
    'constant',
    'template',
    'template',
    hasItem ? 'item' : 'constant',
    'omit',
    'undefined',
  ])
  const value = dice.pick(dice.chance(0.5) ? values : otherTypes)
  const inherits = supported.apply.has(keyword) && place !== 'play' && dice.chance(0.4)
  return {
    keyword,
    place,
    form,
    value: form === 'omit' || form === 'undefined' ? undefined : value,
    inherited: inherits ? values[0] : undefined,
  }
}

const expressions = {
  template: 'given',
  item: 'item.given | default(usual)',
  omit: 'nothing | default(omit)',
  undefined: 'nothing',
}

/** The proxy notes the user and the port, and ends. Nothing is contacted. */
const proxy = {
  ansible_host: '127.0.0.1',
  ansible_ssh_common_args: `-o 'ProxyCommand=touch {{ playbook_dir }}/out/%r-%p'`,
}

function written({ keyword, form, value }: KeywordCase): unknown {
  if (form === 'constant') return value
  return /when$|^until$/.test(keyword) ? expressions[form] : `{{ ${expressions[form]} }}`
}

export function projectOf(one: KeywordCase): Project {
  const { keyword, place, form, value = null, inherited } = one
  const { values, task: action = { debug: { msg: 'x' } }, shows = "''", play: settings } = subjects[keyword]!
  const at = (...places: Place[]): Data => (places.includes(place) ? { [keyword]: written(one) } : {})
  const items = form === 'item' && { loop: [{ first: true }, { given: value }] }
  const task = {
    name: 'subject',
    ...action,
    ...(!('block' in action) && { register: 'result', ...items }),
    ...(place === 'loop_control' && { loop_control: { ...(action.loop_control as Data), ...at(place) } }),
    ...at('task', 'handler'),
  }
  const uses: Partial<Record<Place, Data[]>> = {
    block: [{ block: [task], ...at('block') }],
    include: [{ name: 'include', include_tasks: 'tasks.yml', ...at('include') }],
    apply: [{ name: 'include', include_tasks: { file: 'tasks.yml', apply: at('apply') } }],
    import: [{ import_tasks: 'tasks.yml', ...at('import') }],
    handler: [{ name: 'change', debug: { msg: 'x' }, changed_when: true, notify: 'one' }],
    role: [],
  }
  const report = `{% for each in result.results | default([result | default({})]) %}{{ (${shows}) | default('-') }};{% endfor %}`
  const play = {
    hosts: 'a,b',
    gather_facts: false,
    ...settings,
    roles: place === 'role' ? [{ role: 'inner', ...at('role') }] : [],
    tasks: [{ block: uses[place] ?? [task], ...(inherited !== undefined && { [keyword]: inherited }) }],
    handlers: [
      ...(place === 'handler' ? [{ listen: 'one', ...task }] : []),
      ...['one', 'two'].map((name) => ({ name, debug: { msg: name } })),
    ],
    ...at('play'),
  }
  const reporting = { hosts: 'a,b', gather_facts: false, tasks: [{ name: 'report', debug: { msg: report } }] }
  const variables = { given: value, usual: values[1] ?? values[0] }
  const isImported = place === 'import_playbook'
  const inner = { vars: variables, ...play }
  return {
    files: {
      'site.yml': [
        isImported ? { import_playbook: 'inner.yml', vars: variables, ...at(place) } : inner,
        reporting,
      ],
      'inventory/hosts.yml': { all: { hosts: { a: {}, b: {}, c: {} }, vars: proxy } },
      'inner.yml': [inner],
      'tasks.yml': [task],
      'roles/inner/tasks/main.yml': [task],
      'vars.yml': { x: 1 },
      'facts/x.fact': '{"x": 1}',
    },
  }
}
