import { z } from 'tsplay'
import type { InventoryHost } from '../cluster/host-match.js'
import { type Login, login } from '../cluster/node-record.js'

const entries = z.array(
  z.object({ name: z.string(), server: z.boolean(), machine: z.string().nullable(), login }),
)

/** A node whose host has left the inventory, and may still have its installation. */
export type Leaving = z.output<typeof entries>[number]

/**
 * Returns the ConfigMap that finds these hosts once their Nodes, and so their records, are deleted.
 * It is a stored format: see docs/journal.md.
 */
export function leavingRecord(
  nodes: readonly {
    name: string
    server: boolean
    machine?: string | null | undefined
    login: Login | null
  }[],
) {
  const known = nodes.flatMap(({ name, server, machine = null, login }) =>
    login ? { name, server, machine, login } : [],
  )
  return {
    apiVersion: 'v1',
    kind: 'ConfigMap',
    metadata: { name: 'tsplay-leaving', namespace: 'kube-system' },
    data: { format: '1', nodes: JSON.stringify(known) },
  }
}

function readLeaving(configMap: string): Leaving[] {
  try {
    return entries.parse(JSON.parse(JSON.parse(configMap).data.nodes))
  } catch {
    return []
  }
}

/** Returns the removals that a run has not finished. A node that exists, or whose host is in the inventory again, is none. */
export const unfinishedRemovals = (
  configMap: string,
  nodes: readonly { readonly name: string }[],
  hosts: readonly InventoryHost[],
): Leaving[] =>
  readLeaving(configMap).filter(
    ({ name, login }) =>
      !nodes.some((node) => node.name === name) &&
      !hosts.some(
        (host) =>
          host.name === login.host || host.identity?.node === name || host.addresses.includes(login.address),
      ),
  )
