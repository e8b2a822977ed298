import { type Login, readRecord } from './node-record.js'
import type { Halfway } from './types.js'

/** The node that a host says it is. */
export interface HostIdentity {
  /** The name of its node. For a host without one, the name that it would get by default. */
  readonly node: string
  readonly machine: string | null
  /** Whether the host has the CA of this cluster. */
  readonly joined: boolean
  readonly halfway?: Halfway | undefined
}

/** An inventory host that is a node or will become one. */
export interface InventoryHost {
  readonly name: string
  readonly server: boolean
  /** Whether it runs pods, and therefore has a Node object. */
  readonly agent: boolean
  readonly addresses: readonly string[]
  /** Absent if the host is unreachable, unreadable, or outside the run. */
  readonly identity?: HostIdentity | null | undefined
}

/** A node or an etcd member, as the cluster reports it. */
export interface Registered {
  readonly name: string
  readonly addresses: readonly string[]
  readonly machine?: string | null | undefined
  readonly ready?: boolean
  readonly etcd?: boolean
  /** Set for an etcd member without a Node object. */
  readonly member?: object | null
  /** The text of its record, which names the host that it has joined from. */
  readonly record?: string | undefined
}

/** Returns the name of the node that a host has joined as, or undefined. */
export const joinedAs = ({ identity }: InventoryHost): string | undefined =>
  identity?.joined ? identity.node : undefined

export const sharesAddress = (host: InventoryHost, node: Registered): boolean =>
  host.addresses.some((address) => node.addresses.includes(address))

/** The rules that match a host to a node, most reliable first. Records and addresses count only if the host cannot name its node. */
const rules: readonly ((host: InventoryHost, node: Registered, login?: Login) => boolean)[] = [
  // A copy of a machine has the name of the original.
  (host, node) => joinedAs(host) === node.name && host.identity?.machine === node.machine,
  (host, node) => joinedAs(host) === node.name,
  (host, _, login) => !host.identity && host.name === login?.host && host.addresses.includes(login.address),
  (host, node) => !host.identity && host.name.toLowerCase() === node.name,
  (host, node) =>
    (!host.identity || (!!node.member && host.server && host.identity.joined)) && sharesAddress(host, node),
  // A reinstalled host takes the place of its former node. Any machine can have the name, so that alone is no match.
  (host, node, login) =>
    host.identity?.joined === false &&
    [host.identity.node, host.name.toLowerCase()].includes(node.name) &&
    (sharesAddress(host, node) || host.name === login?.host || host.addresses.includes(login?.address ?? '')),
  // A server with a new name cannot join while etcd has its former member.
  (host, node, login) =>
    host.identity?.joined === false &&
    host.server &&
    node.etcd === true &&
    (sharesAddress(host, node) || (!node.ready && host.name === login?.host)),
]

/** Returns the recorded host of each node. A host with two nodes, as after a change of its name, identifies neither. */
function loginsOf(nodes: readonly Registered[]): Map<Registered, Login> {
  const all = nodes.flatMap((node) => {
    const login = readRecord(node.record)?.login
    return login ? [[node, login] as const] : []
  })
  const counts = new Map<string, number>()
  for (const [, { host }] of all) counts.set(host, (counts.get(host) ?? 0) + 1)
  return new Map(all.filter(([, { host }]) => counts.get(host) === 1))
}

/** Adds to each node its inventory host, or null. No host gets two nodes. */
export function matchHosts<Node extends Registered>(
  nodes: readonly Node[],
  hosts: readonly InventoryHost[],
): (Node & { readonly host: string | null })[] {
  const free = new Set(hosts)
  const matches = new Map<Node, string>()
  const logins = loginsOf(hosts.every(({ identity }) => identity?.joined) ? [] : nodes)
  for (const rule of rules)
    for (const node of nodes.filter((each) => !matches.has(each)))
      for (const host of free) {
        if (!rule(host, node, logins.get(node))) continue
        matches.set(node, host.name)
        free.delete(host)
        break
      }
  return nodes.map((node) => ({ ...node, host: matches.get(node) ?? null }))
}

/** Returns the hosts that could be any node without a host: they were not read, and match no node. */
export function unidentifiedHosts(
  nodes: readonly { readonly host: string | null }[],
  hosts: readonly InventoryHost[],
): string[] {
  const matched = new Set(nodes.map(({ host }) => host))
  return hosts.filter(({ name, identity }) => !identity && !matched.has(name)).map(({ name }) => name)
}
