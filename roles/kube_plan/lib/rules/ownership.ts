import { changesOf, type Request } from 'tsplay/roles/kube_state/lib/request.js'
import type { Cluster } from '../cluster.js'

/** Refuses to change a host of another cluster. A reset and a restore have their own rule, and a node that leaves may have no host. */
export const ownershipProblems = ({ state }: Cluster, request: Request): string[] =>
  changesOf(request)
    .filter(({ action, exempt }) => action !== 'none' && action !== 'leave' && exempt === undefined)
    .flatMap(({ host }) => state.hosts[host]?.foreign ?? [])

/** Refuses a host that is installed in another role than the inventory gives it. */
export function roleProblems({ state, specOf }: Cluster, request: Request): string[] {
  const staying = changesOf(request).filter(({ action }) => action !== 'leave' && action !== 'wipe')
  return (request.converges ? staying : []).flatMap(({ host }) => {
    const [role = null, { server }] = [state.hosts[host]?.role, specOf(host)!]
    if (role === null || (role === 'server') === server) return []
    return `${host} is installed as ${role} and cannot become ${server ? 'a server' : 'an agent'}: run remove-node.yaml -e node=${host}, and then cluster.yaml`
  })
}
