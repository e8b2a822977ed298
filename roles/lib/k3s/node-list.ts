import type { EtcdMember, KnownNode } from '../cluster/cluster-view.js'
import { readMarks } from '../cluster/marks.js'

/** A template for `kubectl get nodes -o jsonpath=` that prints one line per node. Full node objects are about 10 KB each. */
export const nodeColumns = [
  '{range .items[*]}{.metadata.name}',
  '{.spec.unschedulable}',
  '{range .status.conditions[*]}{.type}={.status},{end}',
  '{range .status.addresses[*]}{.address},{end}',
  '{.metadata.labels.node-role\\.kubernetes\\.io/control-plane}',
  '{.metadata.labels.node-role\\.kubernetes\\.io/etcd}',
  '{.metadata.annotations.etcd\\.k3s\\.cattle\\.io/removed-node-name}',
  '{.status.nodeInfo.kubeletVersion}',
  '{.status.nodeInfo.machineID}',
  '{.metadata.labels}',
  '{.spec.taints}',
  '{.metadata.annotations.etcd\\.k3s\\.cattle\\.io/node-address}',
  '{.metadata.annotations.tsplay\\.dev/record}',
  '{.metadata.creationTimestamp}',
  '{.status.conditions[?(@.type=="Ready")].lastHeartbeatTime}{"\\n"}{end}',
].join('{"\\t"}')

/** Parses the output of `nodeColumns`. */
export function parseNodes(text: string): KnownNode[] {
  return text
    .split('\n')
    .map((line) => line.split('\t'))
    .filter((fields) => fields.length >= 8)
    .map(
      ([
        name,
        cordoned,
        conditions,
        addresses,
        controlPlane,
        etcd,
        removed,
        version,
        machine,
        labels,
        taints,
        member,
        record,
        created,
        reported,
      ]) => ({
        name: name!,
        cordoned: cordoned === 'true',
        ready: conditions!.includes('Ready=True,'),
        ...(conditions!.includes('Ready=Unknown,') && { silent: true }),
        voter: conditions!.includes('EtcdIsVoter=True,'),
        server: controlPlane === 'true' || etcd === 'true',
        etcd: etcd === 'true' && removed === '',
        version: version || null,
        addresses: [...new Set([...addresses!.split(','), member ?? ''])].filter((address) => address !== ''),
        ...(machine ? { machine } : {}),
        ...(record ? { record } : {}),
        ...(created ? { created, reported } : {}),
        ...readMarks(labels, taints),
      }),
    )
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
