import { type Data, Dice } from './dice.js'
import { condition, hosts, tags, variables } from './expressions.js'
import type { Project } from './project.js'
import { commonKeywords, debug, type GeneratorContext, handlerList, taskList } from './tasks.js'

const settings = [
  '[defaults]\nhash_behaviour = merge\n',
  '[defaults]\nforce_handlers = true\n',
  '[defaults]\nany_errors_fatal = true\n',
  '[defaults]\nprivate_role_vars = true\n',
  '[defaults]\nprecedence = groups_plugins_play, groups_inventory, all_plugins_play, groups_plugins_inventory, all_inventory\n',
  '[tags]\nskip = blue\n',
]

function writeInventory({ dice, files }: GeneratorContext): void {
  const maybeVariables = (source: string): Data => dice.maybe(0.3, () => variables(dice, source))
  const [a, b, c] = hosts.map((host) => maybeVariables(`inventory.${host}`))
  files['inventory/hosts.yml'] = {
    all: {
      vars: maybeVariables('inventory.all'),
      children: {
        prod: {
          vars: maybeVariables('inventory.prod'),
          children: { web: { vars: maybeVariables('inventory.web'), hosts: { a, b } } },
        },
        db: {
          vars: {
            ...maybeVariables('inventory.db'),
            ...dice.maybe(0.1, () => ({ ansible_group_priority: 5 })),
          },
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
function roleEntry(context: GeneratorContext): unknown {
  const { dice } = context
  const role = dice.pick(context.roles)
  if (dice.chance(0.45)) return role
  const name = context.name('entry')
  return {
    role,
    ...commonKeywords(context, name),
    ...dice.maybe(0.35, () => variables(dice, `${name}.parameter`)),
  }
}

function writeRole(outerContext: GeneratorContext, name: string): void {
  const { dice, files } = outerContext
  const role = `roles/${name}/`
  const roleHandlers = dice.chance(0.5) ? [`${name}-handler`] : []
  const context = {
    ...outerContext,
    role,
    depth: 1,
    handlers: [...roleHandlers, ...roleHandlers, ...outerContext.handlers],
  }
  files[`${role}tasks/main.yml`] = [debug(context), ...taskList(context, 0, 2)]
  files[`${role}tasks/other.yml`] = [debug(context)]
  if (roleHandlers.length > 0) files[`${role}handlers/main.yml`] = handlerList(context, roleHandlers)
  for (const folder of ['defaults', 'vars'])
    if (dice.chance(0.6)) files[`${role}${folder}/main.yml`] = variables(dice, `${name}.${folder}`)
  files[`${role}meta/main.yml`] = {
    dependencies:
      context.roles.length > 0 && dice.chance(0.5) ? dice.some(1, 2, () => roleEntry(context)) : [],
    ...dice.maybe(0.15, () => ({ allow_duplicates: true })),
  }
}

function play(context: GeneratorContext): Data {
  const { dice, files } = context
  const name = context.name('play')
  const varsFiles = (): Data => {
    files[`vars/${name}.yml`] = variables(dice, `${name}.file`)
    return { vars_files: [`vars/${name}.yml`] }
  }
  const [first, ...others] = handlerList(context, ['first', 'second'])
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
    ...dice.maybe(0.2, () => ({ pre_tasks: taskList(context, 1, 1) })),
    ...dice.maybe(context.roles.length > 0 ? 0.6 : 0, () => ({
      roles: dice.some(1, 2, () => roleEntry(context)),
    })),
    tasks: [...taskList(context, 1, 3), debug(context)],
    ...dice.maybe(0.15, () => ({ post_tasks: taskList(context, 1, 1) })),
    handlers: [{ ...first, listen: 'topic' }, ...others],
  }
}

function playOrImport(context: GeneratorContext): Data {
  const { dice, files } = context
  if (dice.chance(0.9)) return play(context)
  const name = context.name('playbook')
  files[`${name}.yml`] = [play(context)]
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
  const context: GeneratorContext = {
    dice,
    files,
    name,
    role: '',
    roles,
    handlers: ['first', 'second', 'topic'],
    depth: 0,
  }
  writeInventory(context)
  for (const [index, role] of roles.entries()) writeRole({ ...context, roles: roles.slice(0, index) }, role)
  files['site.yml'] = dice.some(1, dice.pick([1, 2]), () => playOrImport(context))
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
