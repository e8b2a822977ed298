import { InputError } from '../errors.js'
import { type ExitCode, exitCodeOf, exitCodes } from '../exit-codes.js'
import { type Compiled, EvaluationError } from '../expression/compiled.js'
import { hostVarsName } from '../expression/javascript/names.js'
import { resolvePattern } from '../inventory/index.js'
import { addHostModule } from '../modules/control/add-host.js'
import { groupByModule } from '../modules/control/group-by.js'
import { dialectOf } from '../playbook/dialect.js'
import { allNodes, type PlanNode, type Play } from '../playbook/plays.js'
import { withCurrentVars } from '../playbook/read/vars-files.js'
import type { Files } from '../syntax/files.js'
import type { Run } from './context.js'
import { type ControllerFactory, createControllers } from './controller.js'
import type { Digests } from './digests.js'
import { beginPass, endPass, type Pass, requestedPasses, sectionAt } from './passes.js'
import {
  activeHosts,
  batchOf,
  failHosts,
  limitsOf,
  type PlayLimits,
  patternOf,
  playHosts,
  runPlay,
} from './play/play.js'
import { type Answers, answersFor, askAll, withInputErrors } from './prompts.js'
import { skippedHosts } from './run-inventory.js'
import { hostsIn, shardName } from './shard/split.js'
import { connectionPasswords, hideVariables } from './task/redact.js'
import { taskScope } from './variables/scope.js'
import { secretValuesOf } from './variables/secrets.js'

/**
 * Runs every play. Errors that can be detected without a host are reported first, such as a pattern that matches nothing
 * or a prompt that cannot be answered.
 * @param answers those of the command's earlier runs, which are not asked for again; this run adds its own
 * @param digests likewise, so that a plan and its run hash a file once
 * @throws InputError for invalid input, before the first task
 */
export async function executeRun(
  fullRun: Run,
  files: Files,
  answers: Answers,
  digests: Digests,
): Promise<ExitCode> {
  const started = performance.now()
  const { hosts, limits } = await beforeRun(fullRun, answers)
  const { shard } = fullRun.options
  const guard = shard && (await import('./shard/guard.js')).createShardGuard(fullRun, hosts)
  const run = guard ? { ...fullRun, shard: guard } : fullRun
  run.emit({
    type: 'run_started',
    check: run.options.check,
    diff: run.options.diff,
    playbooks: run.plan.playbooks,
    ...(shard && { shard: shardName(shard) }),
  })
  const targetedHosts = new Set(hosts.flatMap((names) => names ?? []))
  const shared: Shared = { limits, answers, files, digests, targetedHosts, hasSkipped: false }
  const isComplete = await runPlays(run, hosts, shared)
  const stats = Object.fromEntries(
    hostsIn(
      shard,
      [...run.hosts.keys()].filter((name) => targetedHosts.has(name)),
    ).map((name) => [name, run.hosts.get(name)!.stats]),
  )
  const exitCode = run.stop.aborted
    ? exitCodes.interrupted
    : exitCodeOf(Object.values(stats), run.options, shared.hasSkipped || skippedHosts(run.inventory).size > 0)
  run.emit({
    type: 'run_finished',
    stats,
    exitCode,
    complete: isComplete && !run.stop.aborted,
    durationMs: performance.now() - started,
    check: run.options.check,
    custom: run.customStats.summary(),
    ...(run.summaries.size > 0 && {
      summaries: [...run.summaries.values()]
        .filter(({ secret }) => !secret)
        .map(({ outline: _, ...summary }) => summary),
    }),
  })
  return exitCode
}

/** Resolves the hosts and limits of each play, and shows the prompts that are not deferred. @throws InputError */
export async function beforeRun(run: Run, answers: Answers = new Map()) {
  const { plays } = run.plan
  const hosts = withInputErrors(() => plays.map((_, index) => knownHosts(run, index)))
  const limits = withInputErrors(() => plays.map((play) => limitsOf(run, play)))
  if (hosts.every((names) => names?.length === 0)) throw noHostsError(run)
  for (const play of plays) await askAll(run, play, answers)
  return { hosts, limits, answers }
}

/**
 * Resolves the hosts of a play before the run. Returns undefined if the pattern reads a value that an earlier play may set, or
 * has an unknown name that one may add, through `add_host`, `group_by`, `refresh_inventory` or a dynamic include.
 */
