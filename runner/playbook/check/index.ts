import { didYouMean, type Report } from '../../errors.js'
import type { Compiled } from '../../expression/compiled.js'
import { ForbiddenEffects } from '../../expression/effects.js'
import type { Files } from '../../syntax/files.js'
import { extraLayer } from '../../vars/extra.js'
import type { Layer } from '../../vars/layers.js'
import { environmentName, magicNames } from '../../vars/magic.js'
import {
  allNodes,
  includesIn,
  type Keywords,
  layersOfTasks,
  type Plan,
  type PlanNode,
  type Play,
  type Task,
} from '../plays.js'
import { overridableKeywords } from '../read/inherit.js'
import { staticScopes } from '../read/static-scope.js'
import { checkCycles, cycleSuspects } from './cycles.js'
import { checkDelegate } from './delegate.js'
import { checkAbsentGroups, hostsOf, type KnownHosts } from './hosts.js'
import { checkInventory, inventoryLayers, inventoryValues } from './inventory.js'
import { checkLoops } from './loops.js'
import { checkMisspelt } from './misspelt.js'
import { addNames, checkLayers, checkNames, extendNames, type KnownNames, namesOfPlay } from './names.js'
import { checkNotify, notifyTargetsOf } from './notify.js'
import { checkSpecs } from './role-specs.js'
import { ownNamesOf } from './strict.js'
import { templateOf } from './template.js'
import { checkPlayValues, checkStrategy, checkTaskValues } from './values.js'
import { checkVarsFiles } from './vars-files.js'

/** The inputs of the checks, other than the plan. */
export interface CheckOptions {
  readonly extraVars: ReadonlyMap<string, unknown>
  readonly extraVarsOfFiles?: ReadonlySet<string> | undefined
  /** The options that the playbooks declare. */
  readonly playbookOptions: ReadonlySet<string>
  readonly files: Files
  /** Whether an inventory was given. Without one, only the playbooks and roles are checked. */
  readonly hasInventory: boolean
  readonly report: Report
}

/**
 * Runs the checks that need the whole plan, such as those for undefined variables, unknown handlers and invalid values.
 * @returns the variables that expressions read
 */
export function checkPlan(plan: Plan, options: CheckOptions): ReadonlySet<string> {
  const inventory = inventoryLayers(plan.inventory.beside('all'))
  const values = inventoryValues(inventory)
  const names = [...magicNames, environmentName, ...options.extraVars.keys(), ...values.keys()]
  const tasks = new Map(plan.plays.map((play) => [play, allTasks(play)]))
  const planTasks = [...tasks.values()].flat()
  const produced = namesSetBy(planTasks)
  const allNames = new Set([...names, ...produced])
  const hasDynamicHosts = planTasks.some((task) => inventoryModules.has(task.action.module.name))
  const suspects = cycleSuspects([
    ...inventory,
    ...plan.inventory.layersFor('localhost'),
    ...plan.plays.flatMap((play) => play.layers),
    ...layersOfTasks(planTasks),
    extraLayer(options.extraVars),
  ])
  const used = new Set<string>()
  const hosts: KnownHosts[] = []
  for (const play of plan.plays) {
    const known = new Set(allNames)
    for (const layer of play.layers) addNames(layer, known)
    for (const prompt of play.prompts) known.add(prompt.name)
    for (const layer of play.varsFilesOfHosts.flatMap((file) => file.possible)) addNames(layer, known)
    for (const layer of includesIn(play.nodes).flatMap(({ exposes }) => exposes)) addNames(layer, known)
    const all = tasks.get(play)!
    const inPlay = namesOfPlay(known, plan.library.functions)
    const anywhere = withLayers(inPlay, all)
    checkPlay(play, all, { inPlay, anywhere }, options)
    checkLoops([...play.nodes, ...play.handlers], options.report)
    if (options.hasInventory) checkInventory(values, anywhere, plan.library.functions.plugins, options.report)
    for (const name of inPlay.used) used.add(name)
    if (!options.hasInventory) continue
    hosts.push(
      checkHosts(
        play,
        all,
        plan,
        { produced, suspects },
        hasDynamicHosts ? onlyRoleValues(options) : options,
      ),
    )
  }
  const { report } = options
  if (!hasDynamicHosts) checkAbsentGroups(hosts, report)
  checkMisspelt(
    { ...options, inventory, tasks: planTasks, used, ownNames: ownNamesOf(plan.inventory) },
    report,
  )
  return used
}

