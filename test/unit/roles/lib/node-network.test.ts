import { describe, expect, it } from 'vitest'
import {
  type ClusterNetwork,
  type HostNetwork,
  type NetworkNode,
  planNodeNetwork,
} from '../../../../roles/lib/k3s/node-network.js'

const cluster: ClusterNetwork = { families: [4], flannel: true }
const none = { nodeIp: null, flannelIface: null }

/** Builds a host network whose default route uses the first interface. */
const hostNetwork = (interfaces: Readonly<Record<string, readonly string[]>>): HostNetwork => {
  const all = Object.entries(interfaces).map(([name, addresses]) => ({ name, addresses }))
  const first = all[0]!
  const route = (matchesFamily: (address: string) => boolean) => ({
    address: first.addresses.find(matchesFamily) ?? null,
    interface: first.name,
  })
  return {
    interfaces: all,
    defaults: {
      4: route((each) => !each.includes(':')),
      6: route((each) => /^2|^fd/.test(each) && each.includes(':')),
    },
  }
}
const node = (
  host: string,
  address: string,
  network: HostNetwork | null,
  more: Partial<NetworkNode> = {},
) => ({
  host,
  address,
  network,
  wanted: none,
  current: null,
  ...more,
})
/** A VirtualBox machine. All of them have the same NAT address on the default route. */
const virtualBox = (nth: number, more: Partial<NetworkNode> = {}, address = `192.168.56.1${nth}`) =>
  node(
    `h${nth}`,
    address,
    hostNetwork({ eth0: ['10.0.2.15'], eth1: [`192.168.56.1${nth}`], cni0: ['10.42.0.1'] }),
    more,
  )
/** A machine with a public and a private address. The inventory lists the private one. */
const twoNetworks = (nth: number, more: Partial<NetworkNode> = {}) =>
  node(`h${nth}`, `10.9.0.${nth}`, hostNetwork({ eth0: [`203.0.113.${nth}`], eth1: [`10.9.0.${nth}`] }), more)

const planned = (nodes: readonly NetworkNode[], clusterConfig = cluster) =>
  planNodeNetwork('h1', nodes, clusterConfig)

describe('k3s keeps the address of the default route', () => {
  it.each([
    [
      'if the inventory lists that address',
      [1, 2].map((nth) => node(`h${nth}`, `10.9.0.${nth}`, hostNetwork({ eth0: [`10.9.0.${nth}`] }))),
    ],
    [
      'if the inventory lists an address that the host does not have',
      [1, 2].map((nth) =>
        node(
          `h${nth}`,
          `198.51.100.${nth}`,
          hostNetwork({ eth0: [`10.9.0.${nth}`], eth1: [`10.8.0.${nth}`] }),
        ),
      ),
    ],
    [
      'if the inventory lists a DNS name',
      [1, 2].map((nth) =>
        node(`h${nth}`, `h${nth}.lan`, hostNetwork({ eth0: [`10.9.0.${nth}`], eth1: [`10.8.0.${nth}`] })),
      ),
    ],
    ['on a node that already runs with that address', [twoNetworks(1, { current: none }), twoNetworks(2)]],
    [
      'on a new node if another node already runs with its default address',
      [twoNetworks(1), twoNetworks(2, { current: none })],
    ],
    ['on a single VirtualBox machine that the inventory lists by name', [virtualBox(1, {}, 'h1')]],
  ])('%s', (_, nodes) => {
    expect(planned(nodes)).toEqual({ ...none, problem: null })
  })
})

describe('a node gets node-ip and flannel-iface', () => {
  it.each([
    ['if all hosts have the same default address', virtualBox, '192.168.56.11'],
    ['if its inventory address is not on the network of the default route', twoNetworks, '10.9.0.1'],
  ])('%s', (_, make, nodeIp) => {
    expect(planned([make(1), make(2)])).toEqual({ nodeIp, flannelIface: 'eth1', problem: null })
    expect(planned([make(1), make(2)], { ...cluster, flannel: false })).toMatchObject({
      nodeIp,
      flannelIface: null,
    })
    const current = { nodeIp, flannelIface: 'eth1' }
    expect(planned([make(1, { current }), make(2)])).toEqual({ ...current, problem: null })
  })

  it('if it shares its default address with another host, even when already running', () => {
    expect(planned([virtualBox(1, { current: none }), virtualBox(2)])).toMatchObject({
      nodeIp: '192.168.56.11',
    })
  })

  it('for both IP families in a dual-stack cluster', () => {
    const dual = { ...cluster, families: [4, 6] as const }
    const dualStackNode = node(
      'h1',
      '10.9.0.1',
      hostNetwork({ eth0: ['203.0.113.1', '2001:db8::1'], eth1: ['10.9.0.1', 'fe80::1', 'fd00::1'] }),
    )
    expect(planned([dualStackNode], dual)).toMatchObject({ nodeIp: '10.9.0.1,fd00::1', flannelIface: 'eth1' })
    expect(planned([twoNetworks(1)], dual)).toEqual({ ...none, problem: null })
  })
})

describe('a configured node-ip or flannel-iface', () => {
  it('is kept, and the interface is derived from the address', () => {
    const wanted = { nodeIp: '192.168.56.11', flannelIface: null }
    expect(planned([virtualBox(1, { wanted }, 'h1')])).toMatchObject({ ...wanted, flannelIface: 'eth1' })
    const explicit = { nodeIp: null, flannelIface: 'eth1' }
    expect(planned([virtualBox(1, { wanted: explicit }), virtualBox(2)])).toMatchObject(explicit)
  })

  it('gets no flannel-iface if it is on the default route or the node is already running', () => {
    const wanted = { nodeIp: '10.9.0.1', flannelIface: null }
    expect(planned([node('h1', 'h1', hostNetwork({ eth0: ['10.9.0.1'] }), { wanted })])).toMatchObject(wanted)
    expect(planned([twoNetworks(1, { wanted, current: wanted })])).toMatchObject(wanted)
    expect(planned([twoNetworks(1, { wanted, current: none })])).toMatchObject(wanted)
  })
})

it('rejects hosts with the same default address and no alternative, and suggests cluster_node_ip', () => {
  expect(planned([virtualBox(1, {}, 'h1'), virtualBox(2, {}, 'h2')]).problem).toBe(
    'this host and h2 have the same address on the default route, 10.0.2.15, so nodes could not reach each other: ' +
      'set cluster_node_ip: 192.168.56.11 for this host',
  )
  const natOnlyNodes = [1, 2].map((nth) => node(`h${nth}`, '10.0.2.15', hostNetwork({ eth0: ['10.0.2.15'] })))
  expect(planned(natOnlyNodes).problem).toMatch(
    /give this host a second network, and set cluster_node_ip to its address there$/,
  )
})
