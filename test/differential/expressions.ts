import type { Data, Dice } from './dice.js'

export const hosts = ['a', 'b', 'c']
export const tags = ['red', 'blue', 'always', 'never']

/** Generates one or two of the variables x, y, z and m. Each value names its source, so a diff shows which took precedence. */
export function variables(dice: Dice, source: string): Data {
  const makers = {
    x: () => dice.pick([source, source, `${source}@{{ inventory_hostname }}`]),
    y: () => dice.pick([source, `${source}({{ x | default('-') }})`]),
    z: () => dice.pick([source, source, [source, 1], `${source}({{ y | default('-') }})`]),
    m: () => ({ [dice.pick(['k', 'l'])]: source, n: { [dice.pick(['k', 'l'])]: source } }),
  }
  const names = dice.some(1, 2, () => dice.pick(['x', 'x', 'y', 'y', 'z', 'm'] as const))
  return Object.fromEntries(names.map((name) => [name, makers[name]()]))
}

const plain = ['x', 'y', 'z', 'm'].map((name) => `${name} | default('-')`)

const magic = [
  'ansible_play_hosts',
  'ansible_play_batch',
  'ansible_play_hosts_all',
  'ansible_play_name',
  'group_names',
  'groups.web',
  'groups.made | default([]) | sort',
  'ansible_check_mode',
  'ansible_run_tags | sort',
  "ansible_limit | default('-')",
  "inventory_dir | default('-') | basename",
  "role_name | default('-')",
  "role_path | default('-') | basename",
  "ansible_parent_role_names | default(['-']) | first",
  "lookup('vars', 'x', default='-')",
  'vars.x is defined',
  "ansible_failed_task.name | default('-')",
  "result.changed | default('-')",
  'result is defined and result is skipped',
  'result is defined and result is failed',
  'result.results | default([]) | length',
  "item | default('-')",
  "outer | default('-')",
]

const otherHostExpression = (dice: Dice): string => {
  const name = dice.pick(['x', 'y', 'z', 'm', 'done', 'group_names', 'result.changed'])
  return dice.pick([
    `hostvars.${dice.pick(hosts)}.${name} | default('-')`,
    `hostvars[inventory_hostname].${name} | default('-')`,
    `groups.db | map('extract', hostvars) | map(attribute='${name}', default='-') | list`,
    `'${name}' in hostvars.${dice.pick(hosts)}`,
  ])
}

/** Generates a template that prints one value. */
export const probe = (dice: Dice): string =>
  `{{ ${dice.weighted([
    [5, () => dice.pick(plain)],
    [4, () => dice.pick(magic)],
    [2, () => otherHostExpression(dice)],
  ])} }}`

export function condition(dice: Dice, loopVariable?: string): string {
  if (loopVariable && dice.chance(0.6))
    return dice.pick([`inventory_hostname == ${loopVariable}`, `${loopVariable} != '${dice.pick(hosts)}'`])
  return dice.pick([
    `inventory_hostname == '${dice.pick(hosts)}'`,
    `inventory_hostname != '${dice.pick(hosts)}'`,
    `inventory_hostname != '${dice.pick(hosts)}'`,
    'inventory_hostname in groups.web',
    "'db' in group_names",
    'inventory_hostname == ansible_play_hosts_all | last',
    `${dice.pick(['x', 'y', 'z'])} is defined`,
    'done is not defined',
    'result is not defined or result is not changed',
    'not ansible_check_mode',
  ])
}

/** Generates the keywords for a loop over host names. */
export function loop(dice: Dice, variable: string): Data {
  const list = dice.pick([['a', 'b'], ['c', 'a', 'c'], [], '{{ ansible_play_batch }}', '{{ groups.db }}'])
  const hostSpecificLists = [
    "{{ ['a', inventory_hostname] }}",
    '{{ groups.all | reject("eq", inventory_hostname) | list }}',
  ]
  return {
    [dice.pick(['loop', 'loop', 'with_items'])]: dice.chance(0.2) ? dice.pick(hostSpecificLists) : list,
    ...(variable !== 'item' && { loop_control: { loop_var: variable } }),
  }
}
