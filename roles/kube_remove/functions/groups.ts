import { pure } from 'tsplay'
import type { GroupName } from 'tsplay/roles/kube_common/interface.js'
import type { Hosts } from 'tsplay/roles/lib/cluster/types.js'

/** Returns the groups that select the first plays of a removal. */
export const kubePruneGroups = pure((handsOver: boolean, deadNodes: Hosts): GroupName[] => [
  ...(handsOver ? (['kube_hands_over'] as const) : []),
  ...(deadNodes.length > 0 ? (['kube_removes'] as const) : []),
])
