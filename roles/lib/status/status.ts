import { X509Certificate } from 'node:crypto'
import { commandText } from 'tsplay/kit'
import { type InventoryHost, matchHosts } from '../cluster/host-match.js'
import { quorumOf, zoneWarnings } from '../cluster/quorum.js'
import { doubtfulHosts, doubtText } from '../state/skip/doubt.js'
import { diagnose } from './diagnosis/diagnose.js'
import type { Case, Diagnosis, Patient } from './diagnosis/types.js'
import { type Check, ofCluster, ofHosts, textsOf, withRemedies } from './findings.js'
import {
  type ClusterItem,
  type Node,
  type NodeContext,
  nodeOf,
  podsNotRunning,
  podText,
  silentNodes,
} from './items.js'

/** The data that this run has collected from a host. */
export interface HostView {
  readonly host: string
  readonly server: boolean
  /** The output of the distribution's `status` step; null if the host is unreachable. */
  readonly look: string | null
  /** The configured node name, if any. */
  readonly nodeName: string | null
  /** Whether the host runs pods. False for an agentless server. */
  readonly isNode: boolean
  readonly installedRole?: string | null
  /** Two digests of the service's files: as they are on disk, and as the running service loaded them. */
  readonly digests: readonly string[]
  /** The release set in the inventory. */
  readonly wanted: string | null
  readonly runtime: string
  readonly cgroups: {
    readonly kubelet?: string | null | undefined
    readonly runtime?: string | null | undefined
  }
  readonly blocked?: Patient['blocked']
  /** Without it, the host is not diagnosed. */
  readonly evidence?:
    | Pick<Patient, 'probe' | 'clockMs' | 'address' | 'pinned' | 'apiError' | 'checksNetwork'>
    | undefined
}

/** Returns when the first non-CA certificate expires, or null if there is none. */
function firstExpiry(text: string): number | null {
  const pems = text.match(/-----BEGIN CERTIFICATE-----[\s\S]*?-----END CERTIFICATE-----/g) ?? []
  const expiryTimes = pems.flatMap((pem) => {
    try {
      const { ca, validTo } = new X509Certificate(pem)
      return ca ? [] : Date.parse(validTo)
    } catch {
      // A damaged file must not hide the status. The log of its component names it.
      return []
    }
  })
  return expiryTimes.length === 0 ? null : Math.min(...expiryTimes)
}

const lookValue = (look: string, key: string) => new RegExp(`^${key} (.*)$`, 'm').exec(look)?.[1] ?? null

const nodeNameOf = ({ nodeName, look, host }: HostView): string =>
  (nodeName ?? lookValue(look ?? '', 'hostname') ?? host).toLowerCase()

/** Returns all hosts as `matchHosts` takes them. A host that was read names its node. */
function inventoryOf({ hosts, others = [] }: StatusRequest): InventoryHost[] {
  const listed = new Set(others.map(({ name }) => name))
  const own = hosts.flatMap((view) => {
    const identity = view.look === null ? null : { node: nodeNameOf(view), machine: null, joined: true }
    return listed.has(view.host)
      ? []
      : { name: view.host, server: view.server, agent: true, addresses: [], identity }
  })
  return [...own, ...others]
}

/** Describes a host that could not be read, as the API sees it. */
function absentHost({ host, server }: HostView, nodes: readonly Node[] | null, request: StatusRequest) {
  const node = nodes?.find((found) => found.host === host)
  const downMs = node?.since && !node.ready ? request.now.getTime() - Date.parse(node.since) : null
  return {
    ...{ host, name: node?.name ?? null, role: server ? 'server' : 'agent' },
    reachable: false,
    ...{ version: node?.version ?? null, ready: node?.ready ?? null, cordoned: node?.cordoned ?? null },
    not_ready_seconds: downMs === null ? null : Math.max(0, Math.floor(downMs / 1000)),
    no_answer: request.silent?.includes(host) ?? true,
    spare_pool: request.sparePools?.[host] ?? null,
    problems: ['unreachable'],
  } as const
}

