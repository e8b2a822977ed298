import { type Reason, refusal, wrongSetting } from 'tsplay/kit'

/** The actual and the desired role of a host in the cluster. */
export interface Place {
  readonly name: string
  /** Whether the inventory lists the host as a server. */
  readonly server: boolean
  /** The role of the installed service. */
  readonly installed: 'server' | 'agent' | null
  readonly running: boolean
  /** Whether the host is the first server, which creates the cluster. */
  readonly first: boolean
  /** The other running servers. */
  readonly runningServers: readonly string[]
  /** The cluster's nodes as reported by another server. Empty if they could not be queried. */
  readonly clusterNodes: readonly string[]
  /** This host's node name, or null for an agentless server. */
  readonly node: string | null
  /** The etcd member with this host's name or address. */
  readonly member?: string | null
  /** Whether `with-node-id` is set. */
  readonly nodeId: boolean
}

/** Returns the reasons why a host cannot take the role that the inventory assigns to it. */
export function placeProblems(place: Place): Reason[] {
  const { name, server, installed, node, runningServers, clusterNodes } = place
  const problems: Reason[] = []
  if (place.nodeId)
    problems.push(
      wrongSetting(
        { setting: `${server ? 'server' : 'agent'}_config_yaml`, path: ['with-node-id'] },
        `with-node-id of ${name} is not supported, because the name of the node is not known before it joins`,
        'Use node-name instead',
      ),
    )
  // etcd would keep waiting for the old member, and reject a new one with the same name.
  if (installed === null && place.member)
    problems.push(
      refusal(
        `${name} is empty, but etcd still has its member`,
        { text: 'Remove the member', command: 'remove-node', options: { node: place.member } },
        { text: 'Then join the host', command: 'scale' },
      ),
    )
  else if (place.first && installed !== 'server' && runningServers.length > 0)
    problems.push(
      `${name} is new and the first server of the inventory, so it would create a second cluster next to ${runningServers.join(', ')}: ` +
        'list an existing server first',
    )
  const isUnlisted = node !== null && clusterNodes.length > 0 && !clusterNodes.includes(node)
  if (server && installed === 'server' && place.running && isUnlisted)
    problems.push(`${name} is a server of another cluster: reset it first, or remove it from the inventory`)
  return problems
}
