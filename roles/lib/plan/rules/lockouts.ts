import type { Problem } from 'tsplay/kit'
import { endpointOf } from '../../cluster/address.js'
import type { ClusterNode } from '../../cluster/cluster-view.js'
import { type Change, changesOf, type Request, type Setting } from '../../state/request.js'
import { lockout } from '../../state/skip/ways.js'
import type { Absence } from '../../state/state.js'
import type { Cluster } from '../cluster.js'

/** An agent of k3s stores the addresses of the API servers that it has seen, and tries them at its next start. */
function knownServers({ state, nodeOf, specOf }: Cluster, { host }: Absence): ClusterNode[] {
  const { ready = false, reported = '' } = nodeOf(host) ?? {}
  return state.nodes.filter(
    (node) =>
      node.server && specOf(node.host ?? '')?.api !== false && (ready || (node.created ?? '') <= reported),
  )
}

/** Whether a setting moves the API to an address that is not among `known`. The first of `tls-san` is `api_endpoint`. */
function movesApi({ name, before, after }: Setting, known: readonly string[]): boolean {
  if (before === undefined) return false
  if (['https-listen-port', 'supervisor-port'].includes(name)) return (before ?? '6443') !== (after ?? '6443')
  if (name === 'bind-address') return Boolean(after) && !['0.0.0.0', '::', ...known].includes(after!)
  if (!before || !after) return false
  if (name === 'tls-san') {
    const [old, next] = [before, after].map((names) => names.split(', ')[0]!)
    return old !== next && !known.includes(next!)
  }
  const [old, next] = name === 'server' ? [endpointOf(before), endpointOf(after)] : []
  return Boolean(old && next && (old.port !== next.port || !known.includes(next.host)))
}

function lockingChange(cluster: Cluster, changes: readonly Change[], agent: Absence): string | undefined {
  const leaving = cluster.state.nodes.filter(
    ({ name, server }) => server && changes.some(({ action, node }) => action === 'leave' && node === name),
  )
  const known = knownServers(cluster, agent).filter((node) => !leaving.includes(node))
  if (leaving.length > 0 && known.length === 0)
    return `the removal of ${leaving.map(({ name }) => name).join(', ')}, the last server that it knows,`
  const addresses = known.flatMap(({ host, addresses }) => [
    ...addresses,
    ...(cluster.specOf(host ?? '')?.addresses ?? []),
  ])
  const moves = changes.some(({ settings = [] }) => settings.some((each) => movesApi(each, addresses)))
  return moves ? 'a new address of the API' : undefined
}

/** Finds the changes after which an absent agent could not reach the cluster. With kubeadm, the endpoint never changes. */
export function lockoutsOf(cluster: Cluster, request: Request): { agent: Absence; problem: Problem }[] {
  if (cluster.spec.distribution !== 'k3s') return []
  return (cluster.state.absent ?? []).flatMap((agent) => {
    const change = agent.mayBeNode && lockingChange(cluster, changesOf(request), agent)
    return change ? { agent, problem: lockout(change, agent.name) } : []
  })
}
