import { pure } from 'tsplay'
import type { Hosts } from 'tsplay/roles/lib/cluster/types.js'
import { type Batch, movesPods } from 'tsplay/roles/lib/plan/turns.js'
import type { State } from 'tsplay/roles/lib/state/state.js'

/** Returns the nodes that go down together with a host. A play without a phase has only its own hosts. */
export const kubeBatchNodes = pure(
  (
    plan: { readonly batches?: readonly Batch[] } | null | undefined,
    phase: string | null,
    hosts: Hosts,
    { hosts: states }: State,
  ): string[] => {
    if (phase === null) return hosts.flatMap((host) => states[host]?.node ?? [])
    const turns = (plan?.batches ?? []).flatMap((batch) => (batch.phase === phase ? batch.turns : []))
    return turns.flatMap((turn) => (hosts.includes(turn.host) && movesPods(turn) ? turn.node : []))
  },
)

/** Whether a node outside the batch may take pods. One that was not Ready at the survey may be by now. */
export const kubeHasTarget = pure(({ nodes }: State, batch: readonly string[]): boolean =>
  nodes.some(({ name, version }) => version !== null && !batch.includes(name)),
)
