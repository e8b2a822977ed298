import { X509Certificate } from 'node:crypto'
import { commandText } from 'tsplay/kit'
import type { Patient } from './diagnosis/types.js'
import { type Check, textsOf } from './findings.js'
import type { Node } from './items.js'

/** The data that this run has collected from a host. */
export interface HostView {
  readonly host: string
  readonly server: boolean
  /** The output of the distribution's `status` step; null if the host is unreachable. */
  readonly look: string | null
  /** The configured node name, if any. */
  readonly nodeName: string | null
  /** Whether the host runs pods. False for an agentless server. */
  readonly isNode: boolean
  readonly installedRole?: string | null
  /** Two digests of the service's files: as they are on disk, and as the running service loaded them. */
  readonly digests: readonly string[]
  /** The release set in the inventory. */
  readonly wanted: string | null
  readonly runtime: string
  readonly cgroups: {
    readonly kubelet?: string | null | undefined
    readonly runtime?: string | null | undefined
  }
  readonly blocked?: Patient['blocked']
  /** Without it, the host is not diagnosed. */
  readonly evidence?:
    | Pick<
        Patient,
        | 'probe'
        | 'clockMs'
        | 'address'
        | 'pinned'
        | 'apiError'
        | 'checksNetwork'
        | 'table'
        | 'deadServer'
        | 'unfinished'
      >
    | undefined
}

/** What the checks of a host need of the cluster. */
export interface HostContext {
  readonly distribution: string
  /** The unreachable hosts on which no SSH server answers. Default: all. */
  readonly silent?: readonly string[] | undefined
  /** For each host whose pool has a spare host, that pool. */
  readonly sparePools?: Readonly<Record<string, string>>
  readonly minDays: number
  readonly now: Date
}

/** Returns when the first non-CA certificate expires, or null if there is none. */
export function firstExpiry(text: string): number | null {
  const pems = text.match(/-----BEGIN CERTIFICATE-----[\s\S]*?-----END CERTIFICATE-----/g) ?? []
  const expiryTimes = pems.flatMap((pem) => {
    try {
      const { ca, validTo } = new X509Certificate(pem)
      return ca ? [] : Date.parse(validTo)
    } catch {
      // A damaged file must not hide the status. The log of its component names it.
      return []
    }
  })
  return expiryTimes.length === 0 ? null : Math.min(...expiryTimes)
}

export const lookValue = (look: string, key: string) =>
  new RegExp(`^${key} (.*)$`, 'm').exec(look)?.[1] ?? null

export const nodeNameOf = ({ nodeName, look, host }: HostView): string =>
  (nodeName ?? lookValue(look ?? '', 'hostname') ?? host).toLowerCase()

/** Describes a host that could not be read, as the API sees it. */
function absentHost({ host, server }: HostView, nodes: readonly Node[] | null, request: HostContext) {
  const node = nodes?.find((found) => found.host === host)
  const downMs = node?.since && !node.ready ? request.now.getTime() - Date.parse(node.since) : null
  return {
    ...{ host, name: node?.name ?? null, role: server ? 'server' : 'agent' },
    reachable: false,
    ...{ version: node?.version ?? null, ready: node?.ready ?? null, cordoned: node?.cordoned ?? null },
    not_ready_seconds: downMs === null ? null : Math.max(0, Math.floor(downMs / 1000)),
    no_answer: request.silent?.includes(host) ?? true,
    spare_pool: request.sparePools?.[host] ?? null,
    problems: ['unreachable'],
  } as const
}

/** Checks one host, and compares it with its node and the inventory. */
export function hostOf(view: HostView, nodes: readonly Node[] | null, request: HostContext) {
  const { distribution, minDays, now } = request
  const { host, server, look, digests, wanted } = view
  const role = server ? 'server' : 'agent'
  if (look === null)
    return {
      host,
      status: absentHost(view, nodes, request),
      checks: [['unreachable', 'unreachable']] as Check[],
    }
  const probeValue = (key: string) => lookValue(look, key)
  const name = nodeNameOf(view)
  const node = nodes?.find((found) => found.name === name) ?? null
  const [unit, service, installed] = [probeValue('unit'), probeValue('state'), probeValue('version')]
  const isActive = service === 'active'
  const [kubelet, cgroup] = isActive
    ? [view.cgroups.kubelet || null, view.cgroups.runtime || null]
    : [null, null]
  const [onDisk, loaded] = digests
  const expires = firstExpiry(look)
  const certificateDays = expires === null ? null : Math.floor((expires - now.getTime()) / 86_400_000)
  const problems: Check[] = [
    unit === null
      ? ['not-installed', `${distribution} is not installed`]
      : !isActive && ['not-active', `${distribution} is ${service}`],
    (view.installedRole ?? role) !== role && [
      'wrong-role',
      `is installed as ${view.installedRole}, not as ${role}: run ${commandText('remove-node', { node: host })}, and then ${commandText('cluster')}`,
    ],
    nodes !== null && node === null && view.isNode && ['unregistered', 'not in the cluster'],
    node !== null && !node.ready && ['not-ready', 'NotReady'],
    node?.voter === false && ['not-voting', 'does not vote'],
    node?.cordoned === true && ['cordoned', 'cordoned'],
    cgroup !== null &&
      kubelet !== null &&
      kubelet !== cgroup && [
        'cgroup-driver',
        `kubelet uses the cgroup driver ${kubelet}, the runtime ${cgroup}`,
      ],
    certificateDays !== null &&
      certificateDays < minDays && [
        'certificates',
        certificateDays < 0
          ? 'a certificate has expired'
          : `a certificate expires in ${certificateDays} days`,
      ],
  ]
  const drift: Check[] = [
    Boolean(node?.lacks) && ['skipped', 'has missed a run'],
    wanted !== null &&
      installed !== null &&
      installed !== wanted && ['release', `the inventory sets ${wanted}`],
    node !== null &&
      installed !== null &&
      node.version !== installed && ['restart-pending', `${installed} is installed, but not running yet`],
    unit !== null &&
      onDisk !== undefined &&
      onDisk !== loaded &&
      (loaded === 'nothing'
        ? ['not-adopted', 'was not started by tsplay']
        : ['restart-pending', 'its configuration changed after it started']),
  ]
  const status = {
    ...({ host, name, role, reachable: true, service, installed, version: node?.version ?? null } as const),
    ...{ ready: node?.ready ?? null, voter: node?.voter ?? null, cordoned: node?.cordoned ?? null },
    ...{ certificate_days: certificateDays, cgroup_driver: cgroup, kubelet_cgroup_driver: kubelet },
    ...{ runtime: view.runtime, firewall: probeValue('firewall'), roles: node?.roles ?? null },
    firewall_table: view.evidence?.table?.subjects ?? [],
    problems: textsOf(problems),
    drift: textsOf(drift),
  } as const
  return { host, status, checks: [...problems, ...drift] }
}

export type HostStatus = ReturnType<typeof hostOf>['status']
