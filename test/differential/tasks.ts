import type { Data, Dice } from './dice.js'
import { condition, hosts, loop, probe, tags, variables } from './expressions.js'

/** The context in which a task list is generated. */
export interface Place {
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

const deeper = (place: Place): Place => ({ ...place, depth: place.depth + 1 })

export const taskList = (place: Place, least: number, most: number): Data[] =>
  place.dice.some(least, most, () => task(place))

/** Generates the keywords that are valid on tasks, blocks, imports, includes and role entries alike. */
export const common = ({ dice }: Place, name: string, loopVariable?: string): Data => ({
  ...dice.maybe(loopVariable ? 0.5 : 0.2, () => ({ when: condition(dice, loopVariable) })),
  ...dice.maybe(0.15, () => ({ tags: [dice.pick(tags)] })),
  ...dice.maybe(0.25, () => ({ vars: variables(dice, name) })),
})

const inheritedKeywords = ({ dice }: Place): Data => ({
  ...dice.maybe(0.06, () => ({ run_once: true })),
  ...dice.maybe(0.06, () => ({ delegate_to: dice.pick([...hosts, 'localhost']) })),
  ...dice.maybe(0.06, () => ({ ignore_errors: true })),
})

const notify = ({ dice, handlers }: Place, probability: number): Data =>
  dice.maybe(handlers.length > 0 ? probability : 0, () => ({ notify: dice.pick(handlers) }))

export function debug(place: Place): Data {
  const { dice } = place
  const name = place.name('debug')
  const loops = dice.chance(0.12)
  const changes = dice.chance(0.35)
  return {
    name,
    debug: { msg: [...dice.some(2, 3, () => probe(dice)), ...(loops ? ['{{ item }}'] : [])] },
    ...(loops && loop(dice, 'item')),
    ...(changes && { changed_when: dice.chance(0.7) || condition(dice), ...notify(place, 0.85) }),
    ...common(place, name, loops ? 'item' : undefined),
    ...inheritedKeywords(place),
    ...dice.maybe(0.12, () => ({ register: 'result' })),
  }
}

function failure(place: Place): Data {
  const { dice } = place
  const host = dice.pick(hosts)
  return {
    name: place.name('fail'),
    ...dice.pick<Data>([
      { fail: { msg: 'planned' }, when: `inventory_hostname == '${host}'` },
      { fail: { msg: 'planned' }, when: condition(dice) },
      { assert: { that: `inventory_hostname != '${host}'` } },
      { set_fact: { unused: `{{ {'a': 1, 'b': 2}[inventory_hostname] }}` } },
    ]),
    ...inheritedKeywords(place),
    ...dice.maybe(0.15, () => ({ ignore_errors: true })),
    ...dice.maybe(0.05, () => ({ any_errors_fatal: true })),
    ...dice.maybe(0.3, () => ({ register: 'result' })),
  }
}

function setter(place: Place): Data {
  const { dice, files, role } = place
  const name = place.name('set')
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
  return { name, ...inheritedKeywords(place), ...action, ...common(place, name) }
}

function template(place: Place): Data {
  const { dice, files, role } = place
  const name = place.name('template')
  files[`${role}templates/${name}.j2`] = `${probe(dice)} ${probe(dice)}\n`
  const dest = `{{ playbook_dir }}/out/${name}-{{ inventory_hostname }}`
  const when = `inventory_hostname == '${dice.pick(hosts)}'`
  return { name, template: { src: `${name}.j2`, dest }, when, ...notify(place, 0.5) }
}

function block(place: Place): Data {
  const { dice } = place
  const inner = deeper(place)
  const name = place.name('block')
  const rescues = dice.chance(0.5)
  const failing = dice.chance(rescues ? 0.7 : 0.1) ? [failure(inner), ...taskList(inner, 0, 1)] : []
  return {
    name,
    block: [...taskList(inner, 1, 2), ...failing],
    ...(rescues && { rescue: taskList(inner, 1, 2) }),
    ...dice.maybe(0.4, () => ({ always: taskList(inner, 1, 2) })),
    ...common(place, name),
    ...inheritedKeywords(place),
    ...notify(place, 0.1),
  }
}

/** Generates the keywords for an include, sometimes with a loop. */
function included(place: Place, name: string): Data {
  const { dice } = place
  const variable = dice.chance(0.45) ? dice.pick(['item', 'outer']) : undefined
  return { ...(variable && loop(dice, variable)), ...common(place, name, variable) }
}

const applied = (place: Place, name: string): Data =>
  place.dice.maybe(0.15, () => ({
    apply: { ...common(place, `${name}.apply`), ...inheritedKeywords(place) },
  }))

function taskFile(place: Place): Data {
  const { dice, files, role } = place
  const name = place.name('file')
  const write = (file: string): void => {
    files[`${role && `${role}tasks/`}${file}.yml`] = taskList(deeper(place), 1, 3)
  }
  write(name)
  if (dice.chance(0.35))
    return { name, import_tasks: `${name}.yml`, ...common(place, name), ...inheritedKeywords(place) }
  const isComputed = dice.chance(0.2)
  if (isComputed) write(`${name}-web`)
  const file = isComputed ? `${name}{{ '-web' if 'web' in group_names else '' }}.yml` : `${name}.yml`
  const once = dice.maybe(0.04, () => ({ run_once: true }))
  return { name, include_tasks: { file, ...applied(place, name) }, ...included(place, name), ...once }
}

function useRole(place: Place): Data {
  const { dice } = place
  const name = place.name('use')
  const role = { name: dice.pick(place.roles), ...dice.maybe(0.15, () => ({ tasks_from: 'other' })) }
  if (dice.chance(0.35))
    return { name, import_role: role, ...common(place, name), ...inheritedKeywords(place) }
  const visibility = dice.maybe(0.25, () => ({ public: true }))
  return { name, include_role: { ...role, ...visibility, ...applied(place, name) }, ...included(place, name) }
}

function meta(place: Place): Data {
  const { dice } = place
  const when = condition(dice)
  return dice.weighted<Data>([
    [5, () => ({ meta: 'flush_handlers', ...dice.maybe(0.25, () => ({ when })) })],
    [2, () => ({ meta: 'end_host', when })],
    [1, () => ({ meta: dice.pick(['end_play', 'end_batch']), when })],
    [place.role ? 1.5 : 0, () => ({ meta: 'end_role', when })],
    [0.5, () => ({ meta: 'noop' })],
  ])
}

function task(place: Place): Data {
  const nests = [1, 0.5, 0.2][place.depth] ?? 0
  return place.dice.weighted<Data>([
    [9, () => debug(place)],
    [2.5, () => setter(place)],
    [0.7, () => failure(place)],
    [1.3, () => meta(place)],
    [0.06, () => template(place)],
    [2.5 * nests, () => block(place)],
    [3.5 * nests, () => taskFile(place)],
    [place.roles.length > 0 ? 2.5 * nests : 0, () => useRole(place)],
  ])
}

/** Generates handlers with the given names. Each handler may notify later ones. */
export function handlerList(place: Place, names: readonly string[]): Data[] {
  const { dice, files, role } = place
  return names.map((name, index) => {
    const inner = { ...place, handlers: names.slice(index + 1) }
    const shows = (): Data => ({
      debug: { msg: [probe(dice), probe(dice)] },
      ...dice.maybe(0.4, () => ({ changed_when: true, ...notify(inner, 0.8) })),
      ...dice.maybe(0.15, () => ({ when: condition(dice) })),
      ...dice.maybe(0.08, () => ({ run_once: true })),
    })
    const includes = (): Data => {
      const file = `${place.name('handlers')}.yml`
      files[`${role && `${role}tasks/`}${file}`] = dice.some(1, 2, () => debug({ ...place, handlers: [] }))
      const { tags: _, ...keywords } = included(place, name)
      return { include_tasks: file, ...keywords }
    }
    const action = dice.weighted([
      [7, shows],
      [2, includes],
      [0.6, () => failure(place)],
    ])
    return { ...action, name, ...dice.maybe(0.3, () => ({ listen: 'topic' })) }
  })
}
