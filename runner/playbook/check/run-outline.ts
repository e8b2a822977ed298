import { basename } from 'node:path'
import type { RunOutline } from '../../library/check.js'
import type { Span } from '../../source.js'
import type { Layer } from '../../vars/layers.js'
import { allNodes, layersOfTasks, type Plan, type PlanNode } from '../plays.js'
import type { Reader } from '../read/context.js'
import { isShipped } from '../read/language.js'
import { allTasks, inventoryModules, namesSetBy, namesUsedBy } from './index.js'
import { inventoryLayers } from './inventory.js'
import { specOf } from './misspelt.js'
import { unconditionalTasks } from './role-specs.js'
import { ownNamesOf } from './strict.js'

/** Describes a plan for the checks of roles. Most runs have no finding, so each answer is computed on first use. */
export function outlineOf(plan: Plan, reader: Reader, used: ReadonlySet<string>): RunOutline {
  const isOwn = (span: Span | undefined): boolean => span !== undefined && !isShipped(span.file.path, reader)
  const tasks = plan.plays.flatMap(allTasks)
  const ownTasks = tasks.filter(({ span }) => isOwn(span))
  const layers = (own: boolean): Layer[] =>
    [...new Set([...plan.plays.flatMap((play) => play.layers), ...layersOfTasks(tasks)])].filter(({ vars }) =>
      [...vars.values()].some(({ origin }) => isOwn(origin.span) === own),
    )
  const namesIn = (some: readonly Layer[]): string[] => some.flatMap(({ vars }) => [...vars.keys()])
  return {
    roles: new Set([...reader.usedRoles].map((path) => basename(path))),
    modules: new Set(allNodes(plan.plays.flatMap(({ nodes }) => nodes)).flatMap(modulesOf)),
    changesInventory: ownTasks.some(({ action }) => inventoryModules.has(action.module.name)),
    configures: plan.configures,
    asks: reader.headers.some(({ plan }) => plan !== undefined),
    options: new Set(reader.headers.flatMap(({ options }) => [...options.keys()])),
    ownNames: ownNamesOf(plan.inventory),
    hasOwnPlays: plan.plays.some(({ span }) => isOwn(span)),
    ownVariables: () =>
      new Map([
        ...ownTasks.flatMap((task) => [...namesSetBy([task])].map((name) => [name, task.span] as const)),
        ...layers(true).flatMap(({ vars }) =>
          [...vars].map(([name, { origin }]) => [name, origin.span] as const),
        ),
      ]),
    reads: (name) => used.has(name),
    userReads: lazySet(() => {
      const own = [...layers(true), ...inventoryLayers(plan.inventory), reader.extraVars]
      const templates = own.flatMap(({ vars }) => [...vars.values()].map(({ value }) => value.written))
      return [
        ...namesUsedBy(ownTasks, own, plan.plays[0]?.playbookDir ?? '.', reader.files),
        ...wordsInTags(JSON.stringify(templates)),
        ...ownTasks.flatMap(({ span }) => wordsInTags(span.file.text.slice(span.start, span.end))),
      ]
    }),
    userSets: lazySet(() => [
      ...namesSetBy(ownTasks),
      ...namesIn(layers(true).filter(({ name }) => name !== 'role-defaults')),
    ]),
    isInternal: lazySet(() => namesIn(layers(false).filter(({ name }) => name === 'role-vars'))),
    takes: lazySet(() => tasks.flatMap((task) => Object.keys(specOf(task) ?? {}))),
    validates: lazySet(() =>
      plan.plays
        .flatMap(({ nodes }) => nodes.flatMap(unconditionalTasks))
        .flatMap((task) => Object.keys(specOf(task) ?? {})),
    ),
  }
}

const modulesOf = (node: PlanNode): readonly string[] =>
  node.kind === 'task'
    ? [node.action.module.name]
    : (node.kind === 'include' && node.load?.summary?.modules) || []

/** Also finds the names that may be undefined, such as `vars.NAME` and `NAME | default(1)`. */
const wordsInTags = (text: string): string[] =>
  (text.match(/\{\{.*?\}\}|\{%.*?%\}|<%.*?%>/gs) ?? []).flatMap((tag) => tag.match(/\w+/g) ?? [])

function lazySet(names: () => Iterable<string>): (name: string) => boolean {
  let set: ReadonlySet<string> | undefined
  return (name) => {
    set ??= new Set(names())
    return set.has(name)
  }
}
