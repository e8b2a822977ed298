import { pure } from 'tsplay'
import type { Settings, Text } from 'tsplay/roles/lib/cluster/types.js'
import type { Installation } from 'tsplay/roles/lib/ownership/k3s/read.js'

/** Returns the name of the node, or null if a new node takes the host name. A node keeps its name unless `node-name` changes it. */
export const k3sNodeName = pure(
  (input: {
    k3s_settings: Settings
    k3s_actual: Installation | null
    kube_own_facts: { k3s?: Installation } | null
  }): Text => {
    const { 'node-name': given, 'with-node-id': hasSuffix } = input.k3s_settings
    const joined = (input.kube_own_facts?.k3s ?? input.k3s_actual)?.node ?? null
    if (given === undefined || given === null || (hasSuffix === true && joined !== null)) return joined
    return String(given).toLowerCase()
  },
)

/** Whether k3s derives the name of the node from the host name, and so registers a second node if that changes. */
export const k3sFollowsHostname = pure(
  (settings: Settings): boolean =>
    (settings['node-name'] ?? null) === null && settings['with-node-id'] !== true,
)
