import { LabError } from './errors.js'
import type { Debian } from './image.js'
import { hostFiles } from './paths.js'
import type { HostRecord, LabState } from './state.js'
import { addressOf } from './subnet.js'

/**
 * The lab's options. `nodes` is the number of servers and agents (default 5), of which `servers` are servers. `busybox` is the
 * number of additional busybox hosts. `k3s` selects the k3s (default: TSPLAY_LAB_K3S): a directory of releases, a version
 * for tsplay to download, or `stand-in`.
 */
export interface LabOptions {
  nodes?: number | undefined
  servers?: number | undefined
  busybox?: number | undefined
  k3s?: string | undefined
  /** Whether to set up the hosts and the inventory for kubeadm. */
  kubeadm?: boolean | undefined
  /** The Debian release of new hosts (default: TSPLAY_LAB_DEBIAN, or 12). */
  debian?: Debian | undefined
  /** Makes new agents virtual machines, which run Debian 13. */
  vm?: HostRecord['vm']
  /** The kind of host that `vm` applies to, instead of agents. */
  vmKind?: HostRecord['kind']
}

/** The value of `k3s` that selects the stand-in. */
export const standIn = 'stand-in'

/** Images by kind of host. */
export interface Images {
  systemd: string
  busybox: string
  vm: string
}

/** Defaults to three servers, which tolerate the loss of one, or to a single server if there are too few nodes. */
const defaultServers = (nodes: number): number => (nodes >= 4 ? 3 : Math.min(1, nodes))

/** Returns the number of hosts of each kind. @throws LabError if the numbers are invalid. */
export const counts = (size: LabOptions): { server: number; agent: number; busybox: number } => {
  const nodes = size.nodes ?? Math.max(5, size.servers ?? 0)
  const servers = size.servers ?? defaultServers(nodes)
  const busybox = size.busybox ?? 0
  for (const [name, n] of Object.entries({ nodes, servers, busybox })) {
    if (!Number.isInteger(n) || n < 0) throw new LabError(`--${name} takes a whole number from 0, not ${n}`)
  }
  if (servers > nodes) throw new LabError(`--servers ${servers} is more than --nodes ${nodes}`)
  if (nodes + busybox === 0) throw new LabError('a lab of no hosts: give --nodes or --busybox')
  return { server: servers, agent: nodes - servers, busybox }
}

/** Without a selection, the lab keeps its distribution. @throws LabError if the options select another one than the lab's. */
export const refuseOtherDistribution = (state: LabState | undefined, { k3s, kubeadm }: LabOptions): void => {
  if (!state || (!kubeadm && !k3s)) return
  const wanted = kubeadm ? 'kubeadm' : k3s === standIn ? 'the stand-in for k3s' : 'the real k3s'
  const hasStandInHost = state.hosts.some(({ kind, kubelet, vm }) => kind !== 'busybox' && !kubelet && !vm)
  if (hasStandInHost && wanted !== 'the stand-in for k3s')
    throw new LabError('the hosts of this lab were made for stand-ins of k3s: `npm run lab -- down` first')
  const current = state.kubeadm ? 'kubeadm' : state.k3s && 'the real k3s'
  if (current && current !== wanted)
    throw new LabError(`this lab runs ${current}, not ${wanted}: run \`npm run lab -- down\` first`)
}

const HOST_NAMES = { server: 'server', agent: 'agent', busybox: 'box' } as const

/** Returns the requested hosts that are not in the lab yet. */
export const hostsToMake = (dir: string, state: LabState, size: LabOptions, images: Images): HostRecord[] => {
  const known = new Set(state.hosts.map(({ name }) => name))
  return Object.entries(counts(size))
    .flatMap(([kind, count]) =>
      Array.from({ length: count }, (_, i) => newHost(dir, state, kind as HostRecord['kind'], i + 1, images)),
    )
    .filter(({ name }) => !known.has(name))
    .map((host) => (host.kind === 'busybox' || !size.debian ? host : { ...host, debian: size.debian }))
    .map((host) =>
      size.vm && host.kind === (size.vmKind ?? 'agent')
        ? { ...host, vm: size.vm, image: images.vm, debian: 13, kubelet: false }
        : host,
    )
}

const newHost = (
  dir: string,
  state: LabState,
  kind: HostRecord['kind'],
  nth: number,
  images: Images,
): HostRecord => {
  const name = `${HOST_NAMES[kind]}-${nth}`
  return {
    name,
    kind,
    address: addressOf(state.subnet, kind, nth),
    // Keep it short: with the prefix `vb-` it is an interface name, which is limited to 15 characters.
    machine: `${state.bridge}-${HOST_NAMES[kind][0]}${nth}`,
    merged: hostFiles(dir, name).merged,
    image: kind === 'busybox' ? images.busybox : images.systemd,
    ...((state.k3s || state.kubeadm) && kind !== 'busybox' ? { kubelet: true } : {}),
  }
}