/** Extends `known` with the variables of all tasks, because a variable's references are resolved where it is used. */
function withLayers(known: KnownNames, tasks: readonly Task[]): KnownNames {
  const names = new Set<string>()
  for (const layer of layersOfTasks(tasks)) addNames(layer, names)
  return {
    used: known.used,
    has: (name) => known.has(name) || names.has(name),
    guess: (name) => known.guess(name) ?? didYouMean(name, names),
  }
}

/** Modules that add hosts and groups at run time, after which a pattern may match differently. */
export const inventoryModules: ReadonlySet<string> = new Set(['add_host', 'group_by'])

/** Reports only invalid role variables and cycles. Used when the run may add hosts, groups and variables. */
const onlyRoleValues = (options: CheckOptions): CheckOptions => ({
  ...options,
  report: (problem) => {
    if (problem.code === 'bad-argument' || problem.code === 'cycle') options.report(problem)
  },
})

/** Runs the checks that depend on a play's hosts: that the pattern resolves, and that their variables are valid. */
function checkHosts(
  play: Play,
  tasks: readonly Task[],
  { inventory: loaded, library: { functions } }: Plan,
  { produced, suspects }: Readonly<Record<'produced' | 'suspects', ReadonlySet<string>>>,
  { extraVars, report }: CheckOptions,
): KnownHosts {
  const inventory = loaded.beside(play.varsDirs)
  for (const task of tasks) checkDelegate(task, inventory, report)
  const layers = [...play.layers, extraLayer(extraVars)]
  const scopeOf = staticScopes(inventory, layers, { functions, effects: new ForbiddenEffects('volatile') })
  const known = hostsOf(play, inventory, scopeOf('localhost'), report)
  const hosts = known.names ?? []
  const runtimeNames = new Set([...produced, ...play.prompts.map((prompt) => prompt.name)])
  for (const layer of play.varsFilesOfHosts.flatMap((file) => file.possible)) addNames(layer, runtimeNames)
  for (const name of extraVars.keys()) runtimeNames.delete(name)
  // A file name may depend on the answer to a prompt.
  if (play.prompts.length === 0) checkVarsFiles(play.varsFilesOfHosts, hosts, scopeOf, report)
  checkSpecs(play.nodes, { inventory, hosts, layers, runtimeNames, report })
  checkCycles(suspects, tasks, hosts, layers, inventory, report)
  return known
}

