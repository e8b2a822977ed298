import { expect, it } from 'vitest'
import { k3s } from '../../../roles/k3s_cluster/facts/k3s.js'

it('reads the release, unit and settings of k3s', () => {
  const server = 'https://[2001:db8::11]:6443'
  const config = [`server: "${server}"`, "node-ip: '192.0.2.12,2001:db8::12'", 'flannel-iface: eth1']
  const sections = { k3s_service: ['k3s-agent active'], k3s_config: config }
  const all = (name: string) => sections[name as keyof typeof sections]
  expect(k3s.parse({ all, first: () => 'k3s version v1.34.2+k3s1 (abcdef)' })).toEqual({
    installed: 'v1.34.2+k3s1',
    role: 'agent',
    unit: 'k3s-agent',
    service: 'active',
    server,
    node_ip: '192.0.2.12,2001:db8::12',
    flannel_iface: 'eth1',
  })
})

it('gives null for a host without k3s', () => {
  expect(new Set(Object.values(k3s.parse({ all: () => [], first: () => null })))).toEqual(new Set([null]))
})
