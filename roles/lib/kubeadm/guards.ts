import {
  commandText,
  hostList,
  optionText,
  type Reason,
  refusal,
  versionCompare,
  withCode,
  withDefaultCode,
  wrongSetting,
} from 'tsplay/kit'
import { minorOfEtcd, missedEtcdStep } from '../cluster/datastore/etcd.js'
import { allServersProblems } from '../plan/rules/servers.js'
import type { Member } from './members.js'
import { differs, type Plan, type PlannedHost, type PlanRequest } from './plan.js'

const joiners = (plan: Plan): string[] => [...plan.join_servers, ...plan.join_agents]

/** Returns the cluster-wide problems of a plan. Most importantly, a plan must never create a second cluster with another CA. */
function clusterProblems({ hosts, servers, mode }: PlanRequest, plan: Plan): Reason[] {
  const run = hosts.map(({ host }) => host)
  if (plan.init.length > 0) {
    const nodes = hosts.filter(({ facts }) => facts.state.joined).map(({ host }) => host)
    // A server outside the run may already have a cluster.
    const excluded = allServersProblems('a new cluster', servers, run)
    if (excluded.length > 0 || nodes.length === 0) return excluded
    return [
      withCode(
        'servers-lost',
        `no server has a cluster, but ${hostList(nodes)} joined one: run ${commandText('restore')} with a backup, or ${commandText('reset')} to delete its data`,
      ),
    ]
  }
  const foreign = hosts.filter(({ server, facts }) => server && facts.foreign).map(({ host }) => host)
  if (mode === 'scale' && plan.join_servers.length > 0 && foreign.length > 0)
    return [
      withCode(
        'not-adopted',
        refusal(`a new server needs the settings of ${foreign.join(', ')}, which tsplay has not configured`, {
          text: 'Adopt the cluster',
          command: 'cluster',
        }),
      ),
    ]
  const changesAll = plan.upgrade.length + plan.upload.length > 0
  const needsApi = mode !== 'cluster' || plan.upgrade.length + joiners(plan).length > 0
  return [
    ...(changesAll ? allServersProblems('this change', servers, run) : []),
    ...(needsApi && plan.answer === null
      ? [
          withCode(
            'api',
            refusal(
              'no API server is reachable, so no host can join or be upgraded',
              `${commandText('cluster')} with --limit for the existing servers repairs their settings`,
              { text: 'Find the cause', command: 'status' },
            ),
          ),
        ]
      : []),
  ]
}

function immutableProblems({ host, facts, wanted }: PlannedHost): Reason[] {
  if (facts.state.joined === undefined) return []
  const recorded = JSON.parse(facts.state.fixed!)
  // State recorded by earlier versions lacks the advertised address, so default to the node's address.
  const old = {
    kubeadm_advertise_address: recorded.k3s_node_ip.split(',')[0].trim(),
    kubeadm_external_ca: 'false',
    ...recorded,
    'etcd.local.dataDir': facts.etcd_dir,
  }
  const hasMember = recorded.etcd === 'stacked'
  const next = {
    kubeadm_external_ca: 'false',
    ...JSON.parse(wanted.fixed),
    'etcd.local.dataDir': hasMember ? wanted.etcd_dir : null,
  }
  return Object.keys(old)
    .filter((name) => old[name] !== (next[name] ?? old[name]))
    .map((name) => {
      const setting = name === 'k3s_node_ip' ? 'cluster_node_ip' : name
      return wrongSetting(
        { setting, host },
        `${host} joined with ${setting} ${old[name]}, which cannot change to ${next[name]}`,
        'Set the former value',
      )
    })
}

function identityProblems(plannedHost: PlannedHost, { rebuilds }: PlanRequest, plan: Plan): Reason[] {
  const { host, name, addresses, facts } = plannedHost
  const { answer } = plan
  if (facts.state.begun === 'restore' || (facts.state.rebuilding && !rebuilds))
    return [withCode('restore', `${host}: a restore is unfinished: repeat ${commandText('restore')}`)]
  if (answer === null) return []
  if (facts.ca !== null && facts.ca !== answer.ca && (facts.state.joined || facts.has_data))
    return [
      withCode(
        'foreign',
        refusal(`${host} belongs to another cluster, with another CA`, {
          text: 'Correct its address, or reset it',
          command: 'reset',
          limit: host,
        }),
      ),
    ]
  // kube_plan judges an empty host.
  if (!joiners(plan).includes(host) || facts.ca === null) return []
  const isOther = (known: readonly string[]) => !known.some((address) => addresses.includes(address))
  const isTaken =
    answer.nodes.some((node) => node.name === name && node.ready && isOther(node.addresses)) ||
    answer.members.some((member) => member.name === name && member.healthy && isOther([member.address]))
  return isTaken
    ? [
        withCode(
          'namesake',
          `${host}: the cluster has a working node ${name} with another address: rename the host, or remove that node`,
        ),
      ]
    : []
}

