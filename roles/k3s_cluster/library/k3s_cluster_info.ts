import { defineModule, ModuleFailure, type ProbeHost, z } from 'tsplay'
import { bool, outputText, port, refusal, seconds, shellScript } from 'tsplay/kit'
import {
  type EtcdMember,
  type ServerAnswer,
  viewCluster,
} from 'tsplay/roles/kube_cluster/lib/cluster-view.js'
import { restartProblem } from 'tsplay/roles/kube_cluster/lib/quorum.js'
import { kubectl, kubectlFunction, kubectlLine, nodeName } from 'tsplay/roles/kube_modules/lib/args.js'
import {
  isMemberOf,
  membersProblem,
  membersWithoutNode,
  nodeColumns,
  parseMembers,
  parseNodes,
} from '../lib/node-list.js'

const args = z.strictObject({
  kubectl,
  without: nodeName
    .optional()
    .describe('A server that will restart. The task fails unless all other etcd members work.'),
  agentless: bool
    .default(false)
    .describe('Whether etcd has members without an agent, which the nodes do not show.'),
  port: port.default(6443).describe('`https-listen-port` of the servers.'),
  timeout: seconds.default(15).describe('Time limit of each request, in seconds.'),
})

type Args = z.output<typeof args>

const listScript = shellScript(
  'k3s-cluster-info',
  'probe',
  ['kubectl', 'columns', 'limit'],
  `${kubectlFunction}dir=$(mktemp -d) || exit 1
trap 'rm -rf -- "$dir"' EXIT
# Most of the time of a request is the start of kubectl, so both run at the same time.
(kube get --raw /db/info "--request-timeout=$limit" 2>"$dir/members-error" || tail -n 1 "$dir/members-error") >"$dir/members" &
nodes=$(kube get nodes "--request-timeout=$limit" -o "jsonpath=$columns" 2>"$dir/error")
status=$?
wait "$!"
if [ "$status" = 0 ]; then
  printf 'nodes\\n%s\\n' "$nodes"
  printf 'members\\n'
  cat "$dir/members"
else
  printf 'error\\n'
  tail -n 1 "$dir/error"
fi`,
)

/** Pings servers directly: an agentless server has no node, and a node stays Ready for a while after k3s has stopped. */
const pingScript = shellScript(
  'k3s-ping',
  'probe',
  ['kubectl', 'urls', 'limit'],
  `${kubectlFunction}for url in $urls; do
  if kube get --raw /ping --server "$url" "--request-timeout=$limit" >/dev/null 2>&1; then echo yes; else echo no; fi
done`,
)

type QueryResult = ServerAnswer & { readonly error: string | null; readonly responds?: boolean }

export const k3sClusterInfo = defineModule({
  name: 'k3s_cluster_info',
  doc: {
    summary: 'Get the nodes of a cluster and its etcd members',
    description:
      'Runs on a server. Returns `nodes`, and `agentless`: the etcd members whose server runs no agent. If the server does not ' +
      'answer, or cannot list the members, the task does not fail: `answered` is false, and `error` has the reason. Changes nothing.',
    examples: [
      '- k3s_cluster_info: {}\n  register: cluster',
      '- name: Wait until the cluster can work without this server\n  k3s_cluster_info: { without: server-1 }\n  register: cluster\n  until: "!cluster.failed"\n  retries: 30',
    ],
  },
  args,
  async probe(host, args: Args): Promise<QueryResult> {
    const queryResult = await readCluster(host, args)
    const problem = args.without === undefined ? undefined : downtimeProblem(args.without, queryResult)
    if (problem === undefined) return queryResult
    throw new ModuleFailure(
      refusal(`${args.without} cannot be stopped now: ${problem}`, {
        text: 'Find the cause',
        command: 'status',
      }),
      {
        answered: queryResult.error === null,
      },
    )
  },
  neverChanges: true,
  diff: () => undefined,
  apply: async () => ({}),
  result: (_args, found) => ({ answered: found.error === null, ...found }),
})

async function readCluster(host: ProbeHost, args: Args): Promise<QueryResult> {
  const limit = `${Math.ceil(args.timeout)}s`
  const run = { kubectl: kubectlLine(args.kubectl), limit }
  const options = { timeoutMs: (args.timeout * 2 + 30) * 1000 }
  const output = outputText((await host.query(listScript({ ...run, columns: nodeColumns }, options))).stdout)
  if (!output.startsWith('nodes\n'))
    return {
      nodes: [],
      agentless: [],
      error: output.slice('error\n'.length).trim() || 'the API server is unreachable',
    }
  const at = output.lastIndexOf('\nmembers\n')
  const nodes = parseNodes(output.slice(0, at))
  const info = output.slice(at + 9)
  const error = membersProblem(info, nodes, args.agentless)
  if (error !== undefined) return { nodes, agentless: [], error, responds: true }
  const members = parseMembers(info)
  const membersToCheck = args.without === undefined ? membersWithoutNode(members, nodes) : members
  const checked = await withHealth(host, membersToCheck, run, args)
  const down = checked.filter(({ healthy }) => !healthy)
  return {
    nodes: nodes.map((node) =>
      down.some((member) => isMemberOf(member, node)) ? { ...node, ready: false } : node,
    ),
    agentless: membersWithoutNode(checked, nodes),
    error: null,
  }
}

/** Returns the reason why a server cannot be stopped safely, or undefined if it can. */
const downtimeProblem = (name: string, { error, ...answer }: QueryResult): string | undefined =>
  error ?? restartProblem(name, viewCluster(new Map([['', answer]]), []).nodes)

async function withHealth(
  host: ProbeHost,
  members: readonly EtcdMember[],
  run: { kubectl: string; limit: string },
  { port, timeout }: Args,
) {
  if (members.length === 0) return []
  const urls = members.map(
    ({ address }) => `https://${address.includes(':') ? `[${address}]` : address}:${port}`,
  )
  const options = { timeoutMs: (timeout * members.length + 30) * 1000 }
  const { stdout } = await host.query(pingScript({ ...run, urls: urls.join(' ') }, options))
  const answers = outputText(stdout).split('\n')
  return members.map((member, at) => ({ ...member, healthy: answers[at] === 'yes' }))
}
