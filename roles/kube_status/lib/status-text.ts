import { diagnosisLines } from './diagnosis/text.js'
import type { ClusterStatus } from './status.js'

/** The columns fit an 80-column terminal. Problems, and values that most hosts share, are printed below the table. */
const heading = ['HOST', 'ROLE', 'NODE', 'VERSION', 'ETCD', 'CERTS']

/** Returns the table rows: the heading, then one row per host. */
export function statusRows({ hosts }: ClusterStatus): string[][] {
  return [heading, ...hosts.map(rowOf)]
}

function rowOf(host: ClusterStatus['hosts'][number]): string[] {
  if (!host.reachable) return [host.host, host.role, 'unreachable', '-', '-', '-']
  const { ready, voter, certificate_days: days } = host
  return [
    host.host,
    host.roles?.join(',') || host.role,
    ready === null ? '-' : `${ready ? 'Ready' : 'NotReady'}${host.cordoned ? ',cordoned' : ''}`,
    host.version ?? host.installed ?? '-',
    voter === null ? '-' : voter ? 'votes' : 'no vote',
    days === null ? '-' : `${days} days`,
  ]
}

type Reachable = Exclude<ClusterStatus['hosts'][number], { reachable: false }>

/** Summarizes a value across hosts: `firewall: ufw`, or `firewall: ufw on 3 hosts, none on agent-1`. */
function summarizeValue(
  name: string,
  hosts: ClusterStatus['hosts'],
  read: (host: Reachable) => string | null,
) {
  const byValue = new Map<string, string[]>()
  for (const host of hosts) {
    const value = host.reachable ? read(host) : null
    if (value !== null) byValue.set(value, [...(byValue.get(value) ?? []), host.host])
  }
  const [only, ...others] = byValue.keys()
  if (only === undefined) return []
  const where = (names: readonly string[]) =>
    names.length > 2 ? `${names.length} hosts` : names.join(' and ')
  const all = [...byValue].map(([value, names]) => `${value} on ${where(names)}`)
  return [`${name}: ${others.length === 0 ? only : all.join(', ')}`]
}

/** The maximum number of problems to list. The rest are only counted. */
const maxProblems = 20

const truncateProblems = (lines: readonly string[]): string[] => [
  ...lines.slice(0, maxProblems).map((line) => `  ${line}`),
  ...(lines.length > maxProblems ? [`  and ${lines.length - maxProblems} more`] : []),
]

/** Returns the summary lines below the table. */
export function statusLines(
  status: ClusterStatus,
  options: { distribution: string; asked: boolean; database: boolean; readonly etcd?: boolean },
): string[] {
  const { etcd, hosts, nodes, pods_not_running: pods } = status
  const podLines = pods.map(
    ({ name, state, node }) => `pod ${name}: ${state}${node === null ? '' : ` on ${node}`}`,
  )
  // Pod problems come last, because they are less specific.
  const problems = [...status.problems.slice(0, status.problems.length - pods.length), ...podLines]
  const end =
    problems.length === 0
      ? ['no problems']
      : ['problems:', ...truncateProblems(problems), ...diagnosisLines(status.diagnoses)]
  if (!status.answers)
    return [
      options.asked ? 'nodes: no server answers' : 'nodes: unknown, because --limit excludes all servers',
      ...end,
    ]
  const data = options.database ? 'an external database' : 'SQLite'
  return [
    `nodes: ${nodes.ready} of ${nodes.total} are Ready`,
    etcd === null
      ? `etcd: ${options.etcd ? 'no members found' : `none, the data is in ${data}`}`
      : `etcd: ${etcd.voting} of ${etcd.members} members vote (quorum: ${etcd.quorum})`,
    pods.length === 0 ? 'pods: all are running' : `pods: ${pods.length} not running`,
    ...summarizeValue('cgroup driver', hosts, ({ cgroup_driver: driver, runtime }) =>
      driver === null ? null : `${driver}${runtime === options.distribution ? '' : ` (${runtime})`}`,
    ),
    ...summarizeValue('firewall', hosts, ({ firewall }) => firewall),
    ...status.warnings.map((warning) => `warning: ${warning}`),
    ...end,
  ]
}
