import { defineModule, z } from 'tsplay'
import { bool, outputLines, seconds, shellScript } from 'tsplay/kit'
import type { ClusterInfo } from 'tsplay/roles/lib/cluster/types.js'
import { combineAnswers, nodeColumns } from 'tsplay/roles/lib/kubeadm/cluster-info.js'
import { type Member, readMembers, votes } from 'tsplay/roles/lib/kubeadm/members.js'
import { kubectl, kubectlFunction, kubectlLine } from 'tsplay/roles/lib/kubernetes/args.js'

const listScript = shellScript(
  'kubeadm-cluster-info',
  'probe',
  ['kubectl', 'columns', 'limit'],
  `${kubectlFunction}if nodes=$(kube get nodes "--request-timeout=$limit" -o "jsonpath=$columns" 2>&1); then
  sha256sum </etc/kubernetes/pki/ca.crt
  printf '%s\\n' "$nodes"
else
  echo error
  printf '%s\\n' "$nodes" | tail -n 1
fi`,
)

const errorResult = (error: string) => ({ answered: false, error, nodes: [], agentless: [], members: [] })

/** A member answers its health check only with a leader. */
const leaderlessVoters = (members: readonly Member[]): Pick<ClusterInfo, 'leaderless'> =>
  members.length === 0 || members.some(votes)
    ? {}
    : { leaderless: members.flatMap(({ name, address, learner }) => (learner ? [] : { name, address })) }

export const kubeadmClusterInfo = defineModule({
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
    const { stdout } = await host.query(
      listScript({
        kubectl: kubectlLine(args.kubectl),
        columns: nodeColumns,
        limit: `${Math.ceil(args.timeout)}s`,
      }),
    )
    const [head = 'error', ...lines] = outputLines(stdout)
    const { members, error } = args.etcd
      ? await readMembers(host, args.timeout, kubectlLine(args.kubectl))
      : { members: [], error: null }
    if (head === 'error')
      return {
        ...errorResult(lines.join(' ') || 'the API server is unreachable'),
        down: true,
        ...leaderlessVoters(members),
      }
    if (error !== null) return errorResult(error)
    return { answered: true, error, ca: head.slice(0, 64), members, ...combineAnswers(lines, members) }
  },
  neverChanges: true,
  diff: () => undefined,
  apply: async () => ({}),
  result: (_args, clusterInfo) => clusterInfo,
})
