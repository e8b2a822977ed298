import { type Diagnostic, InputError, usage } from '../../errors.js'
import { EvaluationError } from '../../expression/compiled.js'
import type { Play } from '../../playbook/plays.js'
import type { Files } from '../../syntax/files.js'
import type { Run } from '../context.js'
import { playHosts } from '../play/play.js'
import { nodeProblems, playProblems, type ShardMode } from './keywords.js'
import { readProblems, variablesSetByPlays } from './results.js'

const maxShown = 5

/**
 * Rejects plays that would behave differently when sharded. It checks all selected hosts, so every shard gets the same result.
 * @returns warnings
 * @throws InputError with the location of each problem
 */
export function checkShards(run: Run, mode: ShardMode, files: Files): Diagnostic[] {
  const { plan, options } = run
  if (plan.playbooks.length > 1)
    throw usage(
      'shards run one playbook: a failure in it would not stop the next one in other shards',
      'run the playbooks one after the other',
    )
  const selected = plan.plays
    .map((play) => ({ play, hosts: hostsOf(run, play) }))
    .filter(({ hosts }) => hosts?.length !== 0)
  const given = {
    results: variablesSetByPlays(selected.map(({ play }) => play)),
    extraVars: options.extraVars,
  }
  const problems = selected.flatMap(({ play }) => {
    const playErrors = playProblems(play)
    if (playErrors.length > 0) return playErrors
    return [
      ...nodeProblems([...play.nodes, ...play.handlers], mode),
      ...readProblems(play, plan, given, files),
    ]
  })
  if (problems.length > 0) throw new InputError(truncateProblems(problems))
  return orderWarnings(selected)
}

/** Returns the hosts of a play, or undefined if they are only known at run time. */
function hostsOf(run: Run, play: Play): readonly string[] | undefined {
  try {
    return playHosts(run, play)
  } catch (error) {
    if (error instanceof InputError || error instanceof EvaluationError) return undefined
    throw error
  }
}

/** Deduplicates and truncates the problems. Tasks inherit keywords, so the same location is often reported many times. */
export function truncateProblems(problems: readonly Diagnostic[]): Diagnostic[] {
  const keyOf = ({ message, span }: Diagnostic) => `${message} ${span?.file.path} ${span?.start}`
  const distinct = [...new Map(problems.map((problem) => [keyOf(problem), problem])).values()]
  if (distinct.length <= maxShown + 1) return distinct
  const message = `${distinct.length - maxShown} more places cannot run in shards`
  return [...distinct.slice(0, maxShown), { code: 'shard', message }]
}

/** Warns if a play has hosts that the previous play lacks. Shards keep the order of plays only per host, not across hosts. */
function orderWarnings(
  plays: readonly { readonly play: Play; readonly hosts: readonly string[] | undefined }[],
): Diagnostic[] {
  const later = plays.slice(1).find(({ hosts = [] }, index) => {
    const earlier = new Set(plays[index]!.hosts)
    return hosts.some((host) => !earlier.has(host))
  })
  if (!later) return []
  return [
    {
      code: 'shard',
      severity: 'warning',
      message: 'shards do not wait for each other: this play may start before the previous one has ended',
      span: later.play.hosts.span,
      hint: 'if it depends on the hosts of that play, run the two plays with separate commands',
    },
  ]
}
