import { defineModule, ModuleFailure, type ProbeHost, z } from 'tsplay'
import { bool, outputLines, outputText, path, port, refusal, seconds, text } from 'tsplay/kit'
import { serverUrl } from 'tsplay/roles/lib/cluster/address.js'
import { type EtcdMember, type ServerAnswer, viewCluster } from 'tsplay/roles/lib/cluster/cluster-view.js'
import { restartProblem } from 'tsplay/roles/lib/cluster/quorum.js'
import type { ClusterInfo } from 'tsplay/roles/lib/cluster/types.js'
import { listScript, pingScript } from 'tsplay/roles/lib/k3s/cluster-scripts.js'
import {
  k3sNodeOf,
  membersProblem,
  membersWithoutNode,
  nodeNameOf,
  parseMembers,
  withMembers,
} from 'tsplay/roles/lib/k3s/node-list.js'
import { parsePage } from 'tsplay/roles/lib/kubernetes/api/list.js'
import { kubectl, kubectlLine, nodeName } from 'tsplay/roles/lib/kubernetes/args.js'
import { unpacked } from 'tsplay/roles/lib/kubernetes/client.js'

const args = z.strictObject({
  kubectl,
  without: nodeName
    .optional()
    .describe('A server that will restart. The task fails unless all other etcd members work.'),
  agentless: bool
    .default(false)
    .describe('Whether etcd has members without an agent, which the nodes do not show.'),
  running: z
    .array(text)
    .optional()
    .describe('The nodes whose k3s is known to run. The other etcd members are pinged.'),
  pki: path
    .optional()
    .describe(
      'The directory with the CAs of an etcd server. Without a quorum, `leaderless` then has its voters.',
    ),
  port: port.default(6443).describe('`https-listen-port` of the servers.'),
  timeout: seconds.default(15).describe('Time limit of each request, in seconds.'),
})

type Args = z.output<typeof args>

type QueryResult = ServerAnswer &
  Pick<ClusterInfo, 'responds' | 'down' | 'leaderless'> & { readonly error: string | null }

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
    ).coded('member-down')
  },
  neverChanges: true,
  diff: () => undefined,
  apply: async () => ({}),
  result: (_args, found) => ({ answered: found.error === null, ...found }),
})

function outage(error: string, members: readonly EtcdMember[]): QueryResult {
  const down = { nodes: [], agentless: [], down: true }
  if (members.length === 0) return { ...down, error: error || 'the API server is unreachable' }
  const leaderless = members.flatMap((member) =>
    member.learner ? [] : { name: nodeNameOf(member), address: member.address },
  )
  return { ...down, error: 'etcd has no leader', leaderless }
}

async function readCluster(host: ProbeHost, args: Args): Promise<QueryResult> {
  const { timeout, pki, running, without } = args
  const values = {
    kubectl: kubectlLine(args.kubectl),
    pki: pki ?? '',
    limit: String(Math.ceil(timeout)),
    election: String(Math.ceil(timeout / 3)),
  }
  const output = outputText(
    unpacked(await host.query(listScript(values, { timeoutMs: (timeout * 6 + 30) * 1000 }))),
  )
  const [, kind, body = '', info = ''] = /^(\w+)\n(.*)\nmembers(?:\n|$)(.*)/s.exec(output) ?? []
  const members = parseMembers(info)
  if (kind !== 'nodes') return outage(body.trim(), members)
  // Warnings of kubectl may precede the list.
  const nodes = parsePage('nodes', body.slice(body.search(/^\{/m))).items.map(k3sNodeOf)
  const error = membersProblem(info, nodes, args.agentless)
  if (error !== undefined) return { nodes, agentless: [], error, responds: true }
  const agentless = membersWithoutNode(members, nodes)
  const doubtful = members.filter(
    (member) =>
      without !== undefined || agentless.includes(member) || running?.includes(nodeNameOf(member)) === false,
  )
  const down = await silentMembers(host, doubtful, args)
  return {
    nodes: withMembers(nodes, members, down),
    agentless: agentless.map((member) => ({ ...member, healthy: !down.includes(member) })),
    error: null,
  }
}

/** Returns the reason why a server cannot be stopped safely, or undefined if it can. */
const downtimeProblem = (name: string, { error, ...answer }: QueryResult): string | undefined =>
  error ?? restartProblem(name, viewCluster(new Map([['', answer]]), []).nodes)

async function silentMembers(
  host: ProbeHost,
  members: readonly EtcdMember[],
  args: Args,
): Promise<EtcdMember[]> {
  if (members.length === 0) return []
  const urlOf = ({ address }: EtcdMember): string => serverUrl(address, args.port)
  const values = {
    kubectl: kubectlLine(args.kubectl),
    // A ping needs neither etcd nor the API server, and each dead member costs the whole limit.
    limit: String(Math.ceil(args.timeout / 3)),
    urls: members.map(urlOf).join(' '),
  }
  const { stdout } = await host.query(pingScript(values, { timeoutMs: (args.timeout + 30) * 1000 }))
  return members.filter((member) => !outputLines(stdout).includes(urlOf(member)))
}
