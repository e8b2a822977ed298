import { addresses } from './address.js'
import { crashes, quorum, silentApi, spaceAlarm, stopped, unfinishedRestore } from './control-plane.js'
import { damagedDatastores, needsRestore } from './datastore.js'
import { cordons, releases, skippedNodes } from './drift.js'
import { certificates, clock, disks, runtimes } from './host.js'
import { blockedPorts, podNetwork } from './network.js'
import { emptyTokens, stalledCaches } from './server.js'
import { type Case, causes, type Diagnosis } from './types.js'

/** The causes that stop a node, or make it crash. */
const hostCauses: readonly Diagnosis['cause'][] = [
  'address',
  'port',
  'runtime',
  'certificates',
  'token',
  'datastore',
]

/** Finds the causes of a cluster's problems, in the order in which to repair them. It leaves out their consequences. */
export function diagnose(state: Case): Diagnosis[] {
  const moved = addresses(state)
  const ports = blockedPorts(
    state,
    moved.flatMap(({ hosts }) => hosts),
  )
  const ofHosts = [
    ...moved,
    ...ports,
    ...[clock, disks, runtimes, certificates, emptyTokens].flatMap((rule) => rule(state)),
  ]
  const [lostQuorum, alarm] = [quorum(state), spaceAlarm(state)]
  const damage = damagedDatastores(state)
  const explained = new Set(
    [...ofHosts, ...damage].flatMap(({ cause, hosts }) => (hostCauses.includes(cause) ? hosts : [])),
  )
  const isApiBroken = lostQuorum.length + alarm.length > 0
  const isMissing = (host: string) => lostQuorum.some(({ hosts }) => hosts.includes(host))
  // Without etcd, the other servers crash or wait. Without an API, so do the agents.
  const ownCrashes = crashes({
    ...state,
    hosts: state.hosts.filter(
      ({ host, server, unit }) =>
        !explained.has(host) &&
        (server ? !isApiBroken || isMissing(host) : unit === 'kubelet' || state.answered !== null),
    ),
  })
  const ownStops = stopped({ ...state, hosts: state.hosts.filter(({ host }) => !isMissing(host)) })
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
    ...stalledCaches(state),
    ...skippedNodes(state),
    ...podNetwork(state),
    ...cordons(state),
    ...releases(state),
  ].sort((a, b) => causes.indexOf(a.cause) - causes.indexOf(b.cause))
}
