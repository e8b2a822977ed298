import { pure } from 'tsplay'
import { type Problem, refusal, withCode } from 'tsplay/kit'
import { cordonLabel } from 'tsplay/roles/lib/cluster/marks.js'
import type { LeavingNode } from 'tsplay/roles/lib/cluster/types.js'
import type { Outcome } from 'tsplay/roles/lib/membership/outcome.js'
import { isSeenDown } from 'tsplay/roles/lib/node/readiness.js'

interface Node {
  readonly name: string
  readonly cordoned: boolean
  readonly labels?: Readonly<Record<string, string>>
}

const namesOf = (nodes: readonly { readonly name: string }[]): string[] => nodes.map(({ name }) => name)

/** Returns the cordons that a removal owns. It never uncordons a node that someone else has cordoned. */
export const kubeRemovalCordons = pure(
  ({ nodes, leave }: { nodes: readonly Node[]; leave: readonly Node[] }, drains: readonly Node[]) => {
    const interrupted = namesOf(nodes.filter((node) => node.labels?.[cordonLabel] === 'removal'))
    return {
      own: namesOf(drains.filter(({ name, cordoned }) => !cordoned || interrupted.includes(name))),
      /** The nodes of an interrupted removal that no longer leave. */
      abandoned: interrupted.filter((name) => !namesOf(leave).includes(name)),
    }
  },
)

/** Whether the host is unreachable while its node is Ready. A failed query does not show that the node has gone down. */
export const kubeIsUnstoppable = pure(
  (node: { ready: boolean }, facts?: { unreachable?: boolean }, readiness?: { seen?: string }) =>
    facts?.unreachable === true && node.ready && !isSeenDown(readiness),
)

interface DrainResult {
  readonly failed?: boolean
  readonly msg?: string
  readonly item: { readonly name: string }
}

/** Returns the nodes that a failed drain keeps in the cluster, with the reasons. A node that has since gone down needs no drain. */
export const kubeFailedDrains = pure(
  (
    drained: { results?: readonly DrainResult[] } | undefined,
    force: boolean,
    readiness?: { results?: readonly { item: string; seen?: string }[] },
  ) => {
    const down = (readiness?.results ?? []).filter(isSeenDown).map(({ item }) => item)
    const failed = force
      ? []
      : (drained?.results ?? []).filter(({ failed, item }) => failed && !down.includes(item.name))
    return {
      names: failed.map(({ item }) => item.name),
      reasons: failed.map(({ item, msg = '' }) => `${item.name} (${msg.split('\nkubectl printed')[0]})`),
    }
  },
)

const keptReasons = (outcomes: readonly Outcome[]): string[] =>
  outcomes.flatMap(({ name, outcome, reason }) => (outcome === 'kept' ? `${name} ${reason}` : []))

/** Refuses a join if the removal of a former node has failed. */
export const kubeKeptNodes = pure((outcomes: readonly Outcome[]): Problem[] =>
  keptReasons(outcomes).map((reason) =>
    withCode(
      'node-kept',
      refusal(`the host cannot join, and keeps its data: kept ${reason}`, {
        text: 'Find the cause',
        command: 'status',
      }),
    ),
  ),
)

/** Sums up the result of a distribution's step `leave`. Check mode assumes that all nodes leave. */
export const kubeRemovalOutcome = pure(
  (
    leave: readonly LeavingNode[],
    cordoned: readonly string[],
    result: { readonly nodes?: readonly Outcome[] } | undefined,
    isCheck: boolean,
  ) => {
    const outcomes = isCheck ? [] : (result?.nodes ?? [])
    const names = namesOf(isCheck ? leave : outcomes.filter(({ outcome }) => outcome !== 'kept'))
    return {
      names,
      nodes: leave.filter(({ name }) => names.includes(name)),
      reasons: keptReasons(outcomes),
      uncordon: cordoned.filter((name) => !names.includes(name)),
    }
  },
)
