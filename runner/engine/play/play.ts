import type { Report } from '../../errors.js'
import { constant, EvaluationError, type Scope } from '../../expression/compiled.js'
import { resolvePattern } from '../../inventory/index.js'
import { factGroups, groupsOf } from '../../modules/facts/groups.js'
import { hasOptionalGroups } from '../../playbook/check/hosts.js'
import { dialectOf } from '../../playbook/dialect.js'
import { keywordValue } from '../../playbook/keyword-values.js'
import type { HostOrder, Play, Task } from '../../playbook/plays.js'
import { engineVariables, playbookVariables } from '../../run-names.js'
import type { Batch, Run } from '../context.js'
import type { ControllerFactory } from '../controller.js'
import { createHostRun, type HostRun, isRemoved, setState, updateHost } from '../host/host.js'
import { skippedHosts } from '../run-inventory.js'
import { hostsIn } from '../shard/split.js'
import { failedItem } from '../task/item.js'
import { titleOf } from '../task/keywords.js'
import { taskScope } from '../variables/scope.js'
import { listedBatches, readSerial, splitIntoBatches } from './batches.js'
import { createResumableStepper } from './resume.js'
import { type RunBatch, runBatches } from './rolling.js'
import { runStrategy, type StrategyResult } from './strategy.js'

/** Returns the hosts of a play, sorted by its `order`. They may include the controller even if no inventory lists it. */
export function playHosts(run: Run, play: Play, onAbsent: Report = () => undefined): readonly string[] {
  const skipped = skippedHosts(run.inventory)
  const names = resolvePattern(run.inventory.current, patternOf(run, play), {
    limit: run.options.limit,
    onUnknown: hasOptionalGroups(play) ? onAbsent : undefined,
  }).filter((name) => !skipped.has(name))
  for (const name of names) run.hosts.getOrInsertComputed(name, createHostRun)
  return sortHosts(names, play.order)
}

/** Evaluates a play's `hosts` into a pattern string. */
export function patternOf(run: Run, play: Play): string {
  const hosts = play.hosts.evaluate(playScope(run, play))
  return Array.isArray(hosts) ? hosts.join(',') : String(hosts)
}

function sortHosts(hosts: readonly string[], order: HostOrder): readonly string[] {
  switch (order) {
    case 'inventory':
      return hosts
    case 'reverse_inventory':
      return hosts.toReversed()
    case 'sorted':
      return hosts.toSorted()
    case 'reverse_sorted':
      return hosts.toSorted().reverse()
    case 'shuffle':
      return hosts
        .map((name) => ({ name, at: Math.random() }))
        .sort((a, b) => a.at - b.at)
        .map(({ name }) => name)
  }
}

/** Returns the host-independent scope of a play: its variables, the extra variables and the groups. */
export function playScope(run: Run, play: Play): Scope {
  return taskScope(run, batchOf(play), createHostRun('localhost'))
}

/** Returns an empty batch for a play. */
export function batchOf(play: Play): Batch {
  return {
    play,
    playName: '',
    playVars: new Map(),
    allHosts: [],
    hosts: [],
    forceHandlers: false,
    end: { play: false },
    includedHandlers: [],
    maxFailPercentage: undefined,
  }
}

/** The batch settings that do not depend on any host. */
export type PlayLimits = Pick<Batch, 'forceHandlers' | 'maxFailPercentage'>

/** Returns the named hosts that are still active and belong to this shard. */
export function activeHosts({ options, hosts }: Run, names: readonly string[]): HostRun[] {
  return hostsIn(options.shard, names)
    .map((name) => hosts.get(name)!)
    .filter(({ state }) => state === 'active')
}

/** Runs all batches of a play. As in Ansible, it stops after a batch in which every host failed. */
export async function runPlay(
  run: Run,
  play: Play,
  names: readonly string[],
  given: PlayLimits & Pick<Batch, 'playVars'> & { readonly index: number },
  controllers: ControllerFactory,
): Promise<StrategyResult> {
  const started = performance.now()
  const playName = titleOf(play.name, [playScope(run, play)]) ?? patternOf(run, play)
  const active = activeHosts(run, names)
  const isReordered = play.order !== 'inventory' && dialectOf(play.span).listsHostsInInventoryOrder
  const allHosts = isReordered ? playHosts(run, { ...play, order: 'inventory' }) : names
  const scope = taskScope(run, { ...batchOf(play), allHosts, hosts: active }, createHostRun('localhost'))
  const index = run.options.shard && { index: given.index }
  const { approved, announces } = engineVariables
  const phase = [approved, announces].some((name) => run.options.extraVars.has(name)) && phaseOf(scope)
  run.emit({
    type: 'play_started',
    play: playName,
    hosts: active.map((host) => host.name),
    ...index,
    ...(typeof phase === 'string' && { phase }),
  })
  const hostBatches = batchesOf(run, play, active, names, scope)
  const batches = (hostBatches ?? []).map(
    (hosts): Batch => ({ ...batchOf(play), ...given, playName, allHosts, hosts }),
  )
  const runOne: RunBatch = (view, batch) => runBatch(view, batch, controllers)
  const aborted = hostBatches === undefined || (await runBatches(run, batches, runOne))
  for (const host of names.map((name) => run.hosts.get(name)!)) {
    if (host.state === 'finished') setState(host, 'active')
    host.stopping = false
    host.mayReconnect = false
    if (host.exposed.size > 0) updateHost(host, { exposed: new Set() })
    host.roles.begun.clear()
    host.roles.done.clear()
  }
  run.emit({ type: 'play_finished', play: playName, durationMs: performance.now() - started })
  return { aborted }
}

