import { describe, expect, it } from 'vitest'
import { k3sEtcdEndpoint, k3sJoin } from '../../../../roles/k3s_cluster/functions/join.js'
import { k3sNodeConfig } from '../../../../roles/k3s_cluster/functions/node.js'
import { k3sServicelbNode, k3sServicelbSelection } from '../../../../roles/k3s_cluster/functions/servicelb.js'

describe('the URL of a join', () => {
  const etcd = { address: '10.0.0.1', port: 6444 }

  it.each([
    ['a new node uses the endpoint', null, 's1', null, 'https://entry:443', false],
    ['a node keeps its server', 'https://s2:443', 's1', null, 'https://s2:443', true],
    ['a node leaves a removed server', 'https://s3:443', 's1', null, 'https://entry:443', false],
    ['a node changes to a load balancer', 'https://s2:443', null, null, 'https://entry:443', false],
    ['a server uses an etcd member', 'https://s2:443', null, etcd, 'https://10.0.0.1:6444', false],
    ['a server keeps its etcd member', 'https://10.0.0.2:6444', null, etcd, 'https://10.0.0.2:6444', true],
  ])('%s', (_title, server, kube_endpoint_server, member, url, isKept) => {
    const kube_server_names = { s1: ['10.0.0.1', 's1'], s2: ['10.0.0.2', 's2'] }
    const input = { k3s_join_address: 'entry', api_port: 443, kube_endpoint_server, kube_server_names }
    expect(k3sJoin({ ...input, facts: { k3s: { server } } }, member)).toEqual({ url, isKept })
  })

  it('leads to another running etcd member only if some servers run no API', () => {
    const input = {
      inventory_hostname: 'e1',
      k3s_servers: ['e1', 'e2', 'e3', 'api'],
      k3s_first_server: 'e1',
      kube_running_servers: ['e1', 'api', 'e3'],
      kube_addresses: { e3: '10.0.0.3' },
      k3s_listen_port: 6443,
      hostvars: Object.fromEntries(
        ['e1', 'e2', 'e3', 'api'].map((host) => [
          host,
          { k3s_server_role: host === 'api' ? 'control-plane' : 'etcd' },
        ]),
      ),
    }
    expect(k3sEtcdEndpoint({ ...input, k3s_api_servers: ['api'] })).toEqual({
      address: '10.0.0.3',
      port: 6443,
    })
    expect(k3sEtcdEndpoint({ ...input, k3s_api_servers: input.k3s_servers })).toBeNull()
  })
})

it.each([
  [{}, {}],
  [
    { container_runtime: 'docker', driver: 'systemd' },
    { docker: true, 'kubelet-arg': ['cgroup-driver=systemd'] },
  ],
  [
    { driver: 'systemd', k3s_user_config: { 'kubelet-arg': 'v=2' } },
    { 'kubelet-arg': ['cgroup-driver=systemd', 'v=2'] },
  ],
  [
    { driver: 'systemd', k3s_user_config: { 'kubelet-arg': ['cgroup-driver=cgroupfs'] } },
    { 'kubelet-arg': ['cgroup-driver=cgroupfs'] },
  ],
  [
    { k3s_node_network: { node_ip: '10.0.0.1', flannel_iface: 'eth1' } },
    { 'node-ip': '10.0.0.1', 'flannel-iface': 'eth1' },
  ],
  [{ cluster_node_ip: '10.0.0.1', k3s_user_config: { 'node-ip': '10.0.0.2' } }, { 'node-ip': '10.0.0.2' }],
])('the settings of a node with %j', (given, settings) => {
  const defaults = {
    cluster_node_ip: null,
    k3s_settings: {},
    container_runtime: 'k3s',
    k3s_user_config: {},
    driver: null,
  }
  expect(k3sNodeConfig({ ...defaults, ...given })).toEqual(settings)
})

it.each([
  [{}, {}, [true, true]],
  [{ k3s_servicelb: true }, {}, [true, false]],
  [{ k3s_servicelb_pool: 'edge' }, { k3s_servicelb_pool: 'edge', k3s_servicelb: false }, [true, false]],
])('ServiceLB with the nodes %j and %j serves on %j', (a, b, serves) => {
  const unset = { k3s_servicelb: null, k3s_servicelb_pool: null }
  const hostvars = { a: { ...unset, ...a }, b: { ...unset, ...b } }
  const selection = k3sServicelbSelection(['a', 'b'], hostvars)
  expect(Object.values(hostvars).map((host) => k3sServicelbNode(selection, host).serves)).toEqual(serves)
})
