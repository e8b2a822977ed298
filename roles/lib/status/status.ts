import { commandText } from 'tsplay/kit'
import { type InventoryHost, matchHosts } from '../cluster/host-match.js'
import { quorumOf, zoneWarnings } from '../cluster/quorum.js'
import { doubtfulHosts, doubtText } from '../state/skip/doubt.js'
import { diagnose } from './diagnosis/diagnose.js'
import type { Case, Diagnosis, Patient } from './diagnosis/types.js'
import { ofCluster, ofHosts, textsOf, withRemedies } from './findings.js'
import {
  firstExpiry,
  type HostContext,
  type HostStatus,
  type HostView,
  hostOf,
  lookValue,
  nodeNameOf,
} from './host.js'
import {
  type ClusterItem,
  type Node,
  type NodeContext,
  nodeOf,
  podsNotRunning,
  podText,
  silentNodes,
} from './items.js'
import { strayPods } from './network/stray-pods.js'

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

/** The input of `statusOf`. */
export interface StatusRequest extends NodeContext, HostContext {
  readonly cluster: string
  readonly hosts: readonly HostView[]
  /** Hosts of the inventory that are unreachable, or that --limit excludes. */
  readonly others?: readonly InventoryHost[]
  readonly spare?: readonly string[]
  /** The problems that earlier tasks have found, by code. */
  readonly problems?: Readonly<Record<string, readonly string[]>>
  readonly backupAge?: number | null
  readonly warnings?: Readonly<Record<string, readonly string[]>>
  /** Nodes, pods and leases; null if no server answered. */
  readonly items: readonly ClusterItem[] | null
  /** Whether any server was queried. False if --limit excludes all servers, in which case the nodes are unknown. */
  readonly asked: boolean
  /** Whether pods get their addresses from the subnets of their nodes. Calico and Cilium have their own ranges. */
  readonly usesSubnets?: boolean
  /** Members of etcd that are not nodes. */
  readonly agentless?: readonly { readonly learner: boolean; readonly healthy: boolean }[]
  readonly repair?:
    | Pick<
        Case,
        | 'members'
        | 'halfway'
        | 'spare'
        | 'answered'
        | 'backup'
        | 'snapshot'
        | 'endpoint'
        | 'tsplay'
        | 'timeout'
      >
    | undefined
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
  const listed = items?.filter((item) => item.kind === 'Node').map((item) => nodeOf(item, request))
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
  { repair, assessment, cluster, distribution, hosts: views, now, items, usesSubnets }: StatusRequest,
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
    strayPods: usesSubnets ? strayPods(items ?? []) : [],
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
