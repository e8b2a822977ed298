import { hostList } from 'tsplay/kit'
import { type Case, type Diagnosis, manual, namesOf, playbook } from './types.js'

const maxEvidence = 6

/** @param explained the hosts whose ports are silent for another reason, such as a changed address */
export function blockedPorts(state: Case, explained: readonly string[]): Diagnosis[] {
  const blocked = state.hosts
    .flatMap(({ host: from, blocked = [] }) => blocked.map((target) => ({ from, ...target })))
    .filter(({ from, host }) => !explained.includes(from) && !explained.includes(host))
  if (blocked.length === 0) return []
  const hosts = [...new Set(blocked.flatMap(({ from, host }) => [from, host]))]
  const ports = [...new Set(blocked.map(({ port }) => `${port}/tcp`))].sort().join(', ')
  return [
    {
      cause: 'port',
      hosts,
      summary: `a firewall or a route blocks ${ports} between ${hostList(hosts)}`,
      evidence: blocked
        .slice(0, maxEvidence)
        .map(
          ({ from, host, address, port }) =>
            `${from} gets no response from ${host} at ${address} port ${port}`,
        ),
      steps: [
        manual(`Allow ${ports} between these nodes in your own rules, and in firewalls outside the hosts`),
        playbook(state, "Write tsplay's rules on the hosts again", 'cluster'),
      ],
      otherwise: [],
    },
  ]
}

/** A test of UDP needs pods, which a status must not create. So this reports the result of the last check. */
export function podNetwork(state: Case): Diagnosis[] {
  const hosts = namesOf(state.hosts.filter(({ node, checksNetwork }) => checksNetwork && node?.unchecked))
  if (hosts.length === 0) return []
  return [
    {
      cause: 'pod-network',
      hosts,
      summary: `the pod network of ${hostList(hosts)} has not passed its check`,
      evidence: ['the last check has failed, or was interrupted'],
      steps: [playbook(state, 'Check again. A failure names the nodes and the port', 'cluster')],
      otherwise: [],
    },
  ]
}
