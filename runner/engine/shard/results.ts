import type { Diagnostic } from '../../errors.js'
import type { Compiled } from '../../expression/compiled.js'
import { factNameOf } from '../../expression/jinja/facts.js'
import { givesFacts } from '../../modules/facts/groups.js'
import { allTasks, namesSetBy, valuesOf } from '../../playbook/check/index.js'
import { inventoryLayers } from '../../playbook/check/inventory.js'
import { templateOf } from '../../playbook/check/template.js'
import { dialectOf } from '../../playbook/dialect.js'
import type { Plan, Play, Task } from '../../playbook/plays.js'
import type { Files } from '../../syntax/files.js'
import type { Layer } from '../../vars/layers.js'
import { stackOf } from '../../vars/stack.js'
import { shardProblem } from './keywords.js'

/** Returns the variables that these tasks set on a host. A shard has their values only for its own hosts. */
export function variablesSetByTasks(tasks: readonly Task[]): string[] {
  return [
    ...namesSetBy(tasks),
    ...(tasks.some(({ action }) => givesFacts(action.module.name)) ? ['facts'] : []),
  ]
}

export function variablesSetByPlays(plays: readonly Play[]): Set<string> {
  const gathers = plays.some(({ gatherFacts }) => gatherFacts !== false)
  return new Set([...variablesSetByTasks(plays.flatMap(allTasks)), ...(gathers ? ['facts'] : [])])
}

export const foreignResultProblem = (
  name: string,
  host = 'another host',
  span?: Diagnostic['span'],
): Diagnostic =>
  shardProblem(
    `reading '${name}' of ${host}`,
    'a shard has the facts and results of its own hosts only',
    span,
  )

/** The magic variables that exclude failed hosts. */
const liveHostLists = ['ansible_play_hosts', 'ansible_play_batch', 'play_hosts']

export const liveHostsProblem = (name: string, span?: Diagnostic['span']): Diagnostic => ({
  ...shardProblem(`reading '${name}'`, 'a shard does not see the failures of other shards', span),
  hint: 'ansible_play_hosts_all has the hosts of all shards',
})

/** Matches `hostvars[HOST].NAME`, `hostvars[HOST]['NAME']`, `hostvars.HOST.NAME` and `map('extract', hostvars, 'NAME')`. */
const hostvarsMemberPattern =
  /\bhostvars(?:\.\w+|\[(?!\s*inventory_hostname\s*\])(?:[^[\]]|\[[^\]]*\])+\]|(?<=extract['"],\s*hostvars),\s*\[?(?=\s*['"]))(?:\??\.|\[?\s*['"])(\w+)/g

/** Returns the variables that a value may read. Jinja's `names` lists only unconditional reads, so this scans the source. */
function namesIn({ names, span, constant }: Compiled): ReadonlySet<string> {
  if (constant || !span) return names
  const text = span.file.text.slice(span.start, span.end)
  const code = text.match(/\{[{%][\s\S]*?[%}]\}/g)?.join() ?? (dialectOf(span).hasJinjaSyntax ? text : '')
  return new Set([...names, ...(code.match(/(?<![\w.'"])[a-z_]\w*/gi) ?? [])])
}

/** Reports the reads of other hosts' state that are visible in a value's source. The run-time guard catches the rest. */
function readsOfValue(value: Compiled, results: ReadonlySet<string>): Diagnostic[] {
  const { span, place } = value
  const names = namesIn(value)
  const live = liveHostLists.filter((name) => names.has(name))
  const problems = live.map((name) => liveHostsProblem(name, place?.(name) ?? span))
  if (!names.has('hostvars') || !span) return problems
  for (const { 0: text, 1: name = '', index } of span.file.text
    .slice(span.start, span.end)
    .matchAll(hostvarsMemberPattern)) {
    const isFact = name === 'ansible_facts' || factNameOf(name) !== undefined
    const start = span.start + index
    if (results.has(name) || (isFact && results.has('facts')))
      problems.push(foreignResultProblem(name, undefined, { ...span, start, end: start + text.length }))
  }
  return problems
}

/** Reports reads of other hosts' results in a play's tasks, in their templates and in the variables that they use. */
export function readProblems(
  play: Play,
  { inventory }: Plan,
  given: { readonly results: ReadonlySet<string>; readonly extraVars: ReadonlyMap<string, unknown> },
  files: Files,
): Diagnostic[] {
  const inventoryTemplates = templatesIn(inventoryLayers(inventory.beside('all')))
  const seen = new Set<Compiled>()
  const visit = (value: Compiled | undefined, layers: readonly Layer[]): Diagnostic[] => {
    if (!value || seen.has(value)) return []
    seen.add(value)
    const used = [...namesIn(value)]
      .filter((name) => !given.extraVars.has(name))
      .flatMap((name) => [
        stackOf(layers).winnerOf(name)?.variable.value,
        ...(inventoryTemplates.get(name) ?? []),
      ])
    return [...readsOfValue(value, given.results), ...used.flatMap((each) => visit(each, layers))]
  }
  return allTasks(play).flatMap((task) => {
    const layers = [...play.layers, ...task.layers]
    const template = templateOf(task, play.playbookDir, files, () => undefined)
    const { when, environment } = task.keywords
    return [...valuesOf(task), ...when, ...environment, template].flatMap((value) => visit(value, layers))
  })
}

/** Collects the non-constant values of the layers, by variable name. */
function templatesIn(layers: Iterable<Layer>): Map<string, Compiled[]> {
  const found = new Map<string, Compiled[]>()
  for (const [name, { value }] of [...layers].flatMap(({ vars }) => [...vars]))
    if (!value.constant) found.getOrInsert(name, []).push(value)
  return found
}
