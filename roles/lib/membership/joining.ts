import { type Reason, refusal } from 'tsplay/kit'
import type { ClusterNode } from '../cluster/cluster-view.js'
import { isOlder, type Release } from '../cluster/releases.js'
import { withReason } from './removal.js'

export interface JoinRequest {
  readonly nodes: readonly ClusterNode[]
  /** The hosts that will join. */
  readonly join: readonly string[]
  readonly servers: readonly string[]
  /** The release to install on them, or null if it is not known yet. */
  readonly release: Release | null
  readonly externalDatabase: boolean
}

/** Returns an error message with a remedy if the hosts cannot join. */
export function joinProblem(request: JoinRequest): Reason | undefined {
  const { nodes, join, servers, release, externalDatabase } = request
  const present = nodes.filter(({ server }) => server)
  const older = present.filter(
    ({ version }) => release !== null && version !== null && isOlder(version, release),
  )
  if (join.length > 0 && older.length > 0)
    return refusal(
      `new nodes would get ${release}, but these nodes have an older version: ${older.map(({ name }) => name).join(', ')}`,
      { text: 'Upgrade them first', command: 'upgrade' },
    )
  const added = join.filter((host) => servers.includes(host) && !nodes.some((node) => node.host === host))
  if (added.length > 0 && !externalDatabase && !present.some(({ etcd }) => etcd))
    return refusal(
      `${present.map(({ name }) => name).join(', ')} keeps the data in SQLite, which ${added.join(', ')} cannot share`,
      { text: 'Move the data to etcd, and add the servers', command: 'cluster' },
    )
  return undefined
}

export const silentServers = (servers: readonly string[], errors: Readonly<Record<string, string>>): Reason =>
  refusal(`no API server is reachable (${servers.map((name) => withReason(name, errors)).join(', ')})`, {
    text: 'Create the cluster, or start its servers',
    command: 'cluster',
  })
