import { X509Certificate } from 'node:crypto'
import { serverUrl } from '../../cluster/address.js'
import { answerOf, hasMember } from './look.js'
import type { EtcdHost, EtcdMember, EtcdPlan, EtcdRequest, Step } from './types.js'

const names = (hosts: readonly { host: string }[]): string[] => hosts.map(({ host }) => host)
const clusterOf = (hosts: readonly EtcdHost[]): string =>
  hosts.map(({ host, wanted }) => `${host}=${wanted.peer}`).join(',')

/** Makes the members match the hosts. A member leaves before its successor joins, and so never counts against the quorum. */
function memberSteps(hosts: readonly EtcdHost[]): Step[] {
  if (!hosts.some(hasMember)) return [{ action: 'create', hosts: names(hosts), argument: clusterOf(hosts) }]
  const members = answerOf(hosts)?.members
  if (members === undefined) {
    const stopped = hosts.filter(({ look }) => look!.has.includes('data') && !look!.has.includes('service'))
    return stopped.length > 0 ? [{ action: 'wake', hosts: names(stopped) }] : []
  }
  const memberOf = (host: EtcdHost): EtcdMember | undefined =>
    hasMember(host) ? members.find(({ address, learner }) => address === host.address && !learner) : undefined
  const staying = hosts.filter(memberOf)
  const working = staying.filter((host) => memberOf(host)!.healthy)
  const leaving = members
    .filter((member) => !staying.some((host) => memberOf(host) === member))
    .sort((a, b) => Number(a.healthy) - Number(b.healthy))
  const endpoints = working.map(({ address }) => serverUrl(address, 2379)).join(',')
  const restart = ({ host }: EtcdHost): Step => ({ action: 'restart', hosts: [host] })
  return [
    ...leaving.map(
      (member): Step => ({ action: 'leave', hosts: names(working.slice(0, 1)), argument: member.id, member }),
    ),
    // etcd admits no member while another is down.
    ...staying.filter((host) => !working.includes(host)).map(restart),
    ...hosts
      .filter((host) => !staying.includes(host))
      .map(({ host }): Step => ({ action: 'join', hosts: [host], argument: endpoints })),
    ...working.filter(({ look, wanted }) => look!.loaded !== wanted.digest).map(restart),
  ]
}

function stepsOf({ mode, hosts }: EtcdRequest): Step[] {
  if (mode === 'cluster') return memberSteps(hosts)
  if (mode === 'restore')
    return (['unpack', 'stop', 'restore'] as const).map((action) => ({
      action,
      hosts: names(hosts),
      argument: clusterOf(hosts),
    }))
  const ours = hosts.filter(({ look }) => look!.has.includes('ours'))
  return mode === 'reset' && ours.length > 0 ? [{ action: 'wipe', hosts: names(ours) }] : []
}

/** Decides the steps and the certificates of the etcd hosts. `etcdProblems` has the rules that refuse them. */
export function planEtcd(request: EtcdRequest): EtcdPlan {
  const { mode, hosts, servers } = request
  const none = { steps: [], certified: [], ca: null, keyHost: null }
  if (hosts.some(({ look }) => look === null)) return { ...none, active: hosts.some(({ inRun }) => inRun) }
  const members = hosts.filter(hasMember)
  const ca = members[0]?.look?.ca ?? null
  const needsCertificate = ({ look, address }: Pick<EtcdHost, 'look'> & { address?: string }): boolean => {
    if (look === null || mode === 'reset') return false
    if (mode === 'renew') return look.certificate !== null
    if (ca === null || look.ca !== ca || look.certificate === null) return true
    return address !== undefined && new X509Certificate(look.certificate).checkIP(address) === undefined
  }
  return {
    active: true,
    steps: stepsOf(request),
    certified: names([...hosts, ...servers].filter(needsCertificate)),
    ca,
    keyHost: members.find(({ look }) => look!.has.includes('key'))?.host ?? null,
  }
}
