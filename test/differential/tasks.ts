import type { Data, Dice } from './dice.js'
import { condition, hosts, loop, probe, tags, variables } from './expressions.js'

/** The context in which a task list is generated. */
export interface GeneratorContext {
  readonly dice: Dice
  readonly files: Record<string, unknown>
  /** Returns a name that is unique in the project. */
  readonly name: (kind: string) => string
  /** The role directory with a trailing slash; empty outside a role. */
  readonly role: string
  /** The roles that tasks may use. */
  readonly roles: readonly string[]
  /** The handlers and topics that tasks may notify. */
  readonly handlers: readonly string[]
  readonly depth: number
}

const nestedContext = (context: GeneratorContext): GeneratorContext => ({
  ...context,
  depth: context.depth + 1,
})

export const taskList = (context: GeneratorContext, min: number, max: number): Data[] =>
  context.dice.some(min, max, () => task(context))

/** Generates the keywords that are valid on tasks, blocks, imports, includes and role entries alike. */
export const commonKeywords = ({ dice }: GeneratorContext, name: string, loopVariable?: string): Data => ({
  ...dice.maybe(loopVariable ? 0.5 : 0.2, () => ({ when: condition(dice, loopVariable) })),
  ...dice.maybe(0.15, () => ({ tags: [dice.pick(tags)] })),
  ...dice.maybe(0.25, () => ({ vars: variables(dice, name) })),
})

const inheritedKeywords = ({ dice }: GeneratorContext): Data => ({
  ...dice.maybe(0.06, () => ({ run_once: true })),
  ...dice.maybe(0.06, () => ({ delegate_to: dice.pick([...hosts, 'localhost']) })),
  ...dice.maybe(0.06, () => ({ ignore_errors: true })),
  ...dice.maybe(0.05, () => ({ check_mode: dice.chance(0.8) })),
})

const notify = ({ dice, handlers }: GeneratorContext, probability: number): Data =>
  dice.maybe(handlers.length > 0 ? probability : 0, () => ({ notify: dice.pick(handlers) }))

export function debug(context: GeneratorContext): Data {
  const { dice } = context
  const name = context.name('debug')
  const hasLoop = dice.chance(0.12)
  const changes = dice.chance(0.35)
  return {
    name,
    debug: { msg: [...dice.some(2, 3, () => probe(dice)), ...(hasLoop ? ['{{ item }}'] : [])] },
    ...(hasLoop && loop(dice, 'item')),
    ...(changes && { changed_when: dice.chance(0.7) || condition(dice), ...notify(context, 0.85) }),
    ...commonKeywords(context, name, hasLoop ? 'item' : undefined),
    ...inheritedKeywords(context),
    ...dice.maybe(0.12, () => ({ register: 'result' })),
  }
}

function failure(context: GeneratorContext): Data {
  const { dice } = context
  const host = dice.pick(hosts)
  return {
    name: context.name('fail'),
    ...dice.pick<Data>([
      { fail: { msg: 'planned' }, when: `inventory_hostname == '${host}'` },
      { fail: { msg: 'planned' }, when: condition(dice) },
      { assert: { that: `inventory_hostname != '${host}'` } },
      { set_fact: { unused: `{{ {'a': 1, 'b': 2}[inventory_hostname] }}` } },
    ]),
    ...inheritedKeywords(context),
    ...dice.maybe(0.15, () => ({ ignore_errors: true })),
    ...dice.maybe(0.05, () => ({ any_errors_fatal: true })),
    ...dice.maybe(0.3, () => ({ register: 'result' })),
  }
}

/** Generates a task with `until`, which may also have `failed_when` and `check_mode`. */
function retried(context: GeneratorContext): Data {
  const { dice } = context
  return {
    name: context.name('retried'),
    ...dice.pick<Data>([
      { debug: { msg: probe(dice) } },
      { fail: { msg: 'planned' } },
      { assert: { that: condition(dice) } },
    ]),
    register: 'result',
    until: dice.pick([condition(dice), 'result is not failed', 'result.attempts | default(0) > 1', false]),
    retries: dice.pick([1, 2]),
    delay: 0,
    ...dice.maybe(0.6, () => ({
      failed_when: dice.pick([false, false, condition(dice), 'result is failed']),
    })),
    ...dice.maybe(0.3, () => ({ changed_when: true, ...notify(context, 0.5) })),
    ...dice.maybe(0.3, () => ({ check_mode: true })),
    ...dice.maybe(0.5, () => ({ ignore_errors: true })),
  }
}

function variableTask(context: GeneratorContext): Data {
  const { dice, files, role } = context
  const name = context.name('set')
  const includeVars = (): Data => {
    files[`${role}vars/${name}.yml`] = variables(dice, name)
    return { include_vars: `${name}.yml` }
  }
  const action = dice.weighted<Data>([
    [5, () => ({ set_fact: { ...variables(dice, name), ...dice.maybe(0.4, () => ({ done: true })) } })],
    [1, () => ({ set_fact: { x: name }, delegate_to: dice.pick(hosts), delegate_facts: true })],
    [3, includeVars],
    [1, () => ({ group_by: { key: 'made' }, changed_when: false })],
    [
      0.5,
      () => ({ add_host: { name: dice.pick(['b', 'd']), groups: 'made', x: name }, changed_when: false }),
    ],
  ])
  return { name, ...inheritedKeywords(context), ...action, ...commonKeywords(context, name) }
}

