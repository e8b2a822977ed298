import { type Reason, refusal } from 'tsplay/kit'
import { changesOf, type Request } from '../../state/request.js'
import type { Cluster } from '../cluster.js'

/** Refuses to change a host of another cluster. A reset and a restore have their own rule, and a node that leaves may have no host. */
export const ownershipProblems = ({ state }: Cluster, request: Request): Reason[] =>
  changesOf(request)
    .filter(({ action, exempt }) => action !== 'none' && action !== 'leave' && exempt === undefined)
    .flatMap(({ host }) => state.hosts[host]?.foreign ?? [])
    .map((cause) => refusal(cause, 'Correct its address, or remove it from the inventory'))

/** Refuses a host that is installed in another role than the inventory gives it. */
export function roleProblems({ state, specOf }: Cluster, request: Request): Reason[] {
  // The quorum and the waits of a rolling step depend on the role.
  const affected = changesOf(request).filter(({ action, stops, exempt }) =>
    request.converges
      ? action !== 'leave' && action !== 'wipe'
      : action !== 'leave' && stops !== undefined && exempt === undefined,
  )
  return affected.flatMap(({ host }) => {
    const [role = null, { server }] = [state.hosts[host]?.role, specOf(host)!]
    if (role === null || (role === 'server') === server) return []
    return refusal(
      `${host} is installed as ${role} and cannot become ${server ? 'a server' : 'an agent'}`,
      {
        text: 'Unless its address or group in the inventory is wrong, remove the node',
        command: 'remove-node',
        options: { node: host },
      },
      { text: 'Then join it again', command: 'cluster' },
    )
  })
}
