import { type Data, Dice } from './dice.js'
import { condition, hosts, tags, variables } from './expressions.js'
import type { Project } from './project.js'
import { common, debug, handlerList, type Place, taskList } from './tasks.js'

const settings = [
  '[defaults]\nhash_behaviour = merge\n',
  '[defaults]\nforce_handlers = true\n',
  '[defaults]\nany_errors_fatal = true\n',
  '[defaults]\nprivate_role_vars = true\n',
  '[defaults]\nprecedence = groups_plugins_play, groups_inventory, all_plugins_play, groups_plugins_inventory, all_inventory\n',
  '[tags]\nskip = blue\n',
]

function writeInventory({ dice, files }: Place): void {
  const own = (source: string): Data => dice.maybe(0.3, () => variables(dice, source))
  const [a, b, c] = hosts.map((host) => own(`inventory.${host}`))
  files['inventory/hosts.yml'] = {
    all: {
      vars: own('inventory.all'),
      children: {
        prod: {
          vars: own('inventory.prod'),
          children: { web: { vars: own('inventory.web'), hosts: { a, b } } },
        },
        db: {
          vars: { ...own('inventory.db'), ...dice.maybe(0.1, () => ({ ansible_group_priority: 5 })) },
          hosts: { b: {}, c },
        },
      },
    },
  }
  const names = [
    ...['all', 'prod', 'web', 'db'].map((group) => `group_vars/${group}`),
    'host_vars/a',
    'host_vars/b',
  ]
  for (const name of [...names, ...names.map((each) => `inventory/${each}`)])
    if (dice.chance(0.15)) files[`${name}.yml`] = variables(dice, name)
}

/** Generates an entry for `roles` or `dependencies`. */
function roleEntry(place: Place): unknown {
  const { dice } = place
  const role = dice.pick(place.roles)
  if (dice.chance(0.45)) return role
  const name = place.name('entry')
  return { role, ...common(place, name), ...dice.maybe(0.35, () => variables(dice, `${name}.parameter`)) }
}

function writeRole(outer: Place, name: string): void {
  const { dice, files } = outer
  const role = `roles/${name}/`
  const own = dice.chance(0.5) ? [`${name}-handler`] : []
  const place = { ...outer, role, depth: 1, handlers: [...own, ...own, ...outer.handlers] }
  files[`${role}tasks/main.yml`] = [debug(place), ...taskList(place, 0, 2)]
  files[`${role}tasks/other.yml`] = [debug(place)]
  if (own.length > 0) files[`${role}handlers/main.yml`] = handlerList(place, own)
  for (const folder of ['defaults', 'vars'])
    if (dice.chance(0.6)) files[`${role}${folder}/main.yml`] = variables(dice, `${name}.${folder}`)
  files[`${role}meta/main.yml`] = {
    dependencies: place.roles.length > 0 && dice.chance(0.5) ? dice.some(1, 2, () => roleEntry(place)) : [],
    ...dice.maybe(0.15, () => ({ allow_duplicates: true })),
  }
}

function play(place: Place): Data {
  const { dice, files } = place
  const name = place.name('play')
  const varsFiles = (): Data => {
    files[`vars/${name}.yml`] = variables(dice, `${name}.file`)
    return { vars_files: [`vars/${name}.yml`] }
  }
  const [first, ...others] = handlerList(place, ['first', 'second'])
  return {
    name,
    hosts: dice.pick(['all', 'all', 'all', 'web', 'db', 'prod:c', 'all:!a', 'db:&web']),
    gather_facts: false,
    ...dice.maybe(0.2, () => ({ serial: dice.pick<unknown>([1, 2, '50%', [1, 2]]) })),
    ...dice.maybe(0.08, () => ({ order: dice.pick(['sorted', 'reverse_sorted', 'reverse_inventory']) })),
    ...dice.maybe(0.05, () => ({ any_errors_fatal: true })),
    ...dice.maybe(0.05, () => ({ max_fail_percentage: dice.pick([0, 40]) })),
    ...dice.maybe(0.05, () => ({ force_handlers: true })),
    ...dice.maybe(0.06, () => ({ tags: [dice.pick(tags)] })),
    ...dice.maybe(0.4, () => ({ vars: variables(dice, name) })),
    ...dice.maybe(0.15, varsFiles),
    ...dice.maybe(0.2, () => ({ pre_tasks: taskList(place, 1, 1) })),
    ...dice.maybe(place.roles.length > 0 ? 0.6 : 0, () => ({
      roles: dice.some(1, 2, () => roleEntry(place)),
    })),
    tasks: [...taskList(place, 1, 3), debug(place)],
    ...dice.maybe(0.15, () => ({ post_tasks: taskList(place, 1, 1) })),
    handlers: [{ ...first, listen: 'topic' }, ...others],
  }
}

function playOrImport(place: Place): Data {
  const { dice, files } = place
  if (dice.chance(0.9)) return play(place)
  const name = place.name('playbook')
  files[`${name}.yml`] = [play(place)]
  return {
    import_playbook: `${name}.yml`,
    ...dice.maybe(0.4, () => ({ vars: variables(dice, name) })),
    ...dice.maybe(0.3, () => ({ when: condition(dice) })),
    ...dice.maybe(0.3, () => ({ tags: [dice.pick(tags)] })),
  }
}

/** Generates a project from a seed, using common Ansible constructs. */
export function generate(seed: number): Project {
  const dice = new Dice(seed)
  const files: Record<string, unknown> = {}
  let count = 0
  const name = (kind: string): string => `${kind}${++count}`
  const roles = ['one', 'two', 'three'].slice(0, dice.pick([0, 1, 2, 2, 3]))
  const place: Place = {
    dice,
    files,
    name,
    role: '',
    roles,
    handlers: ['first', 'second', 'topic'],
    depth: 0,
  }
  writeInventory(place)
  for (const [index, role] of roles.entries()) writeRole({ ...place, roles: roles.slice(0, index) }, role)
  files['site.yml'] = dice.some(1, dice.pick([1, 2]), () => playOrImport(place))
  if (dice.chance(0.15)) files['ansible.cfg'] = dice.pick(settings)
  const options = [
    [0.12, `--tags=${dice.pick(['red', 'red,blue', 'all,never', 'untagged', 'tagged'])}`],
    [0.1, `--skip-tags=${dice.pick(['red', 'blue', 'red,notest'])}`],
    [0.08, `--limit=${dice.pick(['web', 'b,c', '!a'])}`],
    [0.1, `--extra-vars=${dice.pick(['x', 'y'])}=extra`],
    [0.04, '--check'],
    [0.03, '--force-handlers'],
  ] as const
  return { files, options: options.filter(([chance]) => dice.chance(chance)).map(([, option]) => option) }
}
