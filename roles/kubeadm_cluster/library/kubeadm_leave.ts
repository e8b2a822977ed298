import { setTimeout } from 'node:timers/promises'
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
import { kubectl, kubectlFunction, kubectlLine, retryFunction } from 'tsplay/roles/lib/kubernetes/args.js'

const args = z.strictObject({
  nodes: z
    .array(z.strictObject({ name: text, addresses: z.array(text), server: bool }))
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

const deleteNode = shellScript(
  'kubeadm-delete-node',
  'apply',
  ['kubectl', 'node', 'limit'],
  `${kubectlFunction}${retryFunction}retry kube delete node "$node" --ignore-not-found "--timeout=$limit"`,
)

/**
 * Removes the etcd member of a host, and returns whether it had one.
 * Success is judged by the member list, because a request that timed out may still have taken effect.
 */
async function leaveEtcd(host: ProbeHost, node: Identity, timeout: number): Promise<boolean> {
  let reason = ''
  let found = false
  const requestSeconds = Math.max(10, Math.ceil(timeout / 12))
  for (const end = Date.now() + timeout * 1000; Date.now() < end; await setTimeout(1000)) {
    const { members, error } = await readMembers(host, requestSeconds)
    const nodeMember = members.find((member) => isMemberOf(member, node))
    if (error === null && nodeMember === undefined) return found
    const others = members.filter((member) => member !== nodeMember && !member.learner)
    if (nodeMember === undefined || others.filter(votes).length < quorumOf(others.length)) {
      reason = error ?? 'the other members would have no quorum'
      continue
    }
    found = true
    const request = removeMember({ body: JSON.stringify({ ID: nodeMember.id }), limit: `${requestSeconds}` })
    reason = outputText((await host.run(request)).stdout)
  }
  throw new ModuleFailure(`its etcd member was not removed within ${timeout} s: ${reason}`)
}

async function leave(host: ProbeHost, given: z.output<typeof args>, node: Identity & { server: boolean }) {
  const hadMember = given.etcd && node.server && (await leaveEtcd(host, node, given.timeout))
  const { code, stdout, stderr } = await host.run(
    deleteNode({
      kubectl: kubectlLine(given.kubectl),
      node: node.name,
      limit: `${Math.ceil(given.timeout)}s`,
    }),
  )
  // Once the member is removed, report the server as gone even if deleting its node failed: it must not start again.
  if (code !== 0 && !hadMember) throw new ModuleFailure(outputText(stderr).split('\n').at(-1)!)
  return hadMember || stdout.length > 0 ? 'gone' : 'absent'
}

export const kubeadmLeave = defineModule({
  name: 'kubeadm_leave',
  doc: {
    summary: 'Remove nodes and their etcd members from a kubeadm cluster',
    description:
      'Runs on a server that stays. Returns `stdout_lines`: for each node `gone`, `absent`, or `kept` with the reason. A node is ' +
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
  async apply(host, given) {
    const lines: string[] = []
    for (const node of given.nodes) {
      const line = await leave(host, given, node).then(
        (word) => `${word} ${node.name}`,
        (error) =>
          error instanceof ModuleFailure ? `kept ${node.name} ${error.message}` : Promise.reject(error),
      )
      lines.push(line)
    }
    return { stdout_lines: lines, changed: lines.some((line) => line.startsWith('gone ')) }
  },
  result: () => ({ stdout_lines: [] }),
})