/** Checks one play. `inPlay` has the play-level variable names, and `anywhere` adds those of all its tasks. */
function checkPlay(
  play: Play,
  tasks: readonly Task[],
  { inPlay, anywhere }: { readonly inPlay: KnownNames; readonly anywhere: KnownNames },
  options: CheckOptions,
): void {
  const { report, files } = options
  checkNames(
    [
      play.name,
      play.hosts,
      ...play.serial,
      play.maxFailPercentage,
      play.forceHandlers,
      ...play.varsFilesOfHosts.flatMap((file) => file.names),
      ...play.gathering.parts,
    ],
    inPlay,
    report,
  )
  checkPlayValues(play, report)
  checkStrategy(play, tasks, report)
  checkLayers([...play.layers, ...play.varsFilesOfHosts.flatMap((file) => file.possible)], anywhere, report)
  const notifyTargets = notifyTargetsOf(
    [play, ...includesIn(play.nodes)].flatMap(({ handlers }) => handlers ?? []),
  )
  const checked = new Set(play.layers.map(({ vars }) => vars))
  const seen = new Set<Keywords>()
  // Adjacent tasks usually share their layers and keywords, so check those only when they change.
  let layers: readonly Layer[] | undefined
  let keywords: Keywords | undefined
  let names = inPlay
  for (const task of tasks) {
    const layersChanged = task.layers !== layers
    if (layersChanged) {
      layers = task.layers
      names = extendNames(inPlay, layers)
      const fresh = layers.filter(({ vars }) => !checked.has(vars) && checked.add(vars))
      checkLayers(fresh, anywhere, report)
    }
    if (layersChanged || task.keywords !== keywords) checkKeywords(task.keywords, names, report)
    keywords = task.keywords
    checkTask(task, names, report)
    checkTaskValues(task, seen, report)
    checkNames([templateOf(task, play.playbookDir, files, report)], names, report)
    checkNotify(task, notifyTargets, report)
  }
}

/** Adds the variables that a task defines through `register`, `set_fact` or a loop. Task order is ignored. */
function addProduced(task: Task, names: Set<string>): void {
  if (task.register) names.add(task.register)
  names.add(task.loopControl.loopVar)
  if (task.loopControl.indexVar) names.add(task.loopControl.indexVar)
  if (task.loopControl.extended) names.add('ansible_loop')
  for (const name of task.produces ?? []) names.add(name)
  if (task.action.module.name !== 'set_fact') return
  for (const name of task.action.argumentNames) names.add(name)
}

/** Returns the variables that these tasks set. */
export function namesSetBy(tasks: readonly Task[]): ReadonlySet<string> {
  const names = new Set<string>()
  for (const task of tasks) addProduced(task, names)
  return names
}

/** Returns the variables that these tasks and the values in `layers` reference. */
export function namesUsedBy(
  tasks: readonly Task[],
  layers: readonly Layer[],
  playbookDir: string,
  files: Files,
): ReadonlySet<string> {
  const used = new Set<string>()
  const known: KnownNames = { used, has: () => true, guess: () => undefined }
  const ignore: Report = () => undefined
  checkLayers(layers, known, ignore)
  for (const task of tasks) {
    checkKeywords(task.keywords, known, ignore)
    checkTask(task, known, ignore)
    checkNames([templateOf(task, playbookDir, files, ignore)], known, ignore)
  }
  return used
}

function checkTask(task: Task, names: KnownNames, report: Report): void {
  checkNames(valuesOf(task), names, report)
}

/** Returns a task's compiled values, except for the inheritable keywords. */
export function valuesOf(task: Task): (Compiled | undefined)[] {
  const { action, loopControl } = task
  const singleValues = [
    ...[task.name, task.loop, task.retries, task.delay, task.async, task.poll],
    ...[loopControl.label, loopControl.pause, loopControl.extended, loopControl.extendedAllItems],
  ]
  const conditions = action.kind === 'control' ? Object.values(action.conditions) : []
  const lists = [loopControl.breakWhen, task.notify, task.changedWhen, task.failedWhen, task.until]
  return singleValues.concat(action.parts, ...conditions, ...lists)
}

function checkKeywords(keywords: Keywords, names: KnownNames, report: Report): void {
  checkNames(keywords.environment, names, report)
  checkNames(keywords.when, names, report)
  for (const name of overridableKeywords) if (keywords[name]) checkNames([keywords[name]], names, report)
}

/** Returns every task of a play, including handlers. */
export function allTasks(play: Play): Task[] {
  return [...play.nodes, ...play.handlers].flatMap(tasksOf)
}

export const tasksOf = (node: PlanNode): Task[] =>
  allNodes([node]).flatMap((each) => {
    if (each.kind === 'include') return each.load?.summary ? [each.task, each.load.summary.task] : [each.task]
    return each.kind === 'task' ? [each] : []
  })
