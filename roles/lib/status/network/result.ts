import { amount } from 'tsplay/kit'
import type { Text } from '../../cluster/types.js'
import { pairsOf } from './pairs.js'
import type { CheckedNode, StartedPods } from './pods.js'

export interface CheckResult {
  readonly problem: Text
  /** What was checked, and what was not. */
  readonly lines: readonly string[]
}

const named = ({ name, address }: CheckedNode): string => `${name} (${address})`

/** Returns the pairs of the nodes whose pods have addresses, each with the address of its target. */
export function connectionsOf(nodes: readonly CheckedNode[], started: StartedPods) {
  const pods = new Map(started.pods.map((pod) => [pod.node, pod]))
  const addressOf = ({ name }: CheckedNode) => pods.get(name)?.address ?? ''
  return pairsOf(nodes.filter(addressOf)).map(([from, to]) => ({ from, to, address: addressOf(to) }))
}

function advice(isSilent: boolean, ports: readonly string[]): string {
  if (!isSilent)
    return 'A firewall rejects the packets, or a route is missing: check the forwarding rules of both hosts'
  return ports.length > 0
    ? `Allow ${ports.join(', ')} between the two nodes, in both directions, also in firewalls outside the hosts`
    : 'If the pod network has a tunnel, allow its port, such as 8472/udp for Cilium, in firewall_between_nodes and outside the hosts. ' +
        'Without one, the network must carry packets with the addresses of pods: check its firewalls and source checks. A network policy can also drop them'
}

/**
 * Evaluates the check.
 * @param outputOf returns the output of connect.sh on a host
 * @param ports the ports of the pod network
 */
export function resultOf(
  nodes: readonly CheckedNode[],
  started: StartedPods,
  outputOf: (host: string) => readonly string[],
  ports: readonly string[],
): CheckResult {
  const { pods, refusal } = started
  if (refusal !== null)
    return { problem: null, lines: [`Not checked: the cluster refuses the test pods: ${refusal}`] }
  const unaddressed = pods.filter(({ address }) => address === '')
  // A node outside the run may be down, and still be Ready for a while.
  const inRun = new Set(nodes.filter(({ host }) => host !== null).map(({ name }) => name))
  const pending = unaddressed.filter(({ node, phase }) => phase === 'Pending' && inRun.has(node))
  const tried = connectionsOf(nodes, started).map((each) => {
    const line = outputOf(each.from.host!).find((text) => text.startsWith(`${each.address} `))
    return { ...each, outcome: line?.split(' ')[1] ?? 'untested' }
  })
  const [failed, ...others] = tried.filter(({ outcome }) => ['silent', 'rejected'].includes(outcome))
  const problems = [
    ...pending.slice(0, 1).map(({ event }) => {
      const names = pending.map(({ node }) => node).join(', ')
      return `pods on ${names} get no address: ${event ?? 'see the log of the kubelet'}`
    }),
    ...(failed
      ? [
          `${named(failed.from)} cannot reach the pods on ${named(failed.to)}` +
            (others.length > 0 ? `; ${others.length + 1} of ${tried.length} connections failed. ` : '. ') +
            advice(failed.outcome === 'silent', ports),
        ]
      : []),
  ]
  const skipped = unaddressed.filter((pod) => !pending.includes(pod)).map(({ node }) => node)
  const reached = new Set(tried.filter(({ outcome }) => outcome === 'reached').map(({ to }) => to.name))
  const untested = new Set(tried.filter(({ outcome }) => outcome === 'untested').map(({ from }) => from.name))
  return {
    problem:
      problems.length > 0
        ? `${problems.join('. ')}. To skip this check, set cluster_network_check: false`
        : null,
    lines: [
      ...(reached.size > 0 ? [`Pods on ${amount(reached.size, 'node')} respond to other nodes.`] : []),
      ...(skipped.length > 0 ? [`Not checked on ${skipped.join(', ')}: the test pod got no address.`] : []),
      ...(untested.size > 0
        ? [`Not checked from ${[...untested].join(', ')}: this needs bash or wget.`]
        : []),
    ],
  }
}
