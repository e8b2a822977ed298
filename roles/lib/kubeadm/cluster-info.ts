import type { KnownNode, ServerAnswer } from '../cluster/cluster-view.js'
import { readMarks } from '../cluster/marks.js'
import { isMemberOf, type Member, votes } from './members.js'

/** The cluster state that one server reports. */
export interface ClusterInfo extends ServerAnswer {
  readonly members: readonly Member[]
  /** The SHA-256 of the server's CA certificate. */
  readonly ca: string
}

/** A kubectl JSONPath that prints one line per node. It prints all labels, because the control-plane label has no value. */
export const nodeColumns = [
  '{range .items[*]}{.metadata.name}',
  '{.spec.unschedulable}',
  '{.status.conditions[?(@.type=="Ready")].status}',
  '{.status.addresses[*].address}',
  '{.status.nodeInfo.kubeletVersion}',
  '{.metadata.labels}',
  '{.status.nodeInfo.machineID}',
  '{.spec.taints}',
  '{.metadata.annotations.tsplay\\.dev/record}{"\\n"}{end}',
].join('{"\\t"}')

/** Merges the nodes and the etcd members. Voter status comes from etcd, because a node stays Ready while its member is down. */
export function combineAnswers(lines: readonly string[], members: readonly Member[]): ServerAnswer {
  const rows = lines.map((line) => line.split('\t')).filter((fields) => fields.length >= 6)
  // A member with the name of a node is no other node's, even if that one has had its address.
  const unnamed = members.filter((member) => !rows.some(([name]) => name === member.name))
  const nodes = rows.map(
    ([name = '', cordoned, ready, list = '', version, labels = '', machine, taints, record]): KnownNode => {
      const addresses = list.split(' ').filter(Boolean)
      const member =
        members.find((each) => each.name === name) ??
        unnamed.find((each) => isMemberOf(each, { name, addresses }))
      return {
        name,
        addresses,
        cordoned: cordoned === 'true',
        ready: ready === 'True',
        ...(ready === 'Unknown' && { silent: true }),
        version: version || null,
        server: member !== undefined || labels.includes('"node-role.kubernetes.io/control-plane"'),
        etcd: member !== undefined,
        voter: member !== undefined && votes(member),
        ...(machine ? { machine } : {}),
        ...(record ? { record } : {}),
        ...readMarks(labels, taints),
      }
    },
  )
  const agentless = members
    .filter((member) => !nodes.some((node) => isMemberOf(member, node)))
    .map(({ id, name, address, learner, healthy }) => ({
      name: name && `${name}-${BigInt(id).toString(16).padStart(16, '0').slice(0, 8)}`,
      address,
      learner,
      healthy,
    }))
  return { nodes, agentless }
}