function hostOf(view: HostView, nodes: readonly Node[] | null, request: StatusRequest) {
  const { distribution, minDays, now } = request
  const { host, server, look, digests, wanted } = view
  const role = server ? 'server' : 'agent'
  if (look === null)
    return {
      host,
      status: absentHost(view, nodes, request),
      checks: [['unreachable', 'unreachable']] as Check[],
    }
  const probeValue = (key: string) => lookValue(look, key)
  const name = nodeNameOf(view)
  const node = nodes?.find((found) => found.name === name) ?? null
  const [unit, service, installed] = [probeValue('unit'), probeValue('state'), probeValue('version')]
  const isActive = service === 'active'
  const [kubelet, cgroup] = isActive
    ? [view.cgroups.kubelet || null, view.cgroups.runtime || null]
    : [null, null]
  const [onDisk, loaded] = digests
  const expires = firstExpiry(look)
  const certificateDays = expires === null ? null : Math.floor((expires - now.getTime()) / 86_400_000)
  const problems: Check[] = [
    unit === null
      ? ['not-installed', `${distribution} is not installed`]
      : !isActive && ['not-active', `${distribution} is ${service}`],
    (view.installedRole ?? role) !== role && [
      'wrong-role',
      `is installed as ${view.installedRole}, not as ${role}: run ${commandText('remove-node', { node: host })}, and then ${commandText('cluster')}`,
    ],
    nodes !== null && node === null && view.isNode && ['unregistered', 'not in the cluster'],
    node !== null && !node.ready && ['not-ready', 'NotReady'],
    node?.voter === false && ['not-voting', 'does not vote'],
    node?.cordoned === true && ['cordoned', 'cordoned'],
    cgroup !== null &&
      kubelet !== null &&
      kubelet !== cgroup && [
        'cgroup-driver',
        `kubelet uses the cgroup driver ${kubelet}, the runtime ${cgroup}`,
      ],
    certificateDays !== null &&
      certificateDays < minDays && [
        'certificates',
        certificateDays < 0
          ? 'a certificate has expired'
          : `a certificate expires in ${certificateDays} days`,
      ],
  ]
  const drift: Check[] = [
    Boolean(node?.lacks) && ['skipped', 'has missed a run'],
    wanted !== null &&
      installed !== null &&
      installed !== wanted && ['release', `the inventory sets ${wanted}`],
    node !== null &&
      installed !== null &&
      node.version !== installed && ['restart-pending', `${installed} is installed, but not running yet`],
    unit !== null &&
      onDisk !== undefined &&
      onDisk !== loaded &&
      (loaded === 'nothing'
        ? ['not-adopted', 'was not started by tsplay']
        : ['restart-pending', 'its configuration changed after it started']),
  ]
  const status = {
    ...({ host, name, role, reachable: true, service, installed, version: node?.version ?? null } as const),
    ...{ ready: node?.ready ?? null, voter: node?.voter ?? null, cordoned: node?.cordoned ?? null },
    ...{ certificate_days: certificateDays, cgroup_driver: cgroup, kubelet_cgroup_driver: kubelet },
    ...{ runtime: view.runtime, firewall: probeValue('firewall'), roles: node?.roles ?? null },
    problems: textsOf(problems),
    drift: textsOf(drift),
  } as const
  return { host, status, checks: [...problems, ...drift] }
}

type HostStatus = ReturnType<typeof hostOf>['status']

