import {
  commandText,
  hostList,
  type Reason,
  refusal,
  versionCompare,
  withCode,
  withDefaultCode,
  wrongSetting,
} from 'tsplay/kit'
import { minorOfEtcd, missedEtcdStep } from '../../cluster/datastore/etcd.js'
import { answerOf, hasMember, labelOf } from './look.js'
import type { EtcdHost, EtcdPlan, EtcdRequest } from './types.js'

const list = (hosts: readonly { host: string }[]): string => hostList(hosts.map(({ host }) => host))
const restoreAdvice = (): string =>
  `give the group the hosts that should run etcd, and run ${commandText('restore')}`

function reachProblems({ mode, hosts, servers }: EtcdRequest, plan: EtcdPlan): Reason[] {
  if (!plan.active && mode !== 'restore') return []
  const needsServers = mode === 'reset' || plan.steps.length > 0 || plan.certified.length > 0
  const missing = [...hosts, ...(needsServers ? servers : [])].filter(({ look }) => look === null)
  const [unreachable, excluded] = [true, false].map((inRun) => missing.filter((host) => host.inRun === inRun))
  return [
    ...(excluded!.length > 0
      ? [
          withCode(
            'limit',
            refusal(
              `etcd needs all its hosts and the servers, but --limit excludes ${list(excluded!)}`,
              mode === 'reset'
                ? 'To reset them too, leave out --limit'
                : { text: 'Run it without --limit', repeat: true, limit: null },
            ),
          ),
        ]
      : []),
    ...(unreachable!.length > 0
      ? [
          `etcd cannot be planned without ${list(unreachable!)}: start the host, or replace it in the inventory`,
        ]
      : []),
  ]
}

function ownershipProblems({ mode, hosts, servers }: EtcdRequest, plan: EtcdPlan): string[] {
  const stacked = servers.filter(({ etcd }) => etcd === 'stacked')
  if (stacked.length > 0)
    return mode === 'reset' && plan.steps.length === 0
      ? []
      : [
          `etcd runs on ${list(stacked)}, and cannot move to ${list(hosts)}. To leave that group alone, set kubeadm_etcd_group: ''`,
        ]
  const ca = servers.find(({ etcd, look }) => etcd !== null && look?.ca)?.look?.ca ?? plan.ca
  return hosts.flatMap((each) => {
    const { host, look, obstacles } = each
    if (hasMember(each) && look!.ca !== ca)
      return `${host} is a member of the etcd of another cluster: remove it from the group`
    if (mode === 'reset') return []
    const isForeign =
      !look!.has.includes('ours') && look!.has.some((part) => part === 'data' || part === 'process')
    return [
      ...(isForeign
        ? [
            `${host} has an etcd that tsplay did not install: to use it, set etcd.external in kubeadm_cluster_config`,
          ]
        : []),
      ...obstacles.map((obstacle) => `${host} ${obstacle}`),
    ]
  })
}

/** Refuses to lose the data or the quorum, and to put a new cluster on the data of another. */
function dataProblems({ hosts, servers }: EtcdRequest, { steps }: EtcdPlan): string[] {
  if (servers.some(({ begun }) => begun === 'restore'))
    return [`a restore is unfinished: repeat ${commandText('restore')}`]
  const hasCluster = servers.some(({ etcd }) => etcd !== null)
  if (steps[0]?.action === 'create')
    return hasCluster ? [`no etcd host has the data of the cluster: ${restoreAdvice()}`] : []
  const answer = answerOf(hosts)
  if (answer === undefined)
    return steps.length > 0
      ? []
      : [`etcd has no quorum: start the missing members. If they are lost, ${restoreAdvice()}`]
  if (
    answer.revision > 1 &&
    servers.every(({ look, etcd, begun }) => look !== null && etcd === null && begun === null)
  )
    return [
      `etcd has the data of a cluster, but no server has its keys: run ${commandText('reset')} and ${commandText('cluster')}, and restore a backup`,
    ]
  const leaving = steps.flatMap(({ member }) => member ?? [])
  const working = leaving.filter(({ healthy }) => healthy)
  const staying = answer.members.filter((member) => !leaving.includes(member))
  if (leaving.length > 0 && !staying.some(({ healthy }) => healthy))
    return ['no working etcd member would remain: keep one in the group']
  if (working.length > 1)
    return [
      `only one working member can leave etcd in a run, not ${working.map(labelOf).join(', ')}: keep the others in the group until then`,
    ]
  const down = staying.filter(({ healthy }) => !healthy)
  return working.length > 0 && down.length > 0
    ? [
        `${labelOf(working[0]!)} cannot leave etcd while ${down.map(labelOf).join(', ')} does not work: keep it in the group until then`,
      ]
    : []
}

function releaseProblems(hosts: readonly EtcdHost[], keepsData: boolean): Reason[] {
  const wanted = [...new Set(hosts.map((host) => host.wanted.release))]
  if (wanted.length > 1)
    return ['the etcd hosts have different values of kubeadm_etcd_version: set one for the group']
  const next = wanted[0]!.slice(1)
  if (!/^\d+\.\d+\.\d+$/.test(next) || versionCompare(next, '3.5.0') < 0)
    return [
      withCode(
        'wrong-setting',
        wrongSetting(
          { setting: 'kubeadm_etcd_version', host: hosts[0]!.host },
          `kubeadm_etcd_version ${wanted[0]} is not a version from v3.5.0 on`,
        ),
      ),
    ]
  return (keepsData ? hosts.filter(hasMember) : []).flatMap(({ host, look }) => {
    const old = look!.release?.slice(1) ?? next
    if (versionCompare(`${minorOfEtcd(next)}.0`, `${minorOfEtcd(old)}.0`) < 0)
      return `${host} runs etcd ${old}, whose data ${next} cannot read: correct kubeadm_etcd_version`
    const missed = missedEtcdStep(old, next)
    return missed
      ? `etcd ${next} needs ${missed.from} or later before it, but ${host} runs ${old}: set kubeadm_etcd_version to that first`
      : []
  })
}

/** Returns the reasons why a plan must not run. */
export function etcdProblems(request: EtcdRequest, plan: EtcdPlan): Reason[] {
  const { mode, hosts, ownCa } = request
  const reach = withDefaultCode('needs-host', reachProblems(request, plan))
  if (reach.length > 0 || !plan.active) return reach
  const ownership = withDefaultCode('unfit-host', ownershipProblems(request, plan))
  if (ownership.length > 0 || mode === 'reset') return ownership
  const lacksKey = plan.certified.length > 0 && plan.ca !== null && plan.keyHost === null && !ownCa
  return [
    ...(mode === 'cluster' ? withDefaultCode('etcd', dataProblems(request, plan)) : []),
    ...(mode === 'renew' ? [] : withDefaultCode('version-skew', releaseProblems(hosts, mode === 'cluster'))),
    ...(mode === 'renew' && plan.ca === null
      ? [`no etcd host has a member: run ${commandText('cluster')}`]
      : []),
    ...(lacksKey ? ["no etcd host has the key of etcd's CA: set cluster_ca_dir"] : []),
  ]
}
