import { commandLine, hostList } from 'tsplay/kit'
import { shortened } from '../cluster/table.js'
import { absentLines, durationText } from './absent.js'
import { diagnosisLines, type Line, prose, stepLines, verbatim } from './diagnosis/text.js'
import { backupOption, type Case, causes, type Diagnosis, hostsByText } from './diagnosis/types.js'
import type { ClusterStatus } from './status.js'

/** The columns fit an 80-column terminal. Problems, and values that most hosts share, are printed below the table. */
const heading = ['NODE', 'HOST', 'ROLE', 'STATUS', 'VERSION']

/** Returns the table rows: the heading, then one row per host. */
export function statusRows({ hosts }: ClusterStatus): string[][] {
  return [heading, ...hosts.map(rowOf)]
}

function rowOf(host: ClusterStatus['hosts'][number]): string[] {
  const { ready } = host
  const state = ready === null ? null : `${ready ? 'Ready' : 'NotReady'}${host.cordoned ? ',cordoned' : ''}`
  // A node stays Ready for almost a minute after its host has gone down.
  if (!host.reachable) {
    const known = ready && host.no_answer ? null : state
    return [host.name ?? '-', host.host, host.role, known ?? 'unreachable', host.version ?? '-']
  }
  if (host.service === null && ready === null) return ['-', host.host, host.role, 'not installed', '-']
  return [host.name ?? '-', host.host, host.role, state ?? '-', host.version ?? host.installed ?? '-']
}

type Reachable = Exclude<ClusterStatus['hosts'][number], { reachable: false }>

/** Summarizes a value across hosts: `firewall: ufw`, or `firewall: ufw on server-1, none on agent-1`. */
function summarizeValue(
  name: string,
  hosts: ClusterStatus['hosts'],
  read: (host: Reachable) => string | null,
) {
  const byValue = hostsByText(hosts, (host) => (host.reachable ? read(host) : null))
  const [only, ...others] = byValue.keys()
  if (only === undefined) return []
  const all = [...byValue].map(([value, names]) => `${value} on ${hostList(names)}`)
  return [`${name}: ${others.length === 0 ? only : all.join(', ')}`]
}

const firewallText = ({ firewall, firewall_table: table }: Reachable): string | null =>
  table.length === 0 ? firewall : `${firewall === 'none' ? '' : `${firewall} and `}the table tsplay-web`

/** The maximum number of problems to list. The rest are only counted. */
const maxProblems = 20

const truncateProblems = (lines: readonly string[]): Line[] =>
  shortened(lines, maxProblems).map((line) => prose(line, 2))

const advice = (text: string, command: Parameters<typeof commandLine>[0]): Line[] => [
  prose(`${text}:`),
  verbatim(commandLine(command), 2),
]

const emptyHosts = ({ hosts }: ClusterStatus): string[] =>
  hosts.flatMap((host) => (host.reachable && host.service === null && host.ready === null ? host.host : []))

type Saved = Pick<Case, 'backup' | 'snapshot'>

/** Empty hosts may replace lost ones, so a backup of the cluster comes before a new cluster. */
function emptyLines(distribution: string, saved: Saved): Line[] {
  const absent = `${distribution} is not installed on these hosts`
  if (!saved.backup && !saved.snapshot?.time)
    return advice(`${absent}. To install it`, { command: 'cluster' })
  return [
    ...advice(`${absent}, but the cluster has a backup. To bring it back`, {
      command: 'restore',
      options: backupOption(saved),
    }),
    ...advice('To create an empty cluster instead', { command: 'cluster' }),
  ]
}

/** Lists each remedy of the problems without a diagnosis once. */
function remedyLines({ findings, diagnoses }: ClusterStatus): Line[] {
  const steps = new Map(
    findings.flatMap(({ remedy }) => (remedy ? [[remedy.command ?? remedy.text, remedy] as const] : [])),
  )
  return steps.size === 0
    ? []
    : [
        diagnoses.length > 0 ? prose('if other problems remain:') : prose('next:', 2),
        ...stepLines([...steps.values()]),
      ]
}

function certificateLines({ hosts }: ClusterStatus): string[] {
  const days = Math.min(...hosts.flatMap((host) => (host.reachable ? (host.certificate_days ?? []) : [])))
  return Number.isFinite(days) && days >= 0 ? [`certificates: valid for ${days} days`] : []
}

function backupLines({ backup_age_seconds: age }: ClusterStatus): string[] {
  return age === null ? [] : [`backups: the newest on a server is ${durationText(age)} old`]
}

/** Negative for a cause that must be repaired before the unreachable hosts, positive for one that needs them. */
const place = ({ cause }: Diagnosis): number => causes.indexOf(cause) - causes.indexOf('unreachable')

/** Returns the summary lines below the table. */
export function statusLines(
  status: ClusterStatus,
  options: {
    distribution: string
    asked: boolean
    database: boolean
    readonly etcd?: boolean
  } & Partial<Saved>,
): Line[] {
  const { etcd, hosts, nodes, pods_not_running: pods } = status
  if (options.asked && emptyHosts(status).length === hosts.length)
    return emptyLines(options.distribution, { backup: null, ...options })
  const problems = status.findings.map(({ hosts, text }) =>
    hosts.length > 0 ? `${hostList(hosts)}: ${text}` : text,
  )
  const end =
    problems.length === 0
      ? [prose('no problems')]
      : [
          prose('problems:'),
          ...truncateProblems(problems),
          ...diagnosisLines(status.diagnoses.filter((each) => place(each) < 0)),
          // These hosts have several options, which are no sequence of steps.
          ...(status.answers ? absentLines(status) : []),
          ...diagnosisLines(status.diagnoses.filter((each) => place(each) > 0)),
          ...remedyLines(status),
        ]
  if (!status.answers)
    return [
      prose(
        options.asked
          ? 'nodes: no API server is reachable'
          : 'nodes: unknown, because --limit excludes all servers',
      ),
      ...end,
    ]
  const data = options.database ? 'an external database' : 'SQLite'
  const silent = hosts.filter((host) => !host.reachable && host.no_answer && host.ready).length
  const summary = [
    `nodes: ${nodes.ready - silent} of ${nodes.total} are Ready${silent > 0 ? `, ${silent} unknown` : ''}`,
    ...(status.spare_hosts.length > 0 ? [`spare hosts: ${hostList(status.spare_hosts)}`] : []),
    etcd === null
      ? `etcd: ${options.etcd ? 'no members found' : `none, the data is in ${data}`}`
      : `etcd: ${etcd.voting} of ${etcd.members} members vote (quorum: ${etcd.quorum})`,
    pods.length === 0 ? 'pods: all are running' : `pods: ${pods.length} not running`,
    ...certificateLines(status),
    ...backupLines(status),
    ...summarizeValue('cgroup driver', hosts, ({ cgroup_driver: driver, runtime }) =>
      driver === null ? null : `${driver}${runtime === options.distribution ? '' : ` (${runtime})`}`,
    ),
    ...summarizeValue('firewall', hosts, firewallText),
    ...status.warnings.map((warning) => `warning: ${warning}`),
  ]
  return [...summary.map((line) => prose(line)), ...end]
}
