import { addresses } from './address.js'
import {
  crashes,
  isStarting,
  silentApi,
  spaceAlarm,
  starting,
  stopped,
  unprovenControllers,
} from './control-plane.js'
import { damagedDatastores, needsRestore } from './datastore.js'
import { cordons, releases, skippedNodes } from './drift.js'
import { certificates, clock, disks, runtimes } from './host.js'
import { conditions, unlistedNodes, unreachableHosts } from './machines.js'
import { blockedPorts, deadServers, podAddresses, podNetwork } from './network.js'
import { lostServers, quorum, unfinishedRestore } from './recovery.js'
import { emptyTokens, stalledCaches } from './server.js'
import { type Case, causes, type Diagnosis, namesOf } from './types.js'
import { unfinishedChanges, unfinishedOperations } from './unfinished.js'

/** The causes that stop a node, or make it crash. */
const hostCauses: readonly Diagnosis['cause'][] = [
  'address',
  'port',
  'runtime',
  'certificates',
  'token',
  'datastore',
]

/** The causes that any interrupted run can leave behind. */
const traces: readonly Diagnosis['cause'][] = [
  'starting',
  'stopped',
  'api',
  'unregistered',
  'new',
  'expelled',
  'cordoned',
]

/** Finds the causes of a cluster's problems, in the order in which to repair them. It leaves out their consequences. */
export function diagnose(state: Case): Diagnosis[] {
  const found = faultsOf(state)
  const faulty = found.flatMap(({ cause, hosts }) =>
    traces.includes(cause) || cause === 'release' ? [] : hosts,
  )
  const isRestoring = found.some(({ cause }) => cause === 'restore')
  const unfinished = isRestoring ? [] : [...unfinishedOperations(state), ...unfinishedChanges(state, faulty)]
  const explained = new Set(unfinished.flatMap(({ hosts }) => hosts))
  const isTrace = ({ cause, hosts }: Diagnosis) =>
    traces.includes(cause) && hosts.every((host) => explained.has(host))
  return [...found.filter((each) => !isTrace(each)), ...unfinished].sort(
    (a, b) => causes.indexOf(a.cause) - causes.indexOf(b.cause),
  )
}

function faultsOf(state: Case): Diagnosis[] {
  const moved = addresses(state)
  const startingHosts = namesOf(state.hosts.filter((patient) => isStarting(state, patient)))
  const placed = conditions(
    state,
    moved.flatMap(({ hosts }) => hosts),
  )
  // The repair of an address reaches all nodes, and a node that starts may still register.
  const misplaced = placed.filter(
    ({ cause, hosts }) =>
      !(cause === 'stranded' && moved.length > 0) &&
      !(['unregistered', 'rejected'].includes(cause) && hosts.every((host) => startingHosts.includes(host))),
  )
  const outside = misplaced.flatMap(({ hosts }) => hosts)
  const ports = blockedPorts(state, [...moved.flatMap(({ hosts }) => hosts), ...startingHosts, ...outside])
  const ofHosts = [
    ...moved,
    ...ports,
    ...[clock, disks, runtimes, certificates, emptyTokens].flatMap((rule) => rule(state)),
  ]
  const lostQuorum = [...lostServers(state), ...quorum(state)]
  const alarm = spaceAlarm(state)
  const damage = damagedDatastores(state)
  const explained = new Set(
    [...ofHosts, ...damage].flatMap(({ cause, hosts }) => (hostCauses.includes(cause) ? hosts : [])),
  )
  const isApiBroken = lostQuorum.length + alarm.length > 0
  const isMissing = (host: string) => lostQuorum.some(({ hosts }) => hosts.includes(host))
  // Without etcd, the other servers crash or wait. Without an API, so do the agents.
  const unexplained = state.hosts.filter(
    ({ host, server, unit }) =>
      !explained.has(host) &&
      !outside.includes(host) &&
      (server ? !isApiBroken || isMissing(host) : unit === 'kubelet' || state.answered !== null),
  )
  const ownCrashes = [
    ...starting({ ...state, hosts: unexplained }),
    ...crashes({ ...state, hosts: unexplained.filter(({ host }) => !startingHosts.includes(host)) }),
  ]
  const ownStops = stopped({
    ...state,
    hosts: state.hosts.filter(({ host }) => !isMissing(host) && !outside.includes(host)),
  })
  const restore = unfinishedRestore(state)
  const others = needsRestore(state) ? [] : [...lostQuorum, ...alarm, ...ownCrashes, ...ownStops]
  const outages = restore.length > 0 ? restore : [...damage, ...others]
  const faults = [...ofHosts, ...outages]
  const servers = state.hosts.filter(({ server }) => server).map(({ host }) => host)
  const explainsOutage =
    isApiBroken || faults.some(({ hosts }) => hosts.some((host) => servers.includes(host)))
  return [
    ...faults,
    ...(explainsOutage ? [] : silentApi(state)),
    ...unreachableHosts(state),
    ...(restore.length > 0 ? [] : [...unlistedNodes(state), ...misplaced]),
    ...(restore.length > 0 ? [] : unprovenControllers(state)),
    ...stalledCaches(state),
    ...skippedNodes(state),
    ...(moved.length > 0 ? [] : deadServers(state)),
    ...podAddresses(state),
    ...podNetwork(state),
    ...cordons(state),
    ...releases(state),
  ]
}
