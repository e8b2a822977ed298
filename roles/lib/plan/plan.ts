import {
  asProblem,
  optionText,
  problemText,
  type Reason,
  refusal,
  withCode,
  withDefaultCode,
} from 'tsplay/kit'
import type { Request } from '../state/request.js'
import type { Spec } from '../state/spec.js'
import type { State } from '../state/state.js'
import { limitProblems } from './batches.js'
import { clusterOf } from './cluster.js'
import { addressProblems } from './rules/addresses.js'
import { applicationOutages } from './rules/applications.js'
import { approvalProblems } from './rules/approval.js'
import { drainWarnings } from './rules/drains.js'
import { awaitedNodes, joinProblems, rejoinLosses } from './rules/joins.js'
import { outagesOf } from './rules/outages.js'
import { ownershipProblems, roleProblems } from './rules/ownership.js'
import { removalProblems, restartProblems } from './rules/quorum.js'
import { readinessWarnings } from './rules/readiness.js'
import { apiWarnings, nextMinor } from './rules/removed-apis.js'
import { resetProblems } from './rules/reset.js'
import { restoreProblems } from './rules/restore.js'
import { releaseProblems } from './rules/skew.js'
import { agentOutages, type Skipped, skippedOf, skippedProblems, skippedWarnings } from './rules/skipped.js'
import { tokenProblems } from './rules/token.js'
import {
  lossWarnings,
  moveEstimates,
  needsVolumes,
  unlocatedRisks,
  volumeLosses,
  withMoves,
} from './rules/volumes.js'
import { type Batch, movesPods, schedule } from './turns.js'

export interface Plan {
  /** In the order of their execution. */
  readonly batches: readonly Batch[]
  /** The reasons why the plan must not run. */
  readonly reasons: readonly Reason[]
  /** The same as messages. */
  readonly problems: readonly string[]
  /** The warnings with their codes, and as text. */
  readonly cautions: readonly Reason[]
  readonly warnings: readonly string[]
  /** Losses and outages. Some are warnings too. */
  readonly risks: readonly string[]
  /** The outages of applications. They depend on where the pods are now. */
  readonly estimates: readonly string[]
  readonly skips: readonly Skipped[]
  readonly distribution: Spec['distribution']
  readonly servers: readonly string[]
  /** The name of the node of each host. */
  readonly names: Readonly<Record<string, string>>
  /** Whether the operation applies the inventory. */
  readonly converges: boolean
  /** Whether the API has answered. */
  readonly answers: boolean
  /** The parts of the state that the rules lack. The caller reads them, and plans again. */
  readonly needs: readonly ('volumes' | 'pods' | 'metrics' | 'silenced')[]
  /** The nodes to wait for, for `silenced`. */
  readonly awaited: readonly string[]
}

/** Applies every rule to the changes that an operation asks for. */
export function planOf(spec: Spec, state: State, request: Request): Plan {
  const cluster = clusterOf(spec, state)
  const batches = schedule(cluster, withMoves(cluster, request))
  const turns = batches.flatMap((batch) => batch.turns)
  const drained = turns.filter(({ drain }) => drain)
  const volumes = volumeLosses(cluster, request)
  const unlocated = withDefaultCode('volume-loss', unlocatedRisks(cluster, request))
  const reset = resetProblems(cluster, request)
  const problems = [
    ...withDefaultCode('wrong-setting', limitProblems(cluster, request)),
    ...withDefaultCode('foreign', ownershipProblems(cluster, request)),
    ...withDefaultCode('wrong-role', roleProblems(cluster, request)),
    ...joinProblems(cluster, request),
    ...withDefaultCode('address', addressProblems(cluster, request)),
    ...restoreProblems(state, request),
    ...withDefaultCode('token', tokenProblems(state, request)),
    ...withDefaultCode('version-skew', releaseProblems(cluster, request)),
    ...withDefaultCode('needs-host', skippedProblems(cluster, request)),
    ...restartProblems(cluster, batches),
    ...removalProblems(cluster, request),
    ...volumes.problems,
    ...(request.discardVolumes ? [] : unlocated),
    ...approvalProblems(request, batches),
    ...(request.force
      ? []
      : reset
          .map(asProblem)
          .map(({ cause, remedies = [] }) =>
            withCode(
              'unsafe-reset',
              refusal(
                cause,
                `${optionText('force')} resets the hosts anyway, and deletes their data`,
                ...remedies,
              ),
            ),
          )),
  ]
  const distinct = new Map(problems.map((problem) => [problemText(problem), problem]))
  const changes = request.phases.flatMap((phase) => phase.changes)
  const losses = lossWarnings(volumes.lost)
  const rejoins = rejoinLosses(cluster, request)
  const warnings = [
    ...withDefaultCode('skipped', skippedWarnings(cluster, request)),
    ...withDefaultCode('not-ready', readinessWarnings(cluster, request)),
    ...changes.flatMap(({ warning, advice }) => [
      ...(warning ? [withCode('one-way', warning)] : []),
      ...(advice ? [withCode('manual-step', advice)] : []),
    ]),
    ...withDefaultCode('volume-loss', losses),
    ...withDefaultCode('expelled', rejoins),
    ...unlocated,
    ...withDefaultCode(
      'drain',
      drained.flatMap((turn) => drainWarnings(cluster, turn, request.force, request.forceDrain)),
    ),
    ...withDefaultCode('removed-api', apiWarnings(cluster, request)),
    ...reset.map((problem) => withCode('unsafe-reset', `forced: ${asProblem(problem).cause}`)),
  ]
  const cautions = new Map(warnings.map((warning) => [problemText(warning), warning]))
  const awaited = awaitedNodes(cluster, request)
  const unread = [
    ...(state.volumes === undefined && needsVolumes(cluster, request) ? (['volumes'] as const) : []),
    ...(state.pods === undefined && turns.some(movesPods) ? (['pods'] as const) : []),
    ...(state.metrics === undefined && nextMinor(cluster, request) ? (['metrics'] as const) : []),
  ]
  // The wait takes up to a minute, so every refusal that does not depend on it comes first.
  const waits = awaited.length > 0 && unread.length + problems.length === 0
  const needs = waits ? (['silenced'] as const) : unread
  return {
    batches,
    reasons: [...distinct.values()],
    problems: [...distinct.keys()],
    cautions: [...cautions.values()],
    warnings: [...cautions.keys()],
    risks: [
      ...outagesOf(cluster, batches),
      ...agentOutages(cluster, request, batches),
      ...changes.flatMap(({ warning }) => warning ?? []),
      ...losses,
      ...rejoins,
      ...unlocated.map(problemText),
    ],
    estimates: [...moveEstimates(cluster), ...applicationOutages(cluster, batches)],
    skips: skippedOf(cluster, request),
    distribution: spec.distribution,
    servers: spec.nodes.filter(({ server }) => server).map(({ host }) => host),
    names: Object.fromEntries(
      spec.nodes.map(({ host }) => [host, cluster.nodeName({ host, action: 'none' })]),
    ),
    converges: request.converges === true,
    answers: state.answers.length > 0,
    awaited,
    needs: state.answers.length > 0 ? needs : [],
  }
}
