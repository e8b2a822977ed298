import { z } from 'tsplay'
import { bool, outputText, seconds, shellScript } from 'tsplay/kit'
import type { ClusterInfo } from 'tsplay/roles/lib/cluster/types.js'
import { combineAnswers } from 'tsplay/roles/lib/kubeadm/cluster-info.js'
import { type Member, readMembers, votes } from 'tsplay/roles/lib/kubeadm/members.js'
import { list, onFailure } from 'tsplay/roles/lib/kubernetes/api/list.js'
import { clientFor, defineReader } from 'tsplay/roles/lib/kubernetes/api/module.js'
import { kubectl, kubectlLine } from 'tsplay/roles/lib/kubernetes/args.js'

const authorityScript = shellScript('kubeadm-authority', 'probe', [], 'sha256sum </etc/kubernetes/pki/ca.crt')

const errorResult = (error: string) => ({ answered: false, error, nodes: [], agentless: [], members: [] })

/** A member answers its health check only with a leader. */
const leaderlessVoters = (members: readonly Member[]): Pick<ClusterInfo, 'leaderless'> =>
  members.length === 0 || members.some(votes)
    ? {}
    : { leaderless: members.flatMap(({ name, address, learner }) => (learner ? [] : { name, address })) }

export const kubeadmClusterInfo = defineReader({
  name: 'kubeadm_cluster_info',
  doc: {
    summary: 'Get the nodes of a kubeadm cluster and its etcd members',
    description:
      'Runs on a server. Returns `nodes`, `members`, and `agentless`: the members without a node. If the API or etcd does not answer, ' +
      'the task does not fail: `answered` is false, and `error` has the reason. Changes nothing.',
    examples: ['- kubeadm_cluster_info: { kubectl: <%= kube_kubectl %> }\n  register: cluster'],
  },
  args: z.strictObject({
    kubectl,
    etcd: bool.default(true).describe('Whether the servers run etcd.'),
    timeout: seconds.default(10).describe('Time limit of each request, in seconds.'),
  }),
  async probe(host, args) {
    const [nodes, authority] = await Promise.all([
      list(clientFor(host, args), 'nodes').catch(onFailure(String)),
      host.run(authorityScript({})),
    ])
    const { members, error } = args.etcd
      ? await readMembers(host, args.timeout, kubectlLine(args.kubectl))
      : { members: [], error: null }
    if (typeof nodes === 'string')
      return {
        ...errorResult(nodes),
        down: true,
        ...leaderlessVoters(members),
      }
    if (error !== null) return errorResult(error)
    return {
      answered: true,
      error,
      ca: outputText(authority.stdout).slice(0, 64),
      members,
      ...combineAnswers(nodes, members),
    }
  },
})
