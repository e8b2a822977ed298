import { hostList } from 'tsplay/kit'
import { quorumOf } from '../../cluster/quorum.js'
import { isEmpty, type Member } from '../../state/assessment.js'
import {
  backupOption,
  type Case,
  confirmedRestore,
  type Diagnosis,
  isStopped,
  manual,
  namesOf,
  onHosts,
  type Patient,
  playbook,
  type Step,
  startStep,
} from './types.js'

/** With kubeadm, a stopped kubelet leaves etcd running. */
const isMemberDown = (patient: Patient): boolean =>
  patient.probe.etcd === null &&
  (patient.unit === 'kubelet'
    ? !patient.probe.components.some(({ name, runs }) => name === 'etcd' && runs)
    : isStopped(patient))

/**
 * Returns the step that restores the cluster from a server, or else from a backup.
 * @param lost the unreachable servers that stay in the inventory
 */
function restoreStep(state: Case, survivor?: string, lost: readonly string[] = []): Step {
  const lacksAgents = state.assessment?.machines.some(
    ({ host, server }) => !server && state.unreachable.includes(host),
  )
  const options = {
    ...(survivor === undefined ? backupOption(state) : { from: survivor }),
    ...(lost.length > 0 && { lost: lost.join(',') }),
    ...(state.distribution === 'k3s' && { delete_stale: true }),
    ...(lacksAgents && { cluster_skip_unreachable: true }),
  }
  const text =
    survivor === undefined
      ? 'Restore a backup, which loses all later changes'
      : 'Rebuild etcd, and delete the nodes without a host. The last writes may be lost'
  const hasData = state.hosts.some(({ server }) => server)
  return hasData ? confirmedRestore(state, text, options) : playbook(state, text, 'restore', options)
}

const stayOff = (names: readonly string[]): Step[] =>
  names.length === 0
    ? []
    : [
        manual(
          `Make sure that ${hostList(names)} stay off: a member that returns would form a second cluster`,
        ),
      ]

function lastResort(
  state: Case,
  survivor: string | undefined,
  lost: readonly string[],
  gone: readonly Member[],
): Step[] {
  const off = stayOff([...lost, ...gone.flatMap(({ name, host }) => (host === null ? name : []))])
  const forget = manual('Delete the lost servers from the inventory')
  if (survivor === undefined) return [...off, manual('List empty servers in their place'), restoreStep(state)]
  if (state.distribution === 'kubeadm')
    return [
      ...off,
      gone.length > 0
        ? manual('List only the servers with data in the inventory, until the restore has ended')
        : forget,
      restoreStep(state),
    ]
  return [...off, restoreStep(state, survivor, lost), ...(lost.length > 0 ? [forget] : [])]
}

const bootStep = (hosts: readonly string[]): Step =>
  manual(`Boot ${hostList(hosts)}, or repair the network. The quorum returns by itself`)

function relist(gone: readonly Member[]): Step[] {
  const names = gone.flatMap(({ name, host }) => (host === null ? name : []))
  return names.length === 0
    ? []
    : [manual(`If the disks of ${hostList(names)} are intact, list and boot them instead. No data is lost`)]
}

export function quorum(state: Case): Diagnosis[] {
  const { members, hosts, answered, assessment } = state
  const gone = assessment?.members?.filter(({ isGone }) => isGone) ?? []
  const count = members.length + gone.length
  if (answered !== null || count < 2) return []
  const present = hosts.filter(({ host }) => members.includes(host))
  const down = present.filter(isMemberDown)
  const lost = state.unreachable.filter((host) => members.includes(host))
  const needed = quorumOf(count)
  const left = members.length - down.length - lost.length
  // A member with a leader shows that the unreachable hosts only lack SSH.
  if (left >= needed || present.some(({ probe }) => probe.etcd?.hasLeader)) return []
  const startsSuffice = members.length - lost.length >= needed
  const restore = lastResort(
    state,
    (present.find((each) => !down.includes(each)) ?? present[0])?.host,
    lost,
    gone,
  )
  const revive = [
    ...(startsSuffice ? [] : [bootStep(lost)]),
    ...(down.length > 0 ? [startStep(state, 'Start the stopped members. No data is lost')] : []),
  ]
  return [
    {
      cause: 'quorum',
      hosts: [...namesOf(down), ...lost, ...gone.flatMap(({ host }) => host ?? [])],
      summary: `etcd has lost its quorum: ${left} of ${count} members run, and it needs ${needed}`,
      evidence: [
        ...down.map(({ host }) => `${host}: etcd does not run`),
        ...lost.map((host) => `${host}: unreachable`),
        ...gone.map(({ name, host }) => (host === null ? `${name}: not in the inventory` : `${host}: empty`)),
      ],
      steps: assessment?.needsRestore ? restore : revive,
      otherwise: assessment?.needsRestore ? relist(gone) : startsSuffice ? [] : restore,
    },
  ]
}

function tokenSteps(state: Case): Step[] {
  const prefix = 'snapshot' in backupOption(state) && state.snapshot?.token_prefix
  const text = `If the snapshot is of the cluster of these agents, write ${prefix}server:TOKEN into FILE, with its token for TOKEN. They then follow to the new address`
  return prefix ? [manual(text)] : []
}

/** Finds a cluster whose servers are all empty or unreachable. `quorum` has the case of several unreachable members. */
export function lostServers(state: Case): Diagnosis[] {
  const { machines = [] } = state.assessment ?? {}
  const servers = machines.filter(({ server }) => server)
  const lost = servers.map(({ host }) => host).filter((host) => state.unreachable.includes(host))
  const orphans = machines.flatMap(({ host, condition }) => (condition === 'orphaned' ? host : []))
  const areLost = servers.every((machine) => isEmpty(machine) || lost.includes(machine.host))
  if (!areLost || lost.length + orphans.length === 0 || state.members.length > 1) return []
  return [
    {
      cause: 'servers-lost',
      hosts: servers.map(({ host }) => host),
      summary:
        lost.length > 0
          ? 'no server with data is reachable'
          : `the servers are empty, but ${hostList(orphans)} joined a cluster`,
      evidence: servers.map(({ host }) => `${host}: ${lost.includes(host) ? 'unreachable' : 'empty'}`),
      steps:
        lost.length > 0
          ? [manual(`Boot ${hostList(lost)}, or repair the network`)]
          : [
              manual(
                'Make sure that the former servers stay off. If one still has its data, list it again instead',
              ),
              ...tokenSteps(state),
              restoreStep(state),
            ],
      otherwise:
        lost.length > 0
          ? lastResort(state, undefined, lost, [])
          : [
              playbook(state, 'Delete the cluster, with its volumes', 'reset'),
              playbook(state, 'Create a new one', 'cluster'),
            ],
    },
  ]
}

/** Only the restore may start the nodes that it has stopped: servers with the old data could form a second cluster. */
export function unfinishedRestore({ hosts, distribution }: Case): Diagnosis[] {
  const restored = namesOf(hosts.filter(({ probe }) => probe.restoring))
  if (restored.length === 0) return []
  return [
    {
      cause: 'restore',
      hosts: restored,
      summary: 'a restore is unfinished',
      evidence: restored.map((host) => `${host} has recorded the start of a restore, but not its end`),
      steps: [manual('Run the same restore command again. Do not start the other servers')],
      otherwise:
        distribution === 'k3s'
          ? [
              onHosts(
                'If you have repaired the cluster in another way, delete the record',
                restored,
                'rm /etc/rancher/k3s/.tsplay-restore',
              ),
            ]
          : [],
    },
  ]
}
