import { pure } from 'tsplay'
import type { Results as OwnershipResults } from 'tsplay/roles/kube_cluster/interface.js'
import { tokenPrefixOf } from 'tsplay/roles/lib/cluster/identity.js'
import type { HostVars } from 'tsplay/roles/lib/cluster/types.js'
import { isApiAddress } from 'tsplay/roles/lib/state/assessment.js'
import type { Spec } from 'tsplay/roles/lib/state/spec.js'
import type { State } from 'tsplay/roles/lib/state/state.js'

/** A restore of a snapshot knows the agents of a former address only by the CA in its token. Returns how that token begins. */
export const k3sOrphansTokenPrefix = pure(
  (
    spec: Spec,
    state: State,
    hostvars: HostVars<Partial<Pick<OwnershipResults, 'kube_owner'>>>,
  ): string | null => {
    const moved = spec.nodes.find(({ host }) => {
      const { orphaned, joins = '' } = state.hosts[host] ?? {}
      return orphaned && !isApiAddress(spec, state, joins)
    })
    return moved ? tokenPrefixOf(hostvars[moved.host]!.kube_owner?.cluster) : null
  },
)