/** The input of `statusOf`. */
export interface StatusRequest extends NodeContext {
  readonly cluster: string
  readonly distribution: string
  readonly hosts: readonly HostView[]
  /** Hosts of the inventory that are unreachable, or that --limit excludes. */
  readonly others?: readonly InventoryHost[]
  /** The unreachable hosts on which no SSH server answers. Default: all. */
  readonly silent?: readonly string[] | undefined
  readonly spare?: readonly string[]
  /** For each host whose pool has a spare host, that pool. */
  readonly sparePools?: Readonly<Record<string, string>>
  /** The problems that earlier tasks have found, by code. */
  readonly problems?: Readonly<Record<string, readonly string[]>>
  readonly backupAge?: number | null
  readonly warnings?: Readonly<Record<string, readonly string[]>>
  /** Nodes, pods and leases; null if no server answered. */
  readonly items: readonly ClusterItem[] | null
  /** Whether any server was queried. False if --limit excludes all servers, in which case the nodes are unknown. */
  readonly asked: boolean
  /** Members of etcd that are not nodes. */
  readonly agentless?: readonly { readonly learner: boolean; readonly healthy: boolean }[]
  readonly repair?:
    | Pick<Case, 'members' | 'answered' | 'backup' | 'snapshot' | 'endpoint' | 'tsplay' | 'timeout'>
    | undefined
  readonly minDays: number
  readonly now: Date
}

/** Returns the members of etcd. The assessment has those on servers, and none if etcd has separate hosts. */
function membersOf({ assessment, agentless = [] }: StatusRequest): readonly { readonly votes: boolean }[] {
  if (assessment?.members?.length) return assessment.members
  return agentless.map(({ learner, healthy }) => ({ votes: healthy && !learner }))
}

/** Computes the state of a cluster and its drift from the inventory. status.yaml writes the result as JSON. */
export function statusOf(request: StatusRequest) {
  const { cluster, items, asked, now } = request
  const inventory = inventoryOf(request)
  const listed = items?.filter(({ kind }) => kind === 'Node').map((item) => nodeOf(item, request))
  const nodes = listed ? matchHosts(listed, inventory) : null
  const checked = request.hosts.map((view) => hostOf(view, nodes, request))
  const hosts = checked.map(({ status }) => status)
  const unmatched = (nodes ?? []).flatMap(({ name, host }) => (host === null ? name : []))
  const doubtful = doubtfulHosts(nodes ?? [], inventory)
  const unlisted = doubtful.length > 0 ? [] : unmatched
  const unreachable = hosts.flatMap(({ name, reachable }) => (reachable ? [] : (name ?? [])))
  const pods = podsNotRunning(items ?? [], silentNodes(items ?? [], [...unmatched, ...unreachable]))
  const members = items === null ? [] : membersOf(request)
  const state = caseOf(request, hosts, nodes, unlisted)
  const diagnoses = state ? diagnose(state) : []
  const outage = ofCluster(
    'api',
    items === null && asked ? [describeApiOutage(hosts, request.distribution)] : [],
  )
  const others = [
    ...diagnoses.flatMap(({ cause, summary }) =>
      listedCauses.includes(cause) ? [] : ofCluster(cause, [summary]),
    ),
    ...Object.entries(request.problems ?? {}).flatMap(([code, texts]) =>
      ofCluster(code, [...new Set(texts)]),
    ),
    ...ofCluster('unidentified-host', doubtful.length > 0 ? [doubtText(unmatched, doubtful)] : []),
    ...ofCluster(
      'unlisted',
      unlisted.map((name) => `node ${name} is not in the inventory`),
    ),
  ]
  const ofPods = ofCluster('pod', pods.map(podText))
  const notices = [
    ...ofCluster('zones', zoneWarnings(memberZones(nodes ?? [], request))),
    ...Object.entries(request.warnings ?? {}).flatMap(([code, texts]) => ofCluster(code, texts)),
  ].map(({ code, text }) => ({ code, text }))
  return {
    cluster,
    time: now.toISOString(),
    answers: items !== null,
    etcd:
      members.length === 0
        ? null
        : {
            members: members.length,
            voting: members.filter(({ votes }) => votes).length,
            quorum: quorumOf(members.length),
          },
    nodes: { total: nodes?.length ?? 0, ready: nodes?.filter(({ ready }) => ready).length ?? 0 },
    hosts,
    spare_hosts: request.spare ?? [],
    nodes_not_in_inventory: unlisted,
    pods_not_running: pods,
    warnings: notices.map(({ text }) => text),
    notices,
    backup_age_seconds: request.backupAge ?? null,
    diagnoses,
    findings: withRemedies([...outage, ...ofHosts(checked), ...others, ...ofPods], diagnoses, state),
    problems: [
      ...outage.map(({ text }) => text),
      ...checked.flatMap(({ host, checks }) => textsOf(checks).map((text) => `${host}: ${text}`)),
      ...others.map(({ text }) => text),
      ...pods.map(({ name, state }) => `pod ${name}: ${state}`),
    ],
  }
}