/** Checks for manual edits, which kubeadm would drop when it rewrites the manifests, and for upgrades that change settings. */
function driftProblems(host: PlannedHost, { force }: PlanRequest, plan: Plan): Reason[] {
  const isUpgraded = plan.upgrade.includes(host.host)
  if (isUpgraded && differs(host, 'control_plane', 'cluster'))
    return [
      refusal(
        `${host.host}: the version and the settings would change together`,
        {
          text: 'Apply the settings first',
          command: 'cluster',
          options: { kubeadm_version: String(host.facts.state.api_release) },
        },
        { text: 'Then upgrade', repeat: true },
      ),
    ]
  if (force || (!isUpgraded && !plan.configure.includes(host.host))) return []
  return host.facts.edited.map((file) =>
    withCode(
      'edited-manifest',
      `${host.host}: /etc/kubernetes/manifests/${file} was edited, and kubeadm would drop the edit. Compare it with /etc/kubernetes/tsplay/manifests/${file}, ` +
        `move the edit to kubeadm_cluster_config or kubeadm_patches, and then run ${commandText('apply')}. ${optionText('force', true, 'apply')} drops the edit`,
    ),
  )
}

/** kubeadm joins a node only with the release of the servers. */
function releaseProblems({ hosts, mode }: PlanRequest, plan: Plan): Reason[] {
  const changing = hosts.filter(
    ({ host, facts }) => joiners(plan).includes(host) || (mode !== 'scale' && facts.state.joined),
  )
  const servers = [
    ...changing.filter(({ server }) => server).map(({ name, wanted }) => ({ name, version: wanted.release })),
    ...(plan.answer?.nodes ?? []).filter(
      ({ name, server, version }) => server && version && !changing.some((node) => node.name === name),
    ),
  ]
  return hosts
    .filter(({ host }) => joiners(plan).includes(host))
    .flatMap(({ host, wanted }) => {
      const other = servers.find(({ version }) => version !== wanted.release)
      return other
        ? wrongSetting(
            { setting: 'kubeadm_version', path: [wanted.release], host },
            `${host} would join with ${wanted.release}, but ${other.name} runs ${other.version}`,
            { text: 'Set in the inventory', lines: [`kubeadm_version: ${other.version}`] },
          )
        : []
    })
}

function serverProblems({ hosts }: PlanRequest): string[] {
  const [first, ...others] = hosts.filter(({ server }) => server)
  return others
    .filter(
      ({ wanted }) => wanted.cluster !== first!.wanted.cluster || wanted.release !== first!.wanted.release,
    )
    .map(
      ({ host }) =>
        `${host} and ${first!.host} have different cluster settings or versions: set them for all servers`,
    )
}

/** Returns the reasons why a plan must not run. */
export const planProblems = (request: PlanRequest, plan: Plan): Reason[] => [
  ...clusterProblems(request, plan),
  ...withDefaultCode('wrong-setting', serverProblems(request)),
  ...request.hosts.flatMap((host) => [
    ...immutableProblems(host),
    ...identityProblems(host, request, plan),
    ...driftProblems(host, request, plan),
    ...(request.mode === 'scale' ? [] : (host.facts.conflicts ?? [])).map((text) => `${host.host}: ${text}`),
  ]),
  ...withDefaultCode('version-skew', releaseProblems(request, plan)),
]

/** Returns an error message if the members cannot move to the etcd version in `images`, otherwise null. */
export function etcdProblem(members: readonly Member[], images: readonly string[]): string | null {
  const next = images.map((image) => /\/etcd:v?(\d+\.\d+\.\d+)/.exec(image)?.[1]).find(Boolean)
  if (next === undefined)
    return 'the version of the new etcd is unknown: give etcd.local.imageTag a tag such as 3.6.5-0'
  for (const { name, version } of members) {
    // Skip a member that does not respond: the quorum check will stop the run.
    if (version === null) continue
    if (versionCompare(`${minorOfEtcd(next)}.0`, `${minorOfEtcd(version)}.0`) < 0)
      return `${name} runs etcd ${version}, whose data ${next} cannot read: correct etcd.local.imageTag`
    const missed = missedEtcdStep(version, next)
    if (missed)
      return (
        `etcd ${next} needs ${missed.from} or later before it, but ${name} runs ${version}: ${missed.risk}. ` +
        `Set etcd.local.imageTag of kubeadm_cluster_config to ${missed.from}-0, and run ${commandText('cluster')} with the current version. Upgrade then, and remove the tag afterwards`
      )
  }
  return null
}
