import type { EtcdMember, KnownNode } from '../cluster/cluster-view.js'
import { knownNodeOf } from '../cluster/known-node.js'
import { conditionOf } from '../kubernetes/api/fields.js'
import type { Node } from '../kubernetes/api/kinds.js'

export const etcdLabel = 'node-role.kubernetes.io/etcd'

export const etcdAnnotation = (name: string): string => `etcd.k3s.cattle.io/${name}`

/** Whether a Node has an etcd member, by what k3s has recorded on it. */
export const hasMember = ({ metadata: { labels, annotations } }: Node): boolean =>
  labels?.[etcdLabel] === 'true' && !annotations?.[etcdAnnotation('removed-node-name')]

export function k3sNodeOf(node: Node): KnownNode {
  const { labels = {}, annotations, creationTimestamp: created } = node.metadata
  const known = knownNodeOf(node)
  return {
    ...known,
    voter: conditionOf(node, 'EtcdIsVoter')?.status === 'True',
    server: labels['node-role.kubernetes.io/control-plane'] === 'true' || labels[etcdLabel] === 'true',
    etcd: hasMember(node),
    addresses: [...new Set([...known.addresses, annotations?.[etcdAnnotation('node-address')] || []].flat())],
    ...(created && { created, reported: conditionOf(node, 'Ready')?.lastHeartbeatTime ?? '' }),
  }
}

/** Parses the etcd members from a server's `/db/info`. Returns an empty list if it has no embedded etcd or did not respond. */
export function parseMembers(json: string): EtcdMember[] {
  try {
    const { members } = JSON.parse(json) as { members?: RawMember[] }
    return (members ?? [])
      .map(({ name = '', peerURLs: [url = ''] = [], isLearner = false }) => ({
        name,
        address: URL.canParse(url) ? new URL(url).hostname.replace(/^\[|\]$/g, '') : '',
        learner: isLearner,
      }))
      .filter(({ address }) => address !== '')
  } catch {
    return []
  }
}

interface RawMember {
  readonly name?: string
  readonly peerURLs?: readonly string[]
  readonly isLearner?: boolean
}

/**
 * Returns the reason why the etcd members are unknown, or undefined if they are known or the cluster has no etcd.
 * @param info the response to `/db/info`, or the error message
 * @param hasAgentless whether the inventory has members that are not nodes
 */
export function membersProblem(
  info: string,
  nodes: readonly KnownNode[],
  hasAgentless: boolean,
): string | undefined {
  if (parseMembers(info).length > 0 || /BadRequest|etcd datastore disabled/.test(info)) return undefined
  // With bind-address, k3s forbids this request. A server without etcd cannot ask as a peer either, and has only the nodes.
  if (!hasAgentless && (/forbidden/i.test(info) || !nodes.some(({ etcd }) => etcd))) return undefined
  return `the etcd members cannot be read: ${info.trim() || 'no response'}`
}

export const nodeNameOf = ({ name }: EtcdMember): string => name.slice(0, -9)

export const isMemberOf = (member: EtcdMember, node: KnownNode): boolean =>
  node.name === nodeNameOf(member) || node.addresses.includes(member.address)

/** The name counts first, because a stale node may have had the address. */
export const nodeOfMember = (member: EtcdMember, nodes: readonly KnownNode[]): KnownNode | undefined =>
  nodes.find(({ name }) => name === nodeNameOf(member)) ??
  nodes.find((node) => node.etcd && isMemberOf(member, node))

/**
 * Corrects the nodes by the members of etcd: a restored Node keeps its labels and its conditions.
 * @param down the members that do not respond
 */
export const withMembers = (
  nodes: readonly KnownNode[],
  members: readonly EtcdMember[],
  down: readonly EtcdMember[],
): KnownNode[] =>
  nodes.map((node) => {
    const member = members.find((each) => nodeOfMember(each, nodes) === node)
    if (member)
      return {
        ...node,
        server: true,
        etcd: true,
        voter: node.voter && !member.learner && !down.includes(member),
      }
    return node.etcd && members.length > 0 ? { ...node, etcd: false, voter: false, ready: false } : node
  })

/** Returns the etcd members that have no node, which are the agentless servers. */
export const membersWithoutNode = <Member extends EtcdMember>(
  members: readonly Member[],
  nodes: readonly KnownNode[],
): Member[] => members.filter((member) => !nodeOfMember(member, nodes))