function knownHosts(run: Run, index: number): readonly string[] | undefined {
  const { plays } = run.plan
  // A sharded run cannot change the inventory.
  const mayGrow =
    !run.options.shard &&
    plays.slice(0, index).some((play) => [...play.nodes, ...play.handlers].some(changesInventory))
  try {
    let hasAbsent = false
    const names = playHosts(run, plays[index]!, () => (hasAbsent = true))
    return mayGrow && hasAbsent ? undefined : names
  } catch (error) {
    if (mayGrow && error instanceof InputError) return undefined
    if (error instanceof EvaluationError && index > 0 && readsHostVars(run, plays[index]!)) return undefined
    throw error
  }
}

export const changesInventory = (node: PlanNode): boolean =>
  allNodes([node]).some((each) => {
    if (each.kind === 'task')
      return each.action.module === addHostModule || each.action.module === groupByModule
    if (each.kind === 'include')
      return each.load !== undefined && (each.load.summary?.changesInventory ?? true)
    return each.kind === 'meta' && each.action === 'refresh_inventory'
  })

/** What the plays of a run and of its passes share. */
interface Shared {
  readonly limits: readonly PlayLimits[]
  readonly answers: Answers
  readonly files: Files
  readonly digests: Digests
  readonly targetedHosts: Set<string>
  /** Whether a pass has skipped a host. */
  hasSkipped: boolean
}

/** @returns whether the run has come to its end */
async function runPlays(
  run: Run,
  hosts: readonly (readonly string[] | undefined)[],
  shared: Shared,
): Promise<boolean> {
  const { plays } = run.plan
  const controllers = createControllers(shared.files, shared.digests, secretValuesOf(run.redactor))
  let passes: Pass[] | undefined
  for (const [index, { playbook, pass }] of plays.entries()) {
    const previous = plays[index - 1]
    if (previous && playbook !== previous.playbook && hasFailed(run, shared.targetedHosts)) {
      reportSkipped(run, index - 1)
      return false
    }
    if (pass === undefined) {
      if (!(await runPlayAt(run, index, hosts[index], shared, controllers))) return false
    } else if (previous?.pass === undefined) {
      if (!passes?.length) passes = requestedPasses(run)
      if (!(await runPasses(run, sectionAt(plays, index), passes, shared, controllers))) return false
    }
  }
  return true
}

/** Takes passes from the front of the list, as long as these plays have them. A failed host ends the run. */
async function runPasses(
  run: Run,
  section: readonly number[],
  passes: Pass[],
  shared: Shared,
  controllers: ControllerFactory,
): Promise<boolean> {
  while (!hasFailed(run, shared.targetedHosts)) {
    const indexes = section.filter((index) => run.plan.plays[index]!.pass === passes[0]?.name)
    if (indexes.length === 0) return true
    const own = beginPass(run, passes.shift()!)
    try {
      for (const index of indexes)
        if (!(await runPlayAt(own, index, undefined, shared, controllers))) return false
    } finally {
      endPass(run, own)
      shared.hasSkipped ||= skippedHosts(own.inventory).size > 0
    }
    passes.unshift(...requestedPasses(own))
  }
  return false
}

/** @returns whether the run goes on */
async function runPlayAt(
  run: Run,
  index: number,
  known: readonly string[] | undefined,
  { limits, answers, files, targetedHosts }: Shared,
  controllers: ControllerFactory,
): Promise<boolean> {
  const { play, problem: unreadable } = currentPlay(run.plan.plays[index]!, files)
  const names = currentHosts(run, play, known)
  if (names instanceof EvaluationError) {
    failHosts(run, activeHosts(run, [...targetedHosts]), names)
    return false
  }
  for (const name of names) targetedHosts.add(name)
  const active = activeHosts(run, names)
  if (run.stop.aborted) return false
  if (names.length === 0) {
    const pattern = patternOf(run, play)
    // No warning for an empty pattern: it is a host list that an earlier play was free to leave empty.
    if (pattern !== '' && !isExcludedByLimit(run, pattern))
      run.emit({ type: 'message', level: 'warning', text: `no host matches '${pattern}': play skipped` })
    return true
  }
  hideSecrets(run, play, names)
  if (active.length === 0) return true
  const problem = unreadable ?? (await askDeferred(run, play, answers))
  if (run.stop.aborted) return false
  if (problem) failHosts(run, active, problem)
  const given = { index, playVars: answersFor(play, answers), ...limits[index]! }
  if (!problem && !(await runPlay(run, play, names, given, controllers)).aborted) return true
  reportSkipped(run, index)
  return false
}

