import { readinessOf } from '../../kubernetes/api/fields.js'
import type { Node, Pod, Service } from '../../kubernetes/api/kinds.js'
import type { NetworkCheck, Probe } from './objects.js'
import { serviceName } from './objects.js'

/** Splits the nodes into Ready and not Ready, ignoring Windows nodes. */
export function sortNodes(nodes: readonly Node[]): {
  readonly ready: readonly string[]
  readonly notReady: readonly string[]
} {
  const linux = nodes.filter(({ metadata }) => metadata.labels?.['kubernetes.io/os'] !== 'windows')
  const names = (ready: boolean) =>
    linux.filter((node) => (readinessOf(node) === 'True') === ready).map(({ metadata }) => metadata.name)
  return { ready: names(true), notReady: names(false) }
}

export const isRunning = ({ status }: Pod): boolean =>
  status?.phase === 'Running' && status?.podIP !== undefined

const urlOf = (host: string, port: number): string =>
  `http://${host.includes(':') ? `[${host}]` : host}:${port}/`

/** Plans each node's requests: to every pod, to the Service by address and by name, and to its node port on every node. */
export function planProbes(
  checks: readonly NetworkCheck[],
  { nodes, pods, service, domain }: VerifyTargets,
): ReadonlyMap<string, readonly Probe[]> {
  const running = pods.filter(isRunning)
  if (running.length === 0) return new Map()
  const [{ port, nodePort }] = service.spec!.ports as [{ port: number; nodePort?: number }]
  const name = `${serviceName}.${service.metadata.namespace}.svc.${domain}`
  const addressOf = (node: string) =>
    nodes
      .find(({ metadata }) => metadata.name === node)
      ?.status?.addresses?.find(({ type }) => type === 'InternalIP')?.address
  const all: Readonly<Record<NetworkCheck, readonly Probe[]>> = {
    pods: running.map(({ spec, status }) => ({
      check: 'pods',
      node: spec?.nodeName ?? null,
      url: urlOf(status!.podIP!, port),
    })),
    services: [{ check: 'services', node: null, url: urlOf(service.spec!.clusterIP!, port) }],
    names: [{ check: 'names', node: null, url: urlOf(name, port) }],
    'node-ports': running.flatMap(({ spec }) => {
      const address = addressOf(spec?.nodeName ?? '')
      return address === undefined || nodePort === undefined
        ? []
        : [{ check: 'node-ports' as const, node: spec?.nodeName ?? null, url: urlOf(address, nodePort) }]
    }),
  }
  const probes = checks.flatMap((check) => all[check])
  return new Map(running.map(({ spec }) => [spec?.nodeName ?? '', probes]))
}

export interface VerifyTargets {
  readonly nodes: readonly Node[]
  readonly pods: readonly Pod[]
  readonly service: Service
  /** `cluster-domain` */
  readonly domain: string
}
