import { describe, expect, it } from 'vitest'
import { findAddresses, namesToResolve } from '../../../../roles/lib/address/addresses.js'
import type { AddressNode } from '../../../../roles/lib/address/node.js'

/** A host whose first card has the default route. */
const node = (host: string, listed: string, networks: (string | string[])[], more = {}): AddressNode => ({
  host,
  listed,
  server: host.startsWith('s'),
  isFixed: false,
  given: { address: null, card: null },
  networks: [],
  families: [4],
  cards: networks.map((each, at) => ({ name: `eth${at}`, networks: [each].flat() })),
  byDefault: networks.flat()[0]!.split('/')[0]!,
  installed: null,
  ...more,
})
const running = (address: string | null, ...endpoints: string[]) => ({ installed: { address, endpoints } })
const probe = (arrival: string, ...unresolved: string[]) => ({ arrival, unresolved })
const nat = '10.0.2.15/24'

/** Returns `node_ip` and `address`, or the problem, of each host. */
const decide = (nodes: AddressNode[], probes = {}, isSingle = false) =>
  Object.values(findAddresses(nodes, probes, isSingle)).map(
    (each) => each.problem ?? [each.node_ip, each.address],
  )

it('an address of the host, and cluster_node_ip, need no choice', () => {
  const nodes = [
    node('s', '10.1.0.1', [nat, '10.1.0.1/24']),
    node('a', 'localhost', [nat], { isFixed: true }),
  ]
  expect(decide(nodes)).toEqual([])
})

describe('a NAT card', () => {
  const vagrant = (host: string, last: number, more = {}) =>
    node(host, '127.0.0.1', [nat, `192.168.56.${last}/24`], more)
  const chosen = (last: number) => [`192.168.56.${last}`, `192.168.56.${last}`]

  it('gives way to the second card', () => {
    expect(decide([vagrant('s', 10), vagrant('a', 11)])).toEqual([chosen(10), chosen(11)])
  })

  it('is known without a second host, as with --limit', () => {
    expect(decide([vagrant('s', 10)])).toEqual([chosen(10)])
  })

  it('is not the card that an alias leads to', () => {
    const nodes = [vagrant('s', 10, { listed: 'one' }), vagrant('a', 11, { listed: 'two' })]
    expect(decide(nodes, { s: probe('10.0.2.15'), a: probe('10.0.2.15') })).toEqual([chosen(10), chosen(11)])
  })

  it('gives the same result in the second run', () => {
    const server = vagrant('s', 10, running('192.168.56.10', '192.168.56.10'))
    expect(decide([server, vagrant('a', 11, running('192.168.56.11'))])).toEqual([chosen(10), chosen(11)])
  })

  it('is refused as the only card', () => {
    const nodes = [node('s', '127.0.0.1', [nat]), node('a', '127.0.0.1', [nat])]
    expect(decide(nodes)[1]).toMatch(/this host and s have the same address.*10\.0\.2\.15.*a second network/)
  })

  it('needs a choice between two other cards, unless running nodes have made it', () => {
    const agent = node('a', '127.0.0.1', [nat, '172.16.0.2/24', '192.168.56.11/24'])
    expect(decide([vagrant('s', 10), agent])[1]).toMatch(
      /set cluster_node_network.*172\.16\.0\.2\/24 on eth1/,
    )
    expect(decide([vagrant('s', 10, running('192.168.56.10')), agent])[1]).toEqual(chosen(11))
  })

  it("leaves the user's flannel-iface to k3s, and takes the API address from it", () => {
    const server = vagrant('s', 10, { given: { address: null, card: 'eth1' } })
    expect(decide([server])).toEqual([[null, '192.168.56.10']])
  })
})

describe('a forwarded port', () => {
  it('is no address for other nodes', () => {
    expect(decide([node('s', '127.0.0.1', ['10.1.0.1/24'])])).toEqual([[null, '10.1.0.1']])
  })

  it('stays the address of a single node', () => {
    expect(decide([node('s', 'localhost', [nat, '10.1.0.1/24'])], {}, true)).toEqual([])
  })
})

describe('a name', () => {
  const hosts = (name: string, more = {}) => [
    node('s', name, ['10.1.0.1/24', '10.2.0.1/24'], more),
    node('a', 'two', ['10.1.0.2/24', '10.2.0.2/24']),
  ]

  it('stays if every host resolves it', () => {
    expect(decide(hosts('one'), { s: probe('10.1.0.1'), a: probe('10.1.0.2') })[0]).toEqual([null, 'one'])
  })

  it.each([
    ['one', ['one']],
    ['one.local', []],
  ])('%s becomes an address', (name, unresolved) => {
    const probes = { s: probe('10.1.0.1'), a: probe('10.1.0.2', ...unresolved) }
    expect(decide(hosts(name), probes)).toEqual([
      [null, '10.1.0.1'],
      [null, '10.1.0.2'],
    ])
  })

  it('selects the card that it leads to', () => {
    expect(decide(hosts('one'), { s: probe('10.2.0.1') })[0]).toEqual(['10.2.0.1', 'one'])
  })

  it('does not lead a new node away from the default route of the running ones', () => {
    expect(decide(hosts('one', running(null, 'one')), { a: probe('10.2.0.2') })).toEqual([
      [null, 'one'],
      [null, 'two'],
    ])
  })

  it.each([
    ['one', ['one']],
    ['10.1.0.1', []],
  ])('the endpoint %s of a running cluster stays, whatever DNS says now', (endpoint, unresolved) => {
    const nodes = hosts('one', running(null, endpoint))
    expect(namesToResolve(nodes)).toEqual([])
    expect(decide(nodes, { a: probe('10.1.0.2', ...unresolved) })[0]).toEqual([null, endpoint])
  })
})

it('a public address in front of the host stays', () => {
  expect(decide([node('s', '203.0.113.1', ['10.1.0.1/24'])])).toEqual([[null, '203.0.113.1']])
})

describe('cluster_node_network', () => {
  const host = (more = {}) =>
    node('s', '203.0.113.1', ['203.0.113.1/24', ['10.9.0.1/32', 'fd00::1/64']], {
      networks: ['10.9.0.0/16'],
      ...more,
    })

  it('selects the private card', () => {
    expect(decide([host()])).toEqual([['10.9.0.1', '10.9.0.1']])
  })

  it('gives one address for each IP family', () => {
    expect(decide([host({ families: [4, 6] })])).toEqual([['10.9.0.1,fd00::1', '10.9.0.1']])
  })

  it.each([
    [{ networks: ['10.8.0.0/16'] }, /no address in cluster_node_network 10\.8\.0\.0\/16, only 203/],
    [{ networks: ['eth1'] }, /eth1 is not a network/],
    [running(null, '203.0.113.1'), /runs with 203\.0\.113\.1, outside/],
  ])('refuses %j', (more, problem) => {
    expect(decide([host(more)])[0]).toMatch(problem)
  })
})
