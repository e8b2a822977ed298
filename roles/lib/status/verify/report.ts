import type { Pod } from '../../kubernetes/api/kinds.js'
import type { Probe, VerifyCheck } from './objects.js'

/** The description of each check, as part of a sentence. */
const checkDescriptions: Readonly<Record<VerifyCheck, string>> = {
  pods: 'connections between pods',
  services: 'connections to services',
  names: 'names of services',
  'node-ports': 'node ports',
  logs: 'logs',
  exec: 'exec',
  volume: 'volumes',
  memory: 'memory limits',
  cgroups: 'cgroup drivers',
}

export const containerState = ({ status }: Pod) => status?.containerStatuses?.[0]?.state

/** Whether a pod has done its part: a server runs, and another pod has finished. */
export const hasDoneItsPart = ({ metadata, status }: Pod, stage: string): boolean =>
  stage === 'servers'
    ? ['Running', 'Failed'].includes(status?.phase ?? '')
    : metadata.labels?.app === 'server' || ['Succeeded', 'Failed'].includes(status?.phase ?? '')

/** Returns one error message for each server pod that has not started or has no IP address. */
export function startProblems(pods: readonly Pod[]): readonly string[] {
  const problems = pods.flatMap((pod) => {
    const node = pod.spec?.nodeName
    if (pod.status?.phase === 'Running')
      return pod.status?.podIP === undefined ? [`pods on ${node} get no IP address`] : []
    const { waiting, terminated } = containerState(pod) ?? {}
    const detail = waiting?.message ?? waiting?.reason ?? terminated?.message
    return [`${node} does not start pods${detail ? `: ${detail.trim()}` : ''}`]
  })
  return problems.sort()
}

/** Whether the pod's container has terminated. */
export const hasEnded = (pod: Pod): boolean => containerState(pod)?.terminated !== undefined

/** Returns the message that lists the untested checks, for when no client pod has finished. */
export const untestedChecksMessage = (checks: readonly VerifyCheck[]): string =>
  `not checked: ${checks.map((check) => checkDescriptions[check]).join(', ')}`

/** Returns one error message for each failed request that the client pods report. */
export function probeProblems(
  clients: readonly Pod[],
  probes: ReadonlyMap<string, readonly Probe[]>,
  /** The ports that carry pod traffic between nodes. */
  ports: readonly string[],
): readonly string[] {
  return clients.flatMap((client) => {
    const node = client.spec?.nodeName ?? ''
    const ended = containerState(client)?.terminated
    if (ended === undefined) return [`the check on ${node} has not finished in time`]
    if (ended.exitCode === 0) return []
    const nodeProbes = probes.get(node) ?? []
    const failed = (ended.message ?? '')
      .split('\n')
      .flatMap((line) => (line && nodeProbes[Number(line)]) || [])
    if (failed.length === 0)
      return [`the check on ${node} failed: ${ended.message ?? `exit code ${ended.exitCode}`}`]
    return failed.map((probe) => describe(node, probe, ports))
  })
}

function describe(from: string, { check, node, url }: Probe, ports: readonly string[]): string {
  const address = url.replace(/^http:\/\/|\/$/g, '')
  switch (check) {
    case 'pods': {
      if (node === from) return `pods on ${from} cannot reach pods on the same node (${address})`
      const hint =
        ports.length === 0
          ? 'the ports of a tunnel (firewall_between_nodes), policies and routes'
          : `${ports.join(', ')}`
      return `pods on ${from} cannot reach pods on ${node} (${address}): check ${hint} between these nodes`
    }
    case 'services':
      return `pods on ${from} cannot reach services (${address}): check kube-proxy on ${from}`
    case 'names':
      return `pods on ${from} cannot resolve ${address.replace(/:\d+$/, '')}: check CoreDNS`
    case 'node-ports':
      return `pods on ${from} cannot reach the node port ${address} of ${node}`
  }
}
