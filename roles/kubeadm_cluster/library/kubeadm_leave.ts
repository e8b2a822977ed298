import { defineModule, ModuleFailure, type ProbeHost, z } from 'tsplay'
import { bool, deletion, outputText, seconds, shellScript, text } from 'tsplay/kit'
import { quorumOf } from 'tsplay/roles/lib/cluster/quorum.js'
import {
  etcdFunction,
  type Identity,
  isMemberOf,
  readMembers,
  votes,
} from 'tsplay/roles/lib/kubeadm/members.js'
import { remove } from 'tsplay/roles/lib/kubernetes/api/change.js'
import { onFailure } from 'tsplay/roles/lib/kubernetes/api/list.js'
import { clientFor } from 'tsplay/roles/lib/kubernetes/api/module.js'
import { kubectl } from 'tsplay/roles/lib/kubernetes/args.js'
import { poll } from 'tsplay/roles/lib/kubernetes/readiness.js'
import { leaveInTurn } from 'tsplay/roles/lib/membership/outcome.js'

const args = z.strictObject({
  nodes: z
    .array(z.object({ name: text, addresses: z.array(text), server: bool }))
    .describe('The nodes to remove.'),
  kubectl,
  etcd: bool.default(true).describe('Whether the servers run etcd.'),
  timeout: seconds
    .default(120)
    .describe('Time limit for the removal of a member, and again of a node, in seconds.'),
})

const removeMember = shellScript(
  'kubeadm-remove-member',
  'apply',
  ['body', 'limit'],
  `${etcdFunction}etcd -d "$body" https://127.0.0.1:2379/v3/cluster/member/remove`,
)

/**
 * Removes the etcd member of a host, and returns whether it had one.
 * Success is judged by the member list, because a request that timed out may still have taken effect.
 */
async function leaveEtcd(host: ProbeHost, node: Identity, timeout: number): Promise<boolean> {
  let found = false
  const requestSeconds = Math.max(10, Math.ceil(timeout / 12))
  /** Returns why the member is still there, or null. */
  const attempt = async (): Promise<string | null> => {
    const { members, error } = await readMembers(host, requestSeconds)
    const nodeMember = members.find((member) => isMemberOf(member, node))
    if (nodeMember === undefined) return error
    const others = members.filter((member) => member !== nodeMember && !member.learner)
    if (others.filter(votes).length < quorumOf(others.length)) return 'the other members would have no quorum'
    found = true
    const request = removeMember({ body: JSON.stringify({ ID: nodeMember.id }), limit: `${requestSeconds}` })
    return outputText((await host.run(request)).stdout)
  }
  const reason = await poll(host, { wait_timeout: timeout, wait_sleep: 1 }, attempt, (left) => left === null)
  if (reason === null) return found
  throw new ModuleFailure(`its etcd member was not removed within ${timeout} s: ${reason}`)
}

async function leave(host: ProbeHost, given: z.output<typeof args>, node: Identity & { server: boolean }) {
  const hadMember = given.etcd && node.server && (await leaveEtcd(host, node, given.timeout))
  const deleted = remove(clientFor(host, given), 'nodes', { names: [node.name], waits: true })
  // A server without its member must not start again, so it is gone even if its Node stays.
  if (hadMember) await deleted.catch(onFailure(() => {}))
  return hadMember || (await deleted) ? 'gone' : 'absent'
}

export const kubeadmLeave = defineModule({
  name: 'kubeadm_leave',
  doc: {
    summary: 'Remove nodes and their etcd members from a kubeadm cluster',
    description:
      'Runs on a server that stays. Returns `nodes`: for each its `name`, its `outcome` (`gone`, `absent` or `kept`) and the `reason`. A node is ' +
      'deleted only after etcd no longer lists its member.',
    examples: [
      '- kubeadm_leave: { nodes: [{ name: server-3, addresses: [192.0.2.13], server: true }], kubectl: <%= kube_kubectl %> }',
    ],
  },
  args,
  canOverlap: true,
  probe: async () => ({}),
  diff: ({ nodes }) =>
    nodes.length === 0 ? undefined : { summary: nodes.map(({ name }) => deletion(name)), data: undefined },
  apply: (host, given) => leaveInTurn(given.nodes, (node) => leave(host, given, node)),
  result: () => ({ nodes: [] }),
})