/** The causes that the problems of the hosts already name. */
const listedCauses: readonly Diagnosis['cause'][] = [
  'certificates',
  'stopped',
  'api',
  'skipped',
  'cordoned',
  'release',
  ...(['unreachable', 'unlisted', 'new', 'reinstalled', 'unregistered', 'starting'] as const),
]

function caseOf(
  { repair, assessment, cluster, distribution, hosts: views, now }: StatusRequest,
  hosts: readonly HostStatus[],
  nodes: readonly Node[] | null,
  unlisted: readonly string[],
): Case | undefined {
  if (repair === undefined) return undefined
  const nodesByName = new Map(nodes?.map((node) => [node.name, node]))
  const patients = views.flatMap(
    ({ host, server, look, wanted, evidence, blocked, installedRole }, at): Patient[] => {
      const found = hosts[at]!
      const unit = lookValue(look ?? '', 'unit')
      if (!found.reachable || unit === null || evidence === undefined) return []
      const { name, service, installed } = found
      const [node, expires] = [nodesByName.get(name) ?? null, firstExpiry(look!)]
      return [
        {
          ...evidence,
          ...(installedRole === 'agent' && { apiError: null }),
          host,
          name,
          server,
          unit,
          service: service!,
          installed,
          wanted,
          node,
          expires,
          blocked,
        },
      ]
    },
  )
  const unreachable = hosts.flatMap(({ host, reachable }) => (reachable ? [] : host))
  const inRun = new Set(views.map(({ host }) => host))
  const listed = assessment?.members?.flatMap(({ host, isGone }) => (isGone ? [] : host!))
  // While etcd cannot be asked, each server with an installation may be a member.
  const isEmpty = (name: string) =>
    hosts.some((host) => host.host === name && host.reachable && host.service === null)
  return {
    assessment: assessment && {
      ...assessment,
      machines: assessment.machines.filter(({ host }) => inRun.has(host)),
      unlisted: assessment.unlisted.filter(({ name }) => unlisted.includes(name)),
    },
    ...repair,
    cluster,
    members: listed ?? repair.members.filter((name) => !isEmpty(name)),
    distribution: distribution === 'kubeadm' ? 'kubeadm' : 'k3s',
    hosts: patients,
    unreachable,
    now: now.getTime(),
  }
}

/** Returns the zone of each etcd member, from its node's label or, for an agentless server, from the inventory. */
function memberZones(nodes: readonly Node[], { hosts, agentless = [], zones }: StatusRequest) {
  const etcd = zones?.etcd ?? {}
  const listed = hosts.filter(({ host, look, isNode }) => host in etcd && look !== null && !isNode)
  return [
    ...nodes.filter(({ voter }) => voter !== null).map(({ zone }) => zone),
    ...agentless.map((_, at) => etcd[listed[at]?.host ?? ''] ?? null),
  ]
}

function describeApiOutage(hosts: readonly HostStatus[], distribution: string): string {
  const states = hosts.flatMap((host) =>
    host.role === 'server' && host.reachable && host.installed !== null ? [host.service] : [],
  )
  const areStopped =
    states.length > 0 && states.every((state) => state !== 'active' && state !== 'activating')
  return areStopped
    ? `no API server is reachable, because ${distribution} is stopped: ${distribution === 'k3s' ? `run ${commandText('start')}` : 'start the kubelets'}`
    : 'no API server is reachable'
}

export type ClusterStatus = ReturnType<typeof statusOf>
