import * as fc from 'fast-check'
import { expect, it } from 'vitest'
import { play } from '../../../support/playbook.js'
import { runs } from '../../../support/properties.js'

/**
 * Variable values are cached across tasks and hosts until one of their inputs changes. This property test compares the
 * results with a small reference model that has no cache.
 */

const hosts = ['h1', 'h2', 'h3']
const names = ['a', 'b', 'c', 'd', 'e']

/** A number, a variable, or a variable of another host. */
type Term = number | { readonly name: string; readonly host?: string | undefined }
/** A sum of terms. It is both rendered as a template and evaluated by the model. */
type Sum = readonly Term[]
type Sums = ReadonlyMap<string, Sum>

type Task =
  /** Sets a variable to `sum` on the hosts where `when` is at least `least`. */
  | {
      readonly kind: 'set'
      readonly name: string
      readonly sum: Sum
      readonly when: Sum
      readonly least: number
    }
  /** Prints a sum using task variables or include variables, either once or in a loop of two items. */
  | { readonly kind: 'show' | 'include'; readonly sum: Sum; readonly vars: Sums; readonly items: number }

/** Generates a sum that uses only earlier names, so that definitions have no cycles. */
const sumBefore = (index: number, others: readonly string[]): fc.Arbitrary<Sum> => {
  const variable = fc.record({
    name: fc.constantFrom('own', ...names.slice(0, index)),
    host: fc.option(fc.constantFrom(...(others.length > 0 ? others : ['h1'])), { nil: undefined }),
  })
  const reference = variable.map(({ name, host }) => ({ name, host: others.length > 0 ? host : undefined }))
  return fc.array(fc.oneof(fc.nat(9), reference), { minLength: 1, maxLength: 3 })
}
const definitions = fc
  .tuple(...names.map((_, index) => fc.option(sumBefore(index, hosts), { nil: undefined })))
  .map((sums) => new Map(names.flatMap((name, index) => (sums[index] ? [[name, sums[index]] as const] : []))))
const task: fc.Arbitrary<Task> = fc.oneof(
  fc.record({
    kind: fc.constant('set' as const),
    name: fc.constantFrom(...names),
    // Hosts set facts concurrently, so these sums must not read other hosts.
    sum: sumBefore(names.length, []),
    when: sumBefore(names.length, []),
    least: fc.nat(30),
  }),
  fc.record({
    kind: fc.constantFrom('show' as const, 'include' as const),
    sum: sumBefore(names.length, hosts),
    vars: definitions,
    items: fc.constantFrom(0, 2),
  }),
)

const template = (sum: Sum): string =>
  sum
    .map((term) =>
      typeof term === 'number' ? `${term}` : term.host ? `hostvars.${term.host}.${term.name}` : term.name,
    )
    .join(' + ')

const yamlOf = (sums: Sums): string =>
  `{ ${[...sums].map(([name, sum]) => `${name}: "<%= ${template(sum)} %>"`).join(', ')} }`

function taskText(each: Task): string {
  if (each.kind === 'set') {
    const fact = `set_fact: { ${each.name}: "<%= ${template(each.sum)} %>" }`
    return `    - { ${fact}, when: "${template(each.when)} >= ${each.least}" }\n`
  }
  const loop = each.items > 0 ? `, loop: [1, 2]` : ''
  // Included tasks see the include's variables and its loop item.
  const what =
    each.kind === 'show'
      ? `debug: { msg: "<%= ${template(each.sum)} + (vars.item ?? 0) %>" }`
      : `include_tasks: { file: show.yaml }`
  const sum = each.kind === 'include' ? `, total: "<%= ${template(each.sum)} %>"` : ''
  return `    - { ${what}, vars: ${yamlOf(each.vars).replace(/ \}$/, `${each.vars.size > 0 ? sum : sum.slice(1)} }`)}${loop} }\n`
}

/** The reference model: returns the values that the debug tasks must print on a host. */
function expected(playVars: Sums, tasks: readonly Task[], host: string): number[] {
  const facts = new Map(hosts.map((name) => [name, new Map<string, number>()]))
  /** Include variables override facts, and facts override task variables. */
  interface LocalVars {
    readonly ofTask?: Sums
    readonly ofInclude?: Sums
  }
  const valueIn = (hostName: string, name: string, locals: LocalVars): number => {
    if (name === 'own') return hosts.indexOf(hostName) + 1
    const fromInclude = locals.ofInclude?.get(name)
    if (fromInclude) return total(hostName, fromInclude, locals)
    const sum = locals.ofTask?.get(name) ?? playVars.get(name)!
    return facts.get(hostName)!.get(name) ?? total(hostName, sum, locals)
  }
  const total = (hostName: string, sum: Sum, locals: LocalVars): number =>
    sum
      .map((term) => {
        if (typeof term === 'number') return term
        // `hostvars` does not expose task or include variables, even for the current host.
        return term.host ? valueIn(term.host, term.name, {}) : valueIn(hostName, term.name, locals)
      })
      .reduce((a, b) => a + b, 0)
  return tasks.flatMap((each) => {
    if (each.kind !== 'set') {
      const value = total(host, each.sum, { [each.kind === 'show' ? 'ofTask' : 'ofInclude']: each.vars })
      return each.items > 0 ? [value + 1, value + 2] : [value]
    }
    const chosen = hosts.filter((hostName) => total(hostName, each.when, {}) >= each.least)
    const values = chosen.map((hostName) => [hostName, total(hostName, each.sum, {})] as const)
    for (const [on, value] of values) facts.get(on)!.set(each.name, value)
    return []
  })
}

it('cached variable values match an uncached model for any sequence of tasks', async () => {
  const everyName: Sums = new Map(names.map((name, index) => [name, [index]]))
  const plays = fc.record({ ofPlay: definitions, tasks: fc.array(task, { minLength: 10, maxLength: 30 }) })
  await fc.assert(
    fc.property(plays, async ({ ofPlay, tasks }) => {
      const all: Sums = new Map([...everyName, ...ofPlay])
      const text = `- hosts: web\n  gather_facts: false\n  vars: ${yamlOf(all)}\n  tasks:\n${tasks.map(taskText).join('')}`
      const files = { 'show.yaml': '- debug: { msg: "<%= total + (vars.item ?? 0) %>" }\n' }
      const ran = await play(text, { hosts: hosts.length, files })
      expect(ran.stderr).toBe('')
      const shown = (host: string) =>
        ran.messages.flatMap((line) => (line.startsWith(`${host}: `) ? [Number(line.slice(4))] : []))
      for (const host of hosts) expect(shown(host)).toEqual(expected(all, tasks, host))
    }),
    { numRuns: runs(40) },
  )
})