/** The phase only names a step in the output, so an error in it must not stop the play. */
function phaseOf(scope: Scope): unknown {
  try {
    return scope.lookup(playbookVariables.phase)?.value
  } catch (error) {
    if (error instanceof EvaluationError) return undefined
    throw error
  }
}

/** Splits the hosts into batches. If `serial` cannot be evaluated, fails all hosts and returns undefined. */
function batchesOf(
  run: Run,
  play: Play,
  active: readonly HostRun[],
  names: readonly string[],
  scope: Scope,
): HostRun[][] | undefined {
  const hostsOf = (batches: readonly string[][]): HostRun[][] =>
    batches.map((each) => activeHosts(run, each)).filter((each) => each.length > 0)
  try {
    const serial = readSerial(play.serial, names.length, scope)
    if ('lists' in serial) {
      const activeNames = active.map(({ name }) => name)
      return hostsOf(listedBatches(activeNames, serial.lists, play.serial[0]!))
    }
    if (!dialectOf(play.span).batchesFailedHosts || run.shard) return splitIntoBatches(active, serial.sizes)
    return hostsOf(splitIntoBatches(names, serial.sizes))
  } catch (error) {
    failHosts(run, active, error)
    return undefined
  }
}

/** Reports an error that prevents a play from starting, and marks the hosts as failed. */
export function failHosts(run: Run, hosts: readonly HostRun[], error: unknown): void {
  run.emit({ type: 'message', level: 'error', text: failedItem(undefined, error).message ?? '' })
  for (const host of hosts) {
    setState(host, 'failed')
    host.stats.failed++
  }
}

/** @throws EvaluationError */
export function limitsOf(run: Run, play: Play): PlayLimits {
  const scope = playScope(run, play)
  const { forceHandlers, maxFailPercentage } = play
  return {
    // The play's setting overrides the command line.
    forceHandlers: keywordValue('force_handlers', forceHandlers, scope) ?? run.options.forceHandlers,
    maxFailPercentage: keywordValue('max_fail_percentage', maxFailPercentage, scope),
  }
}

async function runBatch(run: Run, given: Batch, controllers: ControllerFactory): Promise<boolean> {
  const batch = { ...given, includedHandlers: [] }
  if (run.inventory.hasChanged && dialectOf(batch.play.span).hasLiveHostLists && batch.play.serial.length > 0)
    batch.allHosts = playHosts(run, { ...batch.play, order: 'inventory' })
  const stepper = createResumableStepper(run, batch, controllers)
  const gatherTask = gatherFactsTask(run, batch)
  const play = gatherTask ? { ...batch.play, nodes: [gatherTask, ...batch.play.nodes] } : batch.play
  const result = await runStrategy(run, { ...batch, play }, stepper)
  for (const host of batch.hosts) {
    host.notified.clear()
    host.notifications.clear()
  }
  const noneLeft = batch.hosts.every(isRemoved)
  // Other shards may still have active hosts.
  return result.aborted || (noneLeft && !run.shard)
}

/** Returns the implicit fact-gathering task, or undefined if gathering is off or, in `smart` mode, not needed. */
function gatherFactsTask(run: Run, batch: Batch): Task | undefined {
  const { play } = batch
  const wanted = play.gatherFacts
  if (wanted === false) return undefined
  if (wanted === 'smart' && batch.hosts.every((host) => hasAllFacts(run, batch, host))) return undefined
  return {
    kind: 'task',
    id: 0,
    order: 0,
    name: constant('Gather facts'),
    action: play.gathering,
    keywords: { ...play.keywords, when: play.keywords.when, run_once: undefined, delegate_to: undefined },
    loopControl: { loopVar: 'item' },
    notify: [],
    layers: [],
    span: play.span,
    listen: [],
  }
}

/** Whether a host has all the fact groups that the play needs. Returns false on errors, which the gathering task reports. */
function hasAllFacts(run: Run, batch: Batch, host: HostRun): boolean {
  // Ansible gathers facts in every play, which matters once a task has changed the host.
  if (!host.facts || (dialectOf(batch.play.span).regathersAfterChanges && host.stats.changed > 0))
    return false
  try {
    const { module, args } = batch.play.gathering
    const wanted = module.args.safeParse(args.evaluate(taskScope(run, batch, host)))
    if (!wanted.success) return false
    const { gather_subset: subset } = wanted.data as { readonly gather_subset: readonly string[] }
    const groups = groupsOf(subset, [...factGroups, ...run.plan.library.factGroups])
    return groups.every((group) => host.factGroups.has(group))
  } catch (error) {
    if (error instanceof EvaluationError) return false
    throw error
  }
}

/** Creates the initial state of each named host, before the first play. */
export function createHosts(names: Iterable<string>): Map<string, HostRun> {
  return new Map([...names].map((name) => [name, createHostRun(name)]))
}
