import type { NetworkCheck, Probe } from './objects.js'
import { serviceName } from './objects.js'

/** The node fields that the checks read. */
export interface NodeObject {
  readonly metadata: { readonly name: string; readonly labels?: Readonly<Record<string, string>> }
  readonly status: {
    readonly addresses?: readonly { readonly type: string; readonly address: string }[]
    readonly conditions?: readonly { readonly type: string; readonly status: string }[]
  }
}
export interface PodObject {
  readonly metadata: { readonly name: string; readonly labels?: Readonly<Record<string, string>> }
  readonly spec: { readonly nodeName?: string }
  readonly status: {
    readonly phase?: string
    readonly message?: string
    readonly podIP?: string
    readonly containerStatuses?: readonly {
      readonly state?: {
        readonly waiting?: { readonly reason?: string; readonly message?: string }
        readonly terminated?: { readonly message?: string; readonly exitCode: number }
      }
    }[]
  }
}
export interface ServiceObject {
  readonly metadata: { readonly namespace: string }
  readonly spec: {
    readonly clusterIP: string
    readonly ports: readonly { readonly port: number; readonly nodePort?: number }[]
  }
}

const isReady = ({ status }: NodeObject): boolean =>
  (status.conditions ?? []).some((condition) => condition.type === 'Ready' && condition.status === 'True')

/** Splits the nodes into Ready and not Ready, ignoring Windows nodes. */
export function sortNodes(nodes: readonly NodeObject[]): {
  readonly ready: readonly string[]
  readonly notReady: readonly string[]
} {
  const linux = nodes.filter(({ metadata }) => metadata.labels?.['kubernetes.io/os'] !== 'windows')
  const names = (ready: boolean) =>
    linux.filter((node) => isReady(node) === ready).map(({ metadata }) => metadata.name)
  return { ready: names(true), notReady: names(false) }
}

export const isRunning = ({ status }: PodObject): boolean =>
  status.phase === 'Running' && status.podIP !== undefined

const urlOf = (host: string, port: number): string =>
  `http://${host.includes(':') ? `[${host}]` : host}:${port}/`

/** Plans each node's requests: to every pod, to the Service by address and by name, and to its node port on every node. */
export function planProbes(
  checks: readonly NetworkCheck[],
  { nodes, pods, service, domain }: VerifyTargets,
): ReadonlyMap<string, readonly Probe[]> {
  const running = pods.filter(isRunning)
  if (running.length === 0) return new Map()
  const [{ port, nodePort }] = service.spec.ports as [{ port: number; nodePort?: number }]
  const name = `${serviceName}.${service.metadata.namespace}.svc.${domain}`
  const addressOf = (node: string) =>
    nodes
      .find(({ metadata }) => metadata.name === node)
      ?.status.addresses?.find(({ type }) => type === 'InternalIP')?.address
  const all: Readonly<Record<NetworkCheck, readonly Probe[]>> = {
    pods: running.map(({ spec, status }) => ({
      check: 'pods',
      node: spec.nodeName ?? null,
      url: urlOf(status.podIP!, port),
    })),
    services: [{ check: 'services', node: null, url: urlOf(service.spec.clusterIP, port) }],
    names: [{ check: 'names', node: null, url: urlOf(name, port) }],
    'node-ports': running.flatMap(({ spec }) => {
      const address = addressOf(spec.nodeName ?? '')
      return address === undefined || nodePort === undefined
        ? []
        : [{ check: 'node-ports' as const, node: spec.nodeName ?? null, url: urlOf(address, nodePort) }]
    }),
  }
  const probes = checks.flatMap((check) => all[check])
  return new Map(running.map(({ spec }) => [spec.nodeName ?? '', probes]))
}

export interface VerifyTargets {
  readonly nodes: readonly NodeObject[]
  readonly pods: readonly PodObject[]
  readonly service: ServiceObject
  /** `cluster-domain` */
  readonly domain: string
}