function template(context: GeneratorContext): Data {
  const { dice, files, role } = context
  const name = context.name('template')
  files[`${role}templates/${name}.j2`] = `${probe(dice)} ${probe(dice)}\n`
  const dest = `{{ playbook_dir }}/out/${name}-{{ inventory_hostname }}`
  const when = `inventory_hostname == '${dice.pick(hosts)}'`
  return {
    name,
    template: { src: `${name}.j2`, dest },
    when,
    ...notify(context, 0.5),
    ...dice.maybe(0.3, () => ({ check_mode: true, register: 'result' })),
  }
}

function block(context: GeneratorContext): Data {
  const { dice } = context
  const inner = nestedContext(context)
  const name = context.name('block')
  const hasRescue = dice.chance(0.5)
  const failing = dice.chance(hasRescue ? 0.7 : 0.1) ? [failure(inner), ...taskList(inner, 0, 1)] : []
  return {
    name,
    block: [...taskList(inner, 1, 2), ...failing],
    ...(hasRescue && { rescue: taskList(inner, 1, 2) }),
    ...dice.maybe(0.4, () => ({ always: taskList(inner, 1, 2) })),
    ...commonKeywords(context, name),
    ...inheritedKeywords(context),
    ...notify(context, 0.1),
  }
}

/** Generates the keywords for an include, sometimes with a loop. */
function includeKeywords(context: GeneratorContext, name: string): Data {
  const { dice } = context
  const variable = dice.chance(0.45) ? dice.pick(['item', 'outer']) : undefined
  return { ...(variable && loop(dice, variable)), ...commonKeywords(context, name, variable) }
}

const applyKeyword = (context: GeneratorContext, name: string): Data =>
  context.dice.maybe(0.15, () => ({
    apply: { ...commonKeywords(context, `${name}.apply`), ...inheritedKeywords(context) },
  }))

function taskFile(context: GeneratorContext): Data {
  const { dice, files, role } = context
  const name = context.name('file')
  const write = (file: string): void => {
    files[`${role && `${role}tasks/`}${file}.yml`] = taskList(nestedContext(context), 1, 3)
  }
  write(name)
  if (dice.chance(0.35))
    return {
      name,
      import_tasks: `${name}.yml`,
      ...commonKeywords(context, name),
      ...inheritedKeywords(context),
    }
  const isComputed = dice.chance(0.2)
  if (isComputed) write(`${name}-web`)
  const file = isComputed ? `${name}{{ '-web' if 'web' in group_names else '' }}.yml` : `${name}.yml`
  const once = dice.maybe(0.04, () => ({ run_once: true }))
  return {
    name,
    include_tasks: { file, ...applyKeyword(context, name) },
    ...includeKeywords(context, name),
    ...once,
  }
}

function useRole(context: GeneratorContext): Data {
  const { dice } = context
  const name = context.name('use')
  const role = { name: dice.pick(context.roles), ...dice.maybe(0.15, () => ({ tasks_from: 'other' })) }
  if (dice.chance(0.35))
    return { name, import_role: role, ...commonKeywords(context, name), ...inheritedKeywords(context) }
  const visibility = dice.maybe(0.25, () => ({ public: true }))
  return {
    name,
    include_role: { ...role, ...visibility, ...applyKeyword(context, name) },
    ...includeKeywords(context, name),
  }
}

function meta(context: GeneratorContext): Data {
  const { dice } = context
  const when = condition(dice)
  return dice.weighted<Data>([
    [5, () => ({ meta: 'flush_handlers', ...dice.maybe(0.25, () => ({ when })) })],
    [2, () => ({ meta: 'end_host', when })],
    [1, () => ({ meta: dice.pick(['end_play', 'end_batch']), when })],
    [context.role ? 1.5 : 0, () => ({ meta: 'end_role', when })],
    [0.5, () => ({ meta: 'noop' })],
  ])
}

function task(context: GeneratorContext): Data {
  const nestingWeight = [1, 0.5, 0.2][context.depth] ?? 0
  return context.dice.weighted<Data>([
    [9, () => debug(context)],
    [2.5, () => variableTask(context)],
    [0.7, () => failure(context)],
    [0.7, () => retried(context)],
    [1.3, () => meta(context)],
    [0.06, () => template(context)],
    [2.5 * nestingWeight, () => block(context)],
    [3.5 * nestingWeight, () => taskFile(context)],
    [context.roles.length > 0 ? 2.5 * nestingWeight : 0, () => useRole(context)],
  ])
}

/** Generates handlers with the given names. Each handler may notify later ones. */
export function handlerList(context: GeneratorContext, names: readonly string[]): Data[] {
  const { dice, files, role } = context
  return names.map((name, index) => {
    const inner = { ...context, handlers: names.slice(index + 1) }
    const debugHandler = (): Data => ({
      debug: { msg: [probe(dice), probe(dice)] },
      ...dice.maybe(0.4, () => ({ changed_when: true, ...notify(inner, 0.8) })),
      ...dice.maybe(0.15, () => ({ when: condition(dice) })),
      ...dice.maybe(0.08, () => ({ run_once: true })),
    })
    const includeHandler = (): Data => {
      const file = `${context.name('handlers')}.yml`
      files[`${role && `${role}tasks/`}${file}`] = dice.some(1, 2, () => debug({ ...context, handlers: [] }))
      const { tags: _, ...keywords } = includeKeywords(context, name)
      return { include_tasks: file, ...keywords }
    }
    const action = dice.weighted([
      [7, debugHandler],
      [2, includeHandler],
      [0.6, () => failure(context)],
    ])
    return { ...action, name, ...dice.maybe(0.3, () => ({ listen: 'topic' })) }
  })
}
