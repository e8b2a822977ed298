import { describe, expect, it } from 'vitest'
import { singlePorts } from '../../../../roles/lib/cluster/ports.js'
import {
  flannelBackend,
  flannelName,
  listenersOf,
  type PortSettings,
} from '../../../../roles/lib/k3s/ports.js'

const settings: PortSettings = { api: 6443, loadBalancer: 6444, flannel: {}, registry: null, kubeProxy: true }
const server = { apiServer: true, etcd: true, agent: true }
const agent = { apiServer: false, etcd: false, agent: true }
const ports = (kind: typeof server, overrides: Partial<PortSettings> = {}, from?: string) =>
  listenersOf(kind, { ...settings, ...overrides })
    .filter((listener) => from === undefined || listener.from === from)
    .map(({ port }) => port)

const conf = (Backend: unknown) => JSON.stringify({ Network: '10.42.0.0/16', Backend })

describe('flannel', () => {
  it.each([
    [{}, 'vxlan', ['8472/udp'], 'vxlan'],
    [{ backend: 'wireguard-native' }, 'wireguard-native', ['51820/udp', '51821/udp'], 'wireguard'],
    [{ backend: 'host-gw' }, 'host-gw', [], null],
    [{ backend: 'none', conf: conf({ Type: 'vxlan' }) }, 'none', [], null],
    [{ vpn: true }, 'tailscale', ['41641/udp'], null],
    [{ conf: conf({ Type: 'vxlan', Port: 4789 }) }, 'vxlan', ['4789/udp'], 'vxlan'],
    [{ conf: conf({ Type: 'vxlan' }) }, 'vxlan', ['8472/udp'], 'vxlan'],
    [
      { backend: 'host-gw', conf: conf({ Type: 'wireguard', ListenPort: 7000 }) },
      'wireguard-native',
      ['7000/udp', '51821/udp'],
      'wireguard',
    ],
    [{ conf: conf({ Type: 'extension' }) }, 'other', [], null],
    [{ conf: 'no JSON' }, 'vxlan', ['8472/udp'], 'vxlan'],
  ])('with %j, uses the backend %s and the ports %j', (given, name, open, kernelModule) => {
    expect(flannelName(given)).toBe(name)
    expect(flannelBackend(given)).toEqual({ ports: open, kernelModule })
  })
})

describe('the ports of k3s', () => {
  it('match the k3s documentation', () => {
    expect(ports(server, {}, 'servers')).toEqual(['2379-2380/tcp'])
    expect(ports(server, {}, 'nodes')).toEqual(['6443/tcp', '10250/tcp', '8472/udp'])
    expect(ports(agent, {}, 'nodes')).toEqual(['10250/tcp', '8472/udp'])
    expect(ports(agent, {}, 'host')).toEqual(['6444/tcp', '10248/tcp', '10249/tcp', '10256/tcp'])
  })

  it('follow https-listen-port, with the API server itself on the next port', () => {
    const usedPorts = ports(server, { api: 8443 })
    expect(usedPorts).toContain('8443/tcp')
    expect(usedPorts).toContain('8444/tcp')
    expect(usedPorts).not.toContain('6444/tcp')
    expect(ports(agent, { api: 8443 })).toContain('6444/tcp')
  })

  it('include K3S_P2P_PORT and the API port on agents with the embedded registry', () => {
    expect(ports(agent, { registry: 5005 }, 'nodes')).toEqual([
      '5005/tcp',
      '6443/tcp',
      '10250/tcp',
      '8472/udp',
    ])
  })
})

it('expands a port range', () => {
  expect(singlePorts('2379-2381/tcp')).toEqual(['2379/tcp', '2380/tcp', '2381/tcp'])
  expect(singlePorts('8472/udp')).toEqual(['8472/udp'])
})
