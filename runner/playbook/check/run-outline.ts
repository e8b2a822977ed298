import { basename, resolve } from 'node:path'
import type { RunOutline } from '../../library/check.js'
import type { SourceFile, Span } from '../../source.js'
import type { Files } from '../../syntax/files.js'
import type { Layer } from '../../vars/layers.js'
import { allNodes, layersOfTasks, type Plan, type PlanNode, type Task } from '../plays.js'
import type { Reader } from '../read/context.js'
import { isShipped } from '../read/language.js'
import { allTasks, inventoryModules, namesSetBy, namesUsedBy } from './index.js'
import { inventoryLayers } from './inventory.js'
import { specOf } from './misspelt.js'
import { isReadIn, projectSources, sourcesIn, textsIn, wordsInTags } from './readers.js'
import { unconditionalTasks } from './role-specs.js'
import { ownNamesOf } from './strict.js'
import { templateFileOf } from './template.js'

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
  const playbookDir = plan.plays[0]?.playbookDir ?? '.'
  const ownLayers = () => [...layers(true), ...inventoryLayers(plan.inventory), reader.extraVars]
  const ownValues = () => ownLayers().flatMap(({ vars }) => [...vars.values()].map(({ value }) => value))
  const { files, shipped } = reader
  const isOwnPath = (path: string): boolean => !isShipped(`${path}/`, reader)
  const readProject = (): SourceFile[] => {
    const roots = new Set(
      [reader.cwd, plan.inventory.dir, ...plan.plays.map((play) => play.playbookDir)].map((dir) =>
        resolve(dir),
      ),
    )
    const values = textsIn(ownValues().map(({ written, constant }) => written ?? constant?.value)).join('\n')
    return [
      ...projectSources([...roots].filter(isOwnPath), values, files),
      ...sourcesIn([...reader.rolePaths, ...reader.usedRoles].filter(isOwnPath), files),
    ].filter(({ path }) => isOwnPath(path))
  }
  let projectFiles: readonly SourceFile[] | undefined
  let shippedFiles: readonly SourceFile[] | undefined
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
    userReads: lazySet(() => [
      ...namesUsedBy(ownTasks, ownLayers(), playbookDir, files),
      ...wordsInTags(JSON.stringify(ownValues().map(({ written }) => written))),
      ...ownTasks.flatMap((task) => wordsOf(task, playbookDir, files)),
    ]),
    projectReads(name) {
      projectFiles ??= readProject()
      return isReadIn(projectFiles, name, true)
    },
    shippedReads(name) {
      shippedFiles ??= sourcesIn(shipped, files)
      return isReadIn(shippedFiles, name, false)
    },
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

/** Returns the words in a task's conditions and in its template. Compiled Jinja does not list all the names that it reads. */
function wordsOf(task: Task, playbookDir: string, files: Files): string[] {
  const { action, keywords, changedWhen, failedWhen, until } = task
  const own = action.kind === 'control' ? Object.values(action.conditions) : []
  const conditions = [keywords.when, changedWhen, failedWhen, until, ...own].flat()
  return [
    ...conditions.flatMap((each) => textAt(each?.span).match(/\w+/g) ?? []),
    ...wordsInTags(textAt(task.span)),
    ...wordsInTags(templateFileOf(task, playbookDir, files)?.text ?? ''),
  ]
}

const textAt = (span: Span | undefined): string => span?.file.text.slice(span.start, span.end) ?? ''

function lazySet(names: () => Iterable<string>): (name: string) => boolean {
  let set: ReadonlySet<string> | undefined
  return (name) => {
    set ??= new Set(names())
    return set.has(name)
  }
}