/** Shows the deferred prompts of a play. A missing answer fails the play's hosts, because earlier plays have run. */
async function askDeferred(run: Run, play: Play, answers: Answers): Promise<EvaluationError | undefined> {
  try {
    await askAll(run, play, answers, true)
    return undefined
  } catch (error) {
    if (error instanceof InputError) return new EvaluationError(error.diagnostics[0]!.message, play.span)
    throw error
  }
}

/** Whether the pattern matches hosts that `--limit` excludes, or that are skipped. */
function isExcludedByLimit({ options, inventory }: Run, pattern: string): boolean {
  try {
    return (
      (Boolean(options.limit) || skippedHosts(inventory).size > 0) &&
      resolvePattern(inventory.current, pattern, { onUnknown: () => undefined }).length > 0
    )
  } catch (error) {
    if (error instanceof InputError) return false
    throw error
  }
}

/**
 * Reloads a play's `vars_files`, which an earlier play may have written. An error is returned so that it fails the play's
 * hosts. Throwing it would exit with code 1, which promises that no host was changed.
 */
function currentPlay(play: Play, files: Files): { readonly play: Play; readonly problem?: EvaluationError } {
  try {
    return { play: withCurrentVars(play, files) }
  } catch (error) {
    if (error instanceof EvaluationError) return { play, problem: error }
    throw error
  }
}

/** Whether any of these hosts failed or was unreachable. As in Ansible, no further playbook starts in that case. */
function hasFailed(run: Run, names: ReadonlySet<string>): boolean {
  return [...names].some((name) => ['failed', 'unreachable'].includes(run.hosts.get(name)?.state ?? ''))
}

/** Warns about the playbooks that are skipped because an earlier one failed. */
function reportSkipped({ plan, emit }: Run, failed: number): void {
  const { playbook } = plan.plays[failed]!
  const rest = new Set(plan.plays.slice(failed).map((play) => play.playbook))
  rest.delete(playbook)
  if (rest.size === 0) return
  emit({ type: 'message', level: 'warning', text: `${playbook} failed: ${[...rest].join(', ')} skipped` })
}

/**
 * Returns a play's hosts, resolving them again if they depend on the run. An unknown name then matches no host.
 * An error in the expression is returned, so that it fails the run.
 */
function currentHosts(
  run: Run,
  play: Play,
  known: readonly string[] | undefined,
): readonly string[] | EvaluationError {
  if (known && !run.inventory.hasChanged && !readsHostVars(run, play)) return known
  try {
    return playHosts(run, play)
  } catch (error) {
    if (error instanceof InputError) return []
    if (error instanceof EvaluationError) return error
    throw error
  }
}

/** Whether a play's `hosts` reads `hostvars`, directly or through variables. Its value may then change during the run. */
function readsHostVars(run: Run, play: Play): boolean {
  // Shards cannot read each other's hosts.
  if (run.options.shard) return false
  const names = new Set(namesIn(play.hosts))
  for (const name of names)
    for (const { vars } of play.layers) for (const read of namesIn(vars.get(name)?.value)) names.add(read)
  return names.has(hostVarsName)
}

/** Returns the names that a value may read. A Jinja file lists none, so each word of its text counts. */
function namesIn(value: Compiled | undefined): Iterable<string> {
  const span = value?.constant ? undefined : value?.span
  if (!span || !dialectOf(span).hasJinjaSyntax) return value?.names ?? []
  return span.file.text.slice(span.start, span.end).match(/\w+/g) ?? []
}

/** Registers connection passwords and the roles' secret variables, so that all further output masks them. */
function hideSecrets(run: Run, play: Play, names: readonly string[]): void {
  for (const name of names) {
    const batch = { ...batchOf(play), allHosts: names }
    hideVariables(run, (view) => taskScope(view, batch, run.hosts.get(name)!), [
      ...play.secrets,
      ...connectionPasswords,
    ])
  }
}

function noHostsError(run: Run): InputError {
  const { limit } = run.options
  return new InputError(
    [
      {
        code: 'pattern',
        message: limit ? `no host of the plays matches --limit ${limit}` : 'no host matches any play',
      },
    ],
    exitCodes.noHosts,
  )
}
