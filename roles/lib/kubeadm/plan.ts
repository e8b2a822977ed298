import type { ClusterInfo } from './cluster-info.js'
import { isMemberOf } from './members.js'
import type { KubeadmFacts, NodeState } from './types.js'

/** A host in this run, with its facts and its wanted state. */
export interface PlannedHost {
  readonly host: string
  readonly server: boolean
  readonly name: string
  readonly addresses: readonly string[]
  readonly facts: KubeadmFacts
  readonly wanted: NodeState
  /** What the user must do when the kubelet gets its settings. */
  readonly advice?: string | undefined
}

export interface PlanRequest {
  /** `upgrade` joins no host and changes no setting; `scale` only joins. */
  readonly mode: 'cluster' | 'upgrade' | 'scale'
  readonly hosts: readonly PlannedHost[]
  /** All servers of the inventory. */
  readonly servers: readonly string[]
  /** The hosts that may join; null allows all hosts. */
  readonly joinable: readonly string[] | null
  readonly answers: readonly (ClusterInfo & { readonly host: string })[]
  readonly etcd: boolean
  /** Whether tsplay runs etcd on separate hosts. */
  readonly etcd_hosts?: boolean
  /** Whether to discard manual edits to the manifests. */
  readonly force: boolean
  /** Whether a restore creates its temporary cluster. */
  readonly rebuilds?: boolean
}

/** The hosts for each step, in execution order. */
export interface Plan {
  readonly init: readonly string[]
  /** A server whose API is available after `init`. `answer` is the cluster state that it reported, or null. */
  readonly api_host: string
  readonly answer: ClusterInfo | null
  /** The name of the backup to save first. Null unless an upgrade or a change of etcd begins in this run. */
  readonly saves: 'before-upgrade' | 'before-etcd-change' | null
  readonly upgrade: readonly string[]
  /** The server that runs `kubeadm upgrade apply`. */
  readonly applies: string | null
  readonly configure: readonly string[]
  readonly changes_etcd: boolean
  /** The servers that record the ConfigMap upload in their state. Only the first one uploads. */
  readonly upload: readonly string[]
  readonly restarts_proxy: boolean
  readonly server_kubelets: readonly string[]
  readonly agent_kubelets: readonly string[]
  readonly join_servers: readonly string[]
  readonly join_agents: readonly string[]
}

const names = (hosts: readonly PlannedHost[]): string[] => hosts.map(({ host }) => host)

/** Returns whether a host's recorded state differs from its wanted state in any of the keys. */
export const differs = ({ facts, wanted }: PlannedHost, ...keys: readonly (keyof NodeState)[]): boolean =>
  keys.some((key) => facts.state[key] !== wanted[key])

/** Returns the server that creates the cluster: the one with an interrupted init, or the first if all servers are unused. */
function findInitServer({ hosts, answers, etcd }: PlanRequest): PlannedHost | undefined {
  const servers = hosts.filter(({ server }) => server)
  const used = servers.filter(
    ({ facts }) => (etcd && facts.has_data) || facts.state.joined || facts.state.begun,
  )
  if (used.length === 0) return answers.length === 0 ? servers[0] : undefined
  const [only] = used
  const isOnlyServer = used.length === 1 && answers.every(({ host }) => host === only!.host)
  return isOnlyServer && only!.facts.state.begun === 'init' ? only : undefined
}

/** Returns whether a host has joined. The state file is not enough: a server whose etcd member was removed must rejoin. */
function hasJoined(host: PlannedHost, clusterInfo: ClusterInfo | null, etcd: boolean): boolean {
  if (host.facts.state.joined === undefined) return false
  return (
    !host.server ||
    !etcd ||
    clusterInfo === null ||
    clusterInfo.members.some((member) => isMemberOf(member, host))
  )
}

function needsKubelet(
  host: PlannedHost,
  mode: PlanRequest['mode'],
  clusterInfo: ClusterInfo | null,
): boolean {
  if (mode !== 'cluster') return mode === 'upgrade' && (host.facts.foreign || differs(host, 'release'))
  // A kubelet registers its node only when it starts.
  const isUnregistered = clusterInfo !== null && !clusterInfo.nodes.some(({ name }) => name === host.name)
  const isEdited = host.facts.kubelet_files !== host.wanted.kubelet
  return isUnregistered || isEdited || differs(host, 'release', 'kubelet', 'kubelet_patches', 'driver')
}

/** Decides which hosts need each step. `planProblems` has the rules of kubeadm, and kube_plan those of every cluster. */
export function planCluster(request: PlanRequest): Plan {
  const { mode, hosts, joinable, answers, etcd, force } = request
  const init = mode === 'cluster' ? findInitServer(request) : undefined
  const isUnfinished = (name: string) => hosts.some(({ host, facts }) => host === name && !facts.state.joined)
  const clusterInfo = init ? null : (answers.find(({ host }) => !isUnfinished(host)) ?? null)
  const members = hosts.filter((host) => hasJoined(host, clusterInfo, etcd))
  const joining = hosts.filter(
    (host) =>
      mode !== 'upgrade' &&
      host !== init &&
      !members.includes(host) &&
      (joinable?.includes(host.host) ?? true),
  )
  // Sort broken servers first, so that they are repaired before a working server is changed.
  const healthRank = ({ host }: PlannedHost) => Number(answers.some((each) => each.host === host))
  const servers = members.filter(({ server }) => server).sort((a, b) => healthRank(a) - healthRank(b))
  const upgrade = mode === 'scale' ? [] : servers.filter((host) => differs(host, 'api_release'))
  const configure = servers.filter(
    (host) =>
      mode === 'cluster' && (differs(host, 'control_plane') || (force && host.facts.edited.length > 0)),
  )
  const interrupted = upgrade.find(({ facts }) => facts.state.begun === 'upgrade')
  const isUpgradeNew = upgrade.length > 0 && upgrade.length === servers.length
  const applyHost = isUpgradeNew ? (interrupted ?? upgrade[0]) : undefined
  const etcdChanges = configure.filter((host) => etcd && differs(host, 'etcd'))
  const begins = isUpgradeNew ? !interrupted : etcdChanges.length === servers.length && servers.length > 0
  const backup = isUpgradeNew ? 'before-upgrade' : 'before-etcd-change'
  const kubelets = members.filter((host) => needsKubelet(host, mode, clusterInfo))
  const agents = kubelets.filter(({ server }) => !server)
  return {
    init: names(init ? [init] : []),
    api_host: init?.host ?? clusterInfo?.host ?? servers[0]?.host ?? request.servers[0]!,
    answer: clusterInfo,
    saves: (etcd || request.etcd_hosts) && clusterInfo !== null && begins ? backup : null,
    upgrade: names([...new Set([...(applyHost ? [applyHost] : []), ...upgrade])]),
    applies: applyHost?.host ?? null,
    configure: names(configure),
    changes_etcd: etcd && upgrade.length + etcdChanges.length > 0,
    upload: names(mode === 'cluster' && servers.some((host) => differs(host, 'cluster')) ? servers : []),
    restarts_proxy: servers.some((host) => differs(host, 'proxy')),
    server_kubelets: names(servers.filter((host) => kubelets.includes(host))),
    agent_kubelets: names(agents),
    join_servers: names(joining.filter(({ server }) => server)),
    join_agents: names(joining.filter(({ server }) => !server)),
  }
}
