import { combine } from 'tsplay/kit'
import type { Settings } from '../../cluster/types.js'
import { leafChanges, leavesOf } from '../../plan/changes.js'
import type { Setting } from '../../state/request.js'
import type { AdoptionRequest, Candidate } from './adoption.js'
import { omit } from './data.js'
import { maskSecrets } from './secrets.js'
import type { EffectiveSettings } from './types.js'
import { kubeletVariables, serverVariables } from './variables.js'

const leaves = (node: EffectiveSettings) =>
  leavesOf('', {
    ...(node.server ? omit(serverVariables(node) as Settings, ['kubeadm_files']) : {}),
    ...kubeletVariables(node),
  })

/** Returns the settings that adoption would change, for the plan that check mode prints. */
export function plannedChanges(
  { reading, wanted: given }: Candidate,
  { cluster }: AdoptionRequest,
): Setting[] {
  const [found, wanted] = [reading.settings, maskSecrets(given)]
  // Of the many kubelet settings, report only those that the node or the inventory sets explicitly.
  const names = new Set([found, wanted].flatMap(leaves).map(([name]) => name))
  const changes = leafChanges(
    leaves({ ...found, kubelet: reading.kubelet }),
    leaves({ ...wanted, kubelet: combine(cluster.kubelet, wanted.kubelet) as Settings }),
  )
  const shown = (value: Setting['before']) => value?.replace(/SECRET-\w{4}/g, '***') ?? null
  return [
    ...changes
      .filter(({ name }) => names.has(name))
      .map(({ name, before, after }) => ({ name, before: shown(before), after: shown(after) })),
    ...reading.losses.map((loss) => ({ name: 'a manifest', before: loss, after: 'as kubeadm writes it' })),
  ]
}
