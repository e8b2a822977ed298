import { expect, it } from 'vitest'
import {
  kubeHasPublicAddress,
  kubeKeepsOverlayOpen,
  kubeListedSubjects,
  kubeNodeSources,
  kubeOpenSubjects,
  kubeRequiringSettings,
} from '../../../roles/firewall/functions/restrictions.js'
import { blockedClients } from '../../../roles/lib/host/firewall/clients.js'
import {
  elementsOf,
  type Restrictions,
  restrictingTable,
} from '../../../roles/lib/host/firewall/restrictions.js'
import { nodePorts } from '../../../roles/lib/k3s/ports.js'

const ports = nodePorts(
  { apiServer: true, etcd: false, agent: true },
  { api: 6443, loadBalancer: 6444, flannel: {}, registry: null, kubeProxy: true },
)

const request = (
  cluster: Partial<Restrictions['cluster']> = {},
  rest: Partial<Restrictions> = {},
): Restrictions => ({
  cluster: {
    ...{
      ports,
      peers: [],
      clusterNetworks: ['10.42.0.0/16'],
      endpointPort: 6443,
      loadBalancers: ['192.0.2.9'],
    },
    ...{ apiFrom: ['198.51.100.0/24'], webFrom: ['198.51.100.1'], nodePortsFrom: ['198.51.100.1'] },
    ...{ nodePortRange: '30000-32767', betweenNodes: [], gone: [], ...cluster },
  },
  subjects: ['api', 'web', 'node_ports', 'overlay'],
  nodes: { addresses: ['192.0.2.1', '192.0.2.2'], complete: true },
  ...{ sshPorts: [22], ingress: [], previous: '', ...rest },
})

it('names only the clients of the API that no rule admits', () => {
  const mapped = (hex: string) => `0000000000000000FFFF0000${hex}`
  const admitted = ['020200C0', '090200C0', '076433C6', '05002A0A', '0100007F']
  const connections = [
    ...admitted.map((from) => `010200C0:192B ${from}:C000`),
    `${mapped('010200C0')}:192B ${mapped('077100CB')}:C000`,
    'B80D0120000000000000000001000000:192B B80D0120000000000000000002000000:C000',
    '010200C0:0016 087100CB:C000',
    '640200C0:192B 640200C0:C000',
  ]
  expect(blockedClients(request(), connections)).toEqual(['2001:db8::2', '203.0.113.7'])
  expect(blockedClients(request(), ['big-endian', 'C0000201:192B CB007107:C000'])).toEqual(['203.0.113.7'])
})

it('keeps the nodes of the previous table while one is unread, except those that have left', () => {
  const previous = restrictingTable(
    request({}, { nodes: { addresses: ['192.0.2.3', '192.0.2.4'], complete: true } }),
  )
  const nodes = (complete: boolean) =>
    elementsOf(
      restrictingTable(
        request({ gone: ['192.0.2.4'] }, { previous, nodes: { addresses: ['192.0.2.1'], complete } }),
      ),
      'nodes4',
    )
  expect([nodes(true), nodes(false)]).toEqual([['192.0.2.1'], ['192.0.2.1', '192.0.2.3']])
})

it('leaves the ports of SSH, of the API and of an open ingress out of the other lists', () => {
  const cluster = { vrrp: true, endpointPort: 443, nodePortRange: '1-40000' }
  const table = restrictingTable(request(cluster, { sshPorts: [80], ingress: ['tcp . 30080'] }))
  expect([elementsOf(table, 'api'), elementsOf(table, 'ports')]).toEqual([['443', '6443'], ['tcp . 30080']])
  const open = restrictingTable(request({ ...cluster, webFrom: ['any'] }, { subjects: ['node_ports'] }))
  expect(elementsOf(open, 'node_ports')).toEqual(['1-79', '444-40000', '81-442'])
})

it('admits a node with a node-ip also from its other addresses', () => {
  const facts = { default_ipv4: { address: '203.0.113.1' } }
  const peer = {
    host: 'a',
    server: false,
    node_ips: ['10.0.0.1'],
    external_ips: [],
    address: 'a.test',
    facts,
  }
  expect(kubeNodeSources([peer], [])).toEqual({ addresses: ['10.0.0.1', '203.0.113.1'], complete: true })
})

it.each([
  [['10.0.0.1', '100.100.0.1', 'fd00::1', 'a.test'], ['fd00:42::/56'], false],
  [['10.0.0.1', '203.0.113.1'], [], true],
  [['2001:db8::1'], ['10.42.0.0/16'], false],
  [['2001:db8::1'], ['fd00:42::/56'], true],
])('%j with the networks %j is public: %s', (addresses, networks, isPublic) => {
  expect(kubeHasPublicAddress(addresses, networks)).toBe(isPublic)
})

it('lets a joining node follow the overlay of the members', () => {
  const hostvars = { a: { firewall_overlay: 'open' }, b: { firewall_overlay: 'closed' }, c: {} } as never
  const keepsOpen = (...hosts: string[]) => kubeKeepsOverlayOpen(hosts, hostvars)
  expect([keepsOpen('c'), keepsOpen('a', 'c'), keepsOpen('a', 'b', 'c')]).toEqual([false, true, false])
})

it('needs the table for each list, unless a firewall restricts the API', () => {
  const listed = kubeListedSubjects({
    firewall_api_from: '192.0.2.1',
    firewall_web_from: ['192.0.2.1', 'any'],
  })
  expect(kubeRequiringSettings(listed, false, false)).toEqual(['firewall_api_from'])
  expect(kubeRequiringSettings(listed, true, true)).toEqual(['firewall_close_overlay'])
})

it('reports an ingress whose node port the table lacks', () => {
  const table = restrictingTable(request({}, { ingress: ['tcp . 30080'] }))
  const open = (nodePort: number) =>
    kubeOpenSubjects(['api', 'web'], table, {
      services: [
        {
          kind: 'Service',
          metadata: { name: 'web' },
          spec: { type: 'LoadBalancer', ports: [{ port: 80, nodePort }] },
        },
      ],
    })
  expect([open(30080), open(30081)]).toEqual([[], ['web']])
})
