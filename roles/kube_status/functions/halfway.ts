import { pure } from 'tsplay'
import type { Halfway } from 'tsplay/roles/lib/cluster/types.js'
import type { State } from 'tsplay/roles/lib/state/state.js'

/** Maps the hosts that a run has left in the middle of a change to that change. */
export const kubeHalfwayHosts = pure(
  ({ hosts }: State): Record<string, Halfway> =>
    Object.fromEntries(
      Object.entries(hosts).flatMap(([host, found]) =>
        found?.identity?.halfway ? [[host, found.identity.halfway]] : [],
      ),
    ),
)
