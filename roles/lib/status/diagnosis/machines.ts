import { hostList } from 'tsplay/kit'
import { readRecord } from '../../cluster/node-record.js'
import type { Condition, Machine } from '../../state/assessment.js'
import { type Case, type Diagnosis, kubectlOf, manual, onHosts, playbook, type Step } from './types.js'

type Advice = Pick<Diagnosis, 'summary' | 'steps'> & Partial<Pick<Diagnosis, 'otherwise'>>

/** The machines with one condition. */
interface Group {
  readonly hosts: readonly string[]
  /** The same as text. */
  readonly list: string
  readonly nodes: readonly string[]
}

const apply = (state: Case, text: string): Step[] => [playbook(state, text, 'cluster')]

const removal = (state: Case, text: string, nodes: readonly string[]): Step =>
  playbook(state, text, 'remove-node', { node: nodes.join(',') })

const stopCommand = {
  k3s: 'service k3s stop',
  kubeadm: 'mv /etc/kubernetes/manifests/kube-apiserver.yaml /etc/kubernetes/',
}

const advice: Record<
  Exclude<Condition, 'unread' | 'orphaned' | 'member'>,
  (state: Case, group: Group) => Advice
> = {
  new: (state, { list }) => ({
    summary: `no node has been set up on ${list}`,
    steps: apply(state, 'Join the new hosts'),
  }),
  reinstalled: (state, { list }) => ({
    summary: `the cluster still has the former installation of ${list}`,
    steps: apply(state, 'Join again'),
  }),
  expelled: (state, { list }) => ({
    summary: `etcd no longer has a member on ${list}`,
    steps: apply(state, 'Join again'),
  }),
  unregistered: (state, { list }) => ({
    summary: `the cluster has no node of ${list}`,
    steps: apply(state, 'Register again'),
  }),
  stranded: (state, { list }) => ({
    summary: `no server has the address in the settings of ${list}`,
    steps: apply(state, 'Set the present address'),
  }),
  rejected: (state, { list, nodes }) => ({
    summary: `the cluster has the node password of a former installation of ${list}`,
    steps: [
      onHosts(
        'Delete that password. The volumes of the former installation will be empty',
        [state.answered!],
        `${kubectlOf(state)} -n kube-system delete secret ${nodes.map((node) => `${node}.node-password.k3s`).join(' ')}`,
      ),
    ],
  }),
  namesake: (state, { list, nodes }) => ({
    summary: `another machine's node has the name of ${list}`,
    steps: [
      manual('Correct its address, or give it another host name'),
      ...apply(state, 'Join the new hosts'),
    ],
    otherwise: [
      removal(
        state,
        'If that machine is gone, remove its node',
        nodes.map((node) => `node/${node}`),
      ),
      ...apply(state, 'Join the host'),
    ],
  }),
  foreign: (_, { list }) => ({
    summary: `another cluster, or an unreadable installation, is on ${list}`,
    steps: [manual('Correct its address, or delete it from the inventory')],
  }),
  split: (state, { list }) => ({
    summary: `two clusters have the same CA: one on ${state.answered}, and one on ${list}`,
    steps: [
      manual(
        `Choose the cluster to keep, and start its servers. On the other servers, run ${stopCommand[state.distribution]}`,
      ),
      ...apply(state, 'Join the stopped servers'),
    ],
  }),
}

function groupOf(machines: readonly Machine[]): Group {
  const hosts = machines.map(({ host }) => host)
  return { hosts, list: hostList(hosts), nodes: machines.flatMap(({ node }) => node?.name ?? []) }
}

/** Gives one diagnosis to the hosts with the same condition. Without an API, only the outage is diagnosed. */
export function conditions(state: Case, except: readonly string[]): Diagnosis[] {
  const machines = state.assessment?.machines.filter(({ host }) => !except.includes(host)) ?? []
  return (Object.keys(advice) as (keyof typeof advice)[]).flatMap((cause) => {
    const group = groupOf(machines.filter(({ condition }) => condition === cause))
    if (group.hosts.length === 0 || (state.answered === null && cause !== 'foreign')) return []
    return { cause, hosts: group.hosts, evidence: [], otherwise: [], ...advice[cause](state, group) }
  })
}

export function unreachableHosts(state: Case): Diagnosis[] {
  const { hosts, list, nodes } = groupOf(
    state.assessment?.machines.filter(({ host }) => state.unreachable.includes(host)) ?? [],
  )
  if (hosts.length === 0 || state.answered === null) return []
  return [
    {
      cause: 'unreachable',
      hosts,
      summary: `tsplay cannot reach ${list}`,
      evidence: [],
      steps: [manual(`Boot ${list}, or repair the network or the login`)],
      otherwise: [
        ...(nodes.length > 0 ? [removal(state, 'Remove it', nodes)] : []),
        manual('Delete it from the inventory'),
      ],
    },
  ]
}

export function unlistedNodes(state: Case): Diagnosis[] {
  const { unlisted = [] } = state.assessment ?? {}
  if (unlisted.length === 0 || state.answered === null) return []
  const names = unlisted.map(({ name }) => name)
  const remove = unlisted.every(({ record }) => readRecord(record))
    ? playbook(state, 'Remove the old nodes, and join the new hosts', 'apply', { prune_nodes: true })
    : removal(state, 'Remove it', names)
  const works = unlisted.some(({ ready, etcd, voter }) => ready && (voter || !etcd))
  return [
    {
      cause: 'unlisted',
      hosts: [],
      summary: `the inventory has no host for ${hostList(names, { noun: 'node' })}`,
      evidence: [],
      steps: [works ? manual('To keep a working node, list its host in the inventory') : remove],
      otherwise: works ? [remove] : [],
    },
  ]
}
