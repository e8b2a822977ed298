import { ipVersion } from 'tsplay/kit'
import { firstOf, virtualInterface } from '../cluster/interfaces.js'

/** A host's network, as reported by its facts. */
export interface HostNetwork {
  readonly interfaces: readonly Interface[]
  /** The default routes, by family. */
  readonly defaults: Readonly<Record<4 | 6, DefaultRoute>>
}
interface Interface {
  readonly name: string
  readonly addresses: readonly string[]
}
interface DefaultRoute {
  readonly address: string | null
  readonly interface: string | null
}

/** The values of `node-ip` and `flannel-iface`. If null, k3s derives the value from the default route. */
export interface NetworkSettings {
  readonly nodeIp: string | null
  readonly flannelIface: string | null
}

export interface NetworkNode {
  readonly host: string
  /** The host's address or DNS name in the inventory. */
  readonly address: string
  /** Null if this run gathered no facts for the host. */
  readonly network: HostNetwork | null
  /** The user's settings. */
  readonly wanted: NetworkSettings
  /** The settings of the installed k3s, or null if k3s is not installed. */
  readonly current: NetworkSettings | null
}

export interface ClusterNetwork {
  /** The IP families of `cluster-cidr`, in the same order. */
  readonly families: readonly (4 | 6)[]
  /** Whether flannel carries the pod traffic over an interface of the host. */
  readonly flannel: boolean
}

export interface NodeNetworkPlan extends NetworkSettings {
  /** An error message with its remedy, or null. */
  readonly problem: string | null
}

const byDefaultRoute: NodeNetworkPlan = { nodeIp: null, flannelIface: null, problem: null }

/**
 * Chooses a node's address and its interface for pod traffic. By default, k3s derives both from the default route. That fails
 * if all hosts have the same address on that route (VirtualBox, Vagrant), and it picks the wrong network if the inventory
 * addresses are on another interface. Running nodes keep their settings.
 */
export function planNodeNetwork(
  name: string,
  nodes: readonly NetworkNode[],
  cluster: ClusterNetwork,
): NodeNetworkPlan {
  const node = nodes.find(({ host }) => host === name)
  if (!node) return byDefaultRoute
  const { network, wanted, current, address } = node
  // If the user sets the interface, k3s derives the address from it.
  if (network === null || wanted.flannelIface !== null) return { ...wanted, problem: null }
  const others = nodes.filter(({ host }) => host !== name)
  const defaultIp = defaultAddress(network, cluster)
  const conflictingNode = others.find(
    (other) => defaultIp !== null && other.network && defaultAddress(other.network, cluster) === defaultIp,
  )
  if (wanted.nodeIp !== null) {
    const iface = interfaceOf(network, firstOf(wanted.nodeIp))
    const isNew = current === null || (current.nodeIp !== null && current.nodeIp !== wanted.nodeIp)
    const chosen = isNonDefaultInterface(network, iface, cluster) && cluster.flannel ? iface!.name : null
    return {
      nodeIp: wanted.nodeIp,
      flannelIface: isNew || conflictingNode ? chosen : current.flannelIface,
      problem: null,
    }
  }
  if (current?.nodeIp && interfaceOf(network, firstOf(current.nodeIp))) return { ...current, problem: null }

  const inventoryInterface = interfaceOf(network, address)
  const settings = isNonDefaultInterface(network, inventoryInterface, cluster)
    ? settingsFor(inventoryInterface!, address, cluster)
    : null
  if (conflictingNode === undefined) {
    const established = current !== null || others.some((other) => runsByDefaultRoute(other, cluster))
    return established || settings === null ? byDefaultRoute : { ...settings, problem: null }
  }
  return settings === null
    ? { ...byDefaultRoute, problem: describeConflict(network, defaultIp!, conflictingNode, cluster) }
    : { ...settings, problem: null }
}

const interfaceOf = (network: HostNetwork, address: string): Interface | undefined =>
  network.interfaces.find(({ addresses }) => addresses.includes(address))

const defaultRoute = (network: HostNetwork, { families }: ClusterNetwork): DefaultRoute =>
  network.defaults[families[0] ?? 4]
export const defaultAddress = (network: HostNetwork, cluster: ClusterNetwork): string | null =>
  defaultRoute(network, cluster).address

/** Whether `iface` is an interface other than that of the default route. */
const isNonDefaultInterface = (
  network: HostNetwork,
  iface: Interface | undefined,
  cluster: ClusterNetwork,
): boolean => iface !== undefined && iface.name !== defaultRoute(network, cluster).interface

/**
 * Whether an installed node uses the default route although its inventory address is on another interface.
 * If any node does, new nodes use the default route too.
 */
export function runsByDefaultRoute(
  { network, current, address }: NetworkNode,
  cluster: ClusterNetwork,
): boolean {
  if (network === null || current === null || current.nodeIp !== null) return false
  return isNonDefaultInterface(network, interfaceOf(network, address), cluster)
}

/** Returns settings with one interface address per cluster IP family, or null if the interface lacks a family. */
function settingsFor(
  { name, addresses }: Interface,
  preferred: string,
  { families, flannel }: ClusterNetwork,
): NetworkSettings | null {
  const found = families.map((family) =>
    [preferred, ...addresses].find((each) => ipVersion(each) === family && !/^fe80:/i.test(each)),
  )
  if (found.includes(undefined)) return null
  return { nodeIp: found.join(','), flannelIface: flannel ? name : null }
}

function describeConflict(
  network: HostNetwork,
  defaultIp: string,
  conflictingNode: NetworkNode,
  cluster: ClusterNetwork,
): string {
  const isFree = ({ name }: Interface) =>
    name !== defaultRoute(network, cluster).interface && !virtualInterface.test(name)
  const usable = network.interfaces.filter(isFree).flatMap((each) => settingsFor(each, '', cluster) ?? [])
  const shared = `this host and ${conflictingNode.host} have the same address on the default route, ${defaultIp}, so nodes could not reach each other: `
  if (usable.length === 0)
    return `${shared}give this host a second network, and set cluster_node_ip to its address there`
  return `${shared}set ${usable.map(({ nodeIp }) => `cluster_node_ip: ${nodeIp}`).join(' or ')} for this host`
}
