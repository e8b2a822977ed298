import { BlockList, isIP } from 'node:net'
import { quorumOf } from '../../cluster/quorum.js'
import {
  backupOption,
  type Case,
  confirmedRestore,
  type Diagnosis,
  isFixedEndpoint,
  kubectlOf,
  manual,
  onHosts,
  type Patient,
  playbook,
  type Step,
} from './types.js'

const familyOf = (address: string) => (isIP(address) === 6 ? 'ipv6' : 'ipv4')

/** Whether an address is one of a list, however it is written. */
function isAmong(address: string, list: readonly string[]): boolean {
  const known = new BlockList()
  for (const each of list) known.addAddress(each, familyOf(each))
  return known.check(address, familyOf(address))
}

/** Returns the addresses that the node uses, but its host does not have. */
function lostAddresses({ probe, node, pinned }: Patient) {
  if (probe.addresses.length === 0) return []
  const local = [...probe.addresses, '0.0.0.0', '::', '127.0.0.1', '::1']
  return [
    ...probe.configured,
    ...pinned.map((address) => ({ address, source: 'its node-ip' })),
    ...(node?.internal ?? []).map((address) => ({ address, source: 'its Node' })),
  ].filter(({ address }) => isIP(address) !== 0 && !isAmong(address, local))
}

const isUsedByNode = ({ hosts }: Case, address: string): boolean =>
  hosts.some((each) => isAmong(address, each.probe.addresses) && lostAddresses(each).length === 0)

const movesByRestart = ({ distribution, members }: Case, host: string): boolean =>
  distribution === 'k3s' && !members.includes(host)

/** Returns the steps that keep the new address. Joining again comes before any reset of etcd. */
function moveSteps(state: Case, patient: Patient): Step[] {
  const { host, name, server, unit, pinned, node } = patient
  const { distribution, members, answered } = state
  const update = manual(
    `Set the new address in the inventory${server ? ', also in api_endpoint if that is this server' : ''}`,
  )
  const converge = playbook(state, 'Give it to the nodes', 'cluster')
  // The start of an agent does not end while it has the old address of a server.
  const restart = server
    ? `service ${unit} restart`
    : `timeout ${Math.ceil(state.timeout / 4)} service ${unit} restart || true`
  if (movesByRestart(state, host))
    return [update, ...(pinned.length > 0 ? [] : [onHosts('Restart k3s', [host], restart)]), converge]
  const others = members.filter((member) => member !== host)
  const othersVote = members.length === 0 || others.length >= quorumOf(members.length)
  // An unreachable node stays Ready until its grace period ends, and its drain would hang.
  const takeDown = [
    onHosts('Stop the node', [host], `service ${unit} stop`),
    onHosts(
      'Wait until it counts as down',
      [answered!],
      `${kubectlOf(state)} wait --for=condition=Ready=Unknown node/${name} --timeout=${state.timeout}s`,
    ),
  ]
  const mustStay = isFixedEndpoint(state, [host, ...lostAddresses(patient).map(({ address }) => address)])
  if (!server || (!mustStay && answered !== null && answered !== host && othersVote))
    return [
      update,
      ...(node?.ready ? takeDown : []),
      playbook(state, 'Remove the node', 'remove-node', { node: `node/${name}` }),
      playbook(state, 'Join it again', 'cluster'),
    ]
  if (!mustStay && others.length >= quorumOf(members.length))
    return [manual('Repair the other servers first, then check the status again')]
  const rebuild = 'Rebuild etcd from the data of this server'
  if (distribution === 'k3s') return [update, confirmedRestore(state, rebuild, { from: host }), converge]
  return [
    update,
    manual(
      'Copy /var/lib/etcd and /etc/kubernetes of the server to a safe place. Go on only if you have a backup',
    ),
    playbook(state, 'Delete the cluster. This first fetches its newest default backup', 'reset'),
    playbook(state, 'Create it again', 'cluster'),
    confirmedRestore(
      state,
      'Restore this backup or a newer one, which loses all later changes',
      backupOption(state),
    ),
  ]
}

export const addresses = (state: Case): Diagnosis[] =>
  state.hosts.flatMap((patient): Diagnosis[] => {
    const lost = lostAddresses(patient)
    if (lost.length === 0) return []
    const { host, probe, address } = patient
    const old = lost[0]!.address
    const sameFamily = probe.addresses.filter((each) => isIP(each) === isIP(old))
    const next = sameFamily.find((each) => each === address) ?? sameFamily[0] ?? probe.addresses[0]
    const giveBack = [manual(`Give the host ${old} again, as a static address or a DHCP reservation`)]
    const move = moveSteps(state, patient)
    // The old address would now move another node, and a restart loses nothing.
    const stays = movesByRestart(state, host) && isUsedByNode(state, old)
    return [
      {
        cause: 'address',
        hosts: [host],
        summary: `the address of ${host} changed from ${old} to ${next}`,
        evidence: [
          ...new Set(lost.map(({ address, source }) => `${source} has ${address}`)),
          `the host has ${probe.addresses.join(', ')}`,
        ],
        steps: stays ? move : giveBack,
        otherwise: stays ? [] : move,
      },
    ]
  })
