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
import { createControllers } from './controller.js'
import type { Digests } from './digests.js'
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
  const { targetedHosts, isComplete } = await runPlays(run, hosts, limits, answers, files, digests)
  const stats = Object.fromEntries(
    hostsIn(
      shard,
      [...run.hosts.keys()].filter((name) => targetedHosts.has(name)),
    ).map((name) => [name, run.hosts.get(name)!.stats]),
  )
  const exitCode = run.stop.aborted
    ? exitCodes.interrupted
    : exitCodeOf(Object.values(stats), run.options, skippedHosts(run.inventory).size > 0)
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

async function runPlays(
  run: Run,
  hosts: readonly (readonly string[] | undefined)[],
  limits: readonly PlayLimits[],
  answers: Answers,
  files: Files,
  digests: Digests,
): Promise<{ readonly targetedHosts: ReadonlySet<string>; readonly isComplete: boolean }> {
  const controllers = createControllers(files, digests)
  const targetedHosts = new Set(hosts.flatMap((names) => names ?? []))
  for (const [index, planned] of run.plan.plays.entries()) {
    const { play, problem: unreadable } = currentPlay(planned, files)
    const isNewPlaybook = index > 0 && play.playbook !== run.plan.plays[index - 1]!.playbook
    if (isNewPlaybook && hasFailed(run, targetedHosts)) {
      reportSkipped(run, index - 1)
      return { targetedHosts, isComplete: false }
    }
    const names = currentHosts(run, play, hosts[index])
    if (names instanceof EvaluationError) {
      failHosts(run, activeHosts(run, [...targetedHosts]), names)
      return { targetedHosts, isComplete: false }
    }
    for (const name of names) targetedHosts.add(name)
    const active = activeHosts(run, names)
    if (run.stop.aborted) return { targetedHosts, isComplete: false }
    if (names.length === 0) {
      const pattern = patternOf(run, play)
      // No warning for an empty pattern: it is a host list that an earlier play was free to leave empty.
      if (pattern !== '' && !isExcludedByLimit(run, pattern))
        run.emit({ type: 'message', level: 'warning', text: `no host matches '${pattern}': play skipped` })
      continue
    }
    hideSecrets(run, play, names)
    if (active.length === 0) continue
    const problem = unreadable ?? (await askDeferred(run, play, answers))
    if (run.stop.aborted) return { targetedHosts, isComplete: false }
    if (problem) failHosts(run, active, problem)
    const given = { index, playVars: answersFor(play, answers), ...limits[index]! }
    if (problem || (await runPlay(run, play, names, given, controllers)).aborted) {
      reportSkipped(run, index)
      return { targetedHosts, isComplete: false }
    }
  }
  return { targetedHosts, isComplete: true }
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
