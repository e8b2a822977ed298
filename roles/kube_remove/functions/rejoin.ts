import { pure } from 'tsplay'
import { bool } from 'tsplay/kit'
import type { Results as PlanResults } from 'tsplay/roles/kube_plan/interface.js'
import type { LeavingNode } from 'tsplay/roles/lib/membership/leaving.js'
import type { Membership } from 'tsplay/roles/lib/membership/members.js'

type Plan = NonNullable<PlanResults['kube_plan']>

/** Returns the passes that reset the hosts, and join them again. */
export const kubeRejoinPasses = pure(({ rounds, join }: Membership) =>
  rounds.flatMap((hosts) => {
    const returning = hosts.filter((host) => join.includes(host))
    return [
      { name: 'wipe', vars: { node: hosts.map((host) => `host/${host}`).join(',') } },
      ...(returning.length > 0 ? [{ name: 'join', vars: { node: returning.join(',') } }] : []),
    ]
  }),
)

/** Divides the plans of all removals and of all joins into the rounds in which they run. */
export const kubePlansInRounds = pure((removals: Plan, joins: Plan, { rounds }: Membership): Plan[] =>
  rounds
    .flatMap((hosts, round) =>
      [removals, joins].map((plan) => ({
        ...plan,
        batches: plan.batches
          .map((batch) => ({ ...batch, turns: batch.turns.filter(({ host }) => hosts.includes(host)) }))
          .filter(({ turns }) => turns.length > 0),
        risks: round === 0 ? plan.risks : [],
        estimates: round === 0 ? plan.estimates : [],
      })),
    )
    .map((plan, at) => ({ ...plan, time: joins.time + 1 + at })),
)

/** Returns what the options of reset.yaml ask for. Empty names are names too: they never mean the whole cluster. */
export const kubeResetKind = pure((names: unknown, rejoin: unknown) => {
  const rejoins = bool.parse(rejoin ?? false)
  if (names === undefined) return rejoins ? 'rebuild' : 'cluster'
  return rejoins ? 'rejoin' : 'nodes'
})

/** Returns the hosts of a reset that the next cluster.yaml joins. */
export const kubeReturning = pure((leave: readonly LeavingNode[], { spare }: Membership): string[] =>
  leave.flatMap(({ host }) => (host === null || spare.includes(host) ? [] : host)),
)
