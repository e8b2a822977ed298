import * as fc from 'fast-check'
import { describe, expect, it } from 'vitest'
import { kubeGroupedPeers } from '../../../../roles/firewall/functions/peers.js'
import { compact, without } from '../../../../roles/lib/host/firewall/blocks.js'
import { firewallTable } from '../../../../roles/lib/host/firewall/open-ports.js'
import { type GivenPeer, readPeer } from '../../../../roles/lib/host/firewall/sources.js'
import {
  identityProblems,
  medianClock,
  sameMachines,
  twinsOf,
} from '../../../../roles/lib/host/preflight/host.js'
import { nodesToCompare, readNode } from '../../../../roles/lib/k3s/network-nodes.js'
import { planNodeNetwork } from '../../../../roles/lib/k3s/node-network.js'
import { cidrContains } from '../../../../runner/expression/helpers/addresses.js'

const address = (n: number) => `10.0.${n >> 8}.${n & 255}`
const numbers = (from: number, count: number) => Array.from({ length: count }, (_, n) => from + n)

describe('CIDR blocks', () => {
  it('cover exactly the given addresses', async () => {
    const addressRanges = fc.array(fc.tuple(fc.nat(400), fc.nat(100)), { maxLength: 4 })
    await fc.assert(
      fc.property(addressRanges, fc.nat(511), (given, removed) => {
        const wanted = new Set(given.flatMap(([from, count]) => numbers(from, count)))
        const blocks = compact([...wanted].map(address)).flatMap((block) =>
          without(block, [address(removed)]),
        )
        wanted.delete(removed)
        const covered = numbers(0, 512).filter((n) => blocks.some((block) => cidrContains(block, address(n))))
        expect(covered).toEqual([...wanted].sort((a, b) => a - b))
      }),
      { numRuns: 15 },
    )
  })

  it('are used above 32 addresses, for both IP versions', () => {
    expect(compact(numbers(0, 32).map(address))).toHaveLength(32)
    expect(compact([...numbers(0, 33).map(address), 'fd00::1', 'fd00::'])).toEqual([
      '10.0.0.0/27',
      '10.0.0.32',
      'fd00::/127',
    ])
  })
})

describe('the firewall of a large cluster', () => {
  const peer = (n: number, facts: GivenPeer['facts'] = {}): GivenPeer => ({
    host: `h${n}`,
    server: n < 3,
    node_ips: [],
    external_ips: [],
    address: address(n),
    facts,
  })
  const listeners = [
    { name: 'etcd', port: '2379-2380/tcp', from: 'servers' },
    { name: 'nodes', port: '10250/tcp', from: 'nodes' },
  ]
  const sourcesOf = (peers: GivenPeer[], { nodeNetworks = [] as string[], ...more } = {}) => {
    const grouped = kubeGroupedPeers({
      firewall_all_peers: peers,
      firewall_node_networks: nodeNetworks,
      firewall_networks: [],
    })
    expect(grouped.length).toBeLessThan(7)
    const none = {
      clusterNetworks: [],
      loadBalancers: [],
      apiFrom: [],
      nodePortsFrom: [],
      webFrom: [],
      betweenNodes: [],
      allowed: [],
      gone: [],
    }
    const ports = { server: true, agent: true, listeners, vpn_networks: [] }
    const request = { ...none, ports, peers: grouped.map(readPeer), nodeNetworks, ...more }
    return firewallTable(request as never).map(({ from }) => from)
  }
  const servers = [0, 1, 2].map(address)

  it('has a few rules for 5,000 consecutive addresses', () => {
    expect(sourcesOf(numbers(0, 5000).map((n) => peer(n)))).toEqual([
      servers,
      ['10.0.0.0/20', '10.0.16.0/23', '10.0.18.0/24', '10.0.19.0/25', '10.0.19.128/29'],
    ])
  })

  it('has one rule for the node networks, and restricts etcd to the servers', () => {
    const scattered = [0, 1, 2, ...numbers(2, 100).map((n) => n * 3), 1024].map((n) => peer(n))
    expect(sourcesOf(scattered, { nodeNetworks: ['10.0.0.0/23'] })).toEqual([
      servers,
      ['10.0.0.0/23', '10.0.4.0'],
    ])
  })

  it('keeps existing CIDR blocks if facts are missing, but excludes removed nodes', () => {
    const peers = numbers(0, 63).map((n) => peer(n, null))
    const allowed = ['10.0.0.0/26', '192.0.2.0/30'].map((from) => ({ from, ports: ['10250'] }))
    expect(sourcesOf(peers, { allowed, gone: ['10.0.0.63', '192.0.2.3'] } as object)[1]).toEqual([
      ...['10.0.0.0/27', '10.0.0.32/28', '10.0.0.48/29', '10.0.0.56/30', '10.0.0.60/31', '10.0.0.62'],
      ...['192.0.2.0/31', '192.0.2.2'],
    ])
  })
})

describe('comparing a host with a subset of hosts is equivalent to comparing it with all', () => {
  const smallId = fc.constantFrom('a', 'b', 'c', 'd', 'e', 'f')

  it('in preflight checks', async () => {
    const identity = fc.record({
      node_name: smallId,
      machine_id: fc.option(smallId),
      mac: fc.option(smallId),
      product_uuid: fc.option(smallId),
      clock_ms: fc.nat(9000),
    })
    const limits = { clock_skew_ms: 2000 }
    await fc.assert(
      fc.property(fc.array(identity), (given) => {
        const all = given.map((each, at) => ({ ...each, host: `h${at}` }))
        const twins = twinsOf(all)
        for (const current of all) {
          const others = twins[current.host]!
          expect(identityProblems(current, others, [], limits, medianClock(all)).toSorted()).toEqual(
            identityProblems(current, all, [], limits).toSorted(),
          )
          expect(sameMachines(current, others).toSorted()).toEqual(sameMachines(current, all).toSorted())
        }
      }),
    )
  })

  it('in node network selection', async () => {
    const node = fc.record({
      route: fc.nat(5),
      isSecond: fc.boolean(),
      role: fc.option(fc.constant('agent'), { freq: 2 }),
    })
    await fc.assert(
      fc.property(fc.array(node), (given) => {
        const all = given.map(({ route, isSecond, role }, at) => {
          const interfaces = [
            { name: 'eth0', ipv4: [address(route)] },
            { name: 'eth1', ipv4: [address(256 + at)] },
          ]
          const network = { interfaces, default_ipv4: { address: address(route), interface: 'eth0' } }
          const facts = { network, k3s: { role, node_ip: null, flannel_iface: null } }
          return {
            host: `h${at}`,
            address: address(isSecond ? 256 + at : route),
            node_ip: null,
            flannel_iface: null,
            facts,
          }
        })
        const plan = (host: string, nodes: Parameters<typeof nodesToCompare>[0]) =>
          planNodeNetwork(host, nodes.map(readNode), { families: [4], flannel: true })
        for (const [host, nodes] of Object.entries(nodesToCompare(all))) {
          expect(nodes.length).toBeLessThanOrEqual(7)
          expect(plan(host, nodes)).toEqual(plan(host, all))
        }
      }),
    )
  })
})
