import { hostList } from 'tsplay/kit'
import {
  type Case,
  type Diagnosis,
  hostsByText,
  kubectlOf,
  manual,
  namesOf,
  onHosts,
  playbook,
} from './types.js'

const maxEvidence = 6

/** @param explained the hosts whose ports are silent for another reason, such as a changed address */
export function blockedPorts(state: Case, explained: readonly string[]): Diagnosis[] {
  const blocked = state.hosts
    .flatMap(({ host: from, blocked = [] }) => blocked.map((target) => ({ from, ...target })))
    .filter(({ from, host }) => !explained.includes(from) && !explained.includes(host))
  if (blocked.length === 0) return []
  const hosts = [...new Set(blocked.flatMap(({ from, host }) => [from, host]))]
  const ports = [...new Set(blocked.map(({ port }) => `${port}/tcp`))].sort().join(', ')
  const restricting = namesOf(
    state.hosts.filter(
      ({ host, table }) => table?.subjects.includes('api') && blocked.some((each) => each.host === host),
    ),
  )
  const steps = [
    manual(`Allow ${ports} between these nodes in your own rules, and in firewalls outside the hosts`),
    playbook(state, "Write tsplay's rules on the hosts again", 'cluster'),
  ]
  return [
    {
      cause: 'port',
      hosts,
      summary: `a firewall or a route blocks ${ports} between ${hostList(hosts)}`,
      evidence: [
        ...blocked
          .slice(0, maxEvidence)
          .map(
            ({ from, host, address, port }) =>
              `${from} gets no response from ${host} at ${address} port ${port}`,
          ),
        ...(restricting.length > 0
          ? [`on ${hostList(restricting)}, the table tsplay-web admits only known addresses to the API`]
          : []),
      ],
      steps: restricting.length > 0 ? steps.toReversed() : steps,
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

/** Such an agent works while it remembers another server, and may not find the cluster after a restart. */
export function deadServers(state: Case): Diagnosis[] {
  if (state.answered === null) return []
  const byAddress = hostsByText(state.hosts, ({ deadServer }) => deadServer?.address ?? null)
  return [...byAddress].map(([address, hosts]) => ({
    cause: 'server-address',
    hosts,
    summary: `the settings of ${hostList(hosts)} name the server ${address}, where nothing answers`,
    evidence: [`the API answers on ${state.answered}`],
    steps: [
      ...(state.hosts.some(({ deadServer }) => deadServer?.address === address && deadServer.isEndpoint)
        ? [manual('Make api_endpoint answer again, or set it to an address that does')]
        : []),
      playbook(state, 'Give the nodes the address of the inventory', 'cluster'),
    ],
    otherwise: [],
  }))
}

export function podAddresses(state: Case): Diagnosis[] {
  const pods = state.strayPods ?? []
  if (pods.length === 0) return []
  const nodes = new Set(pods.map(({ node }) => node))
  const deletions = [...Map.groupBy(pods, ({ namespace }) => namespace)].map(
    ([namespace, own]) =>
      `${kubectlOf(state)} -n ${namespace} delete pod ${own.map(({ name }) => name).join(' ')}`,
  )
  return [
    {
      cause: 'pod-address',
      hosts: namesOf(state.hosts.filter(({ name }) => nodes.has(name))),
      summary: `pods on ${hostList([...nodes])} have addresses that other nodes cannot reach`,
      evidence: pods
        .slice(0, maxEvidence)
        .map(
          (pod) =>
            `pod ${pod.namespace}/${pod.name} has ${pod.address}, and its node ${pod.subnets.join(', ')}`,
        ),
      steps: [
        onHosts(
          'Delete them, so that their controllers create them again',
          [state.answered!],
          deletions.join(' && '),
        ),
      ],
      otherwise: [],
    },
  ]
}
