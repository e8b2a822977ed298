import { expect, it } from 'vitest'
import { parse } from 'yaml'
import { inventoryText } from '../../../../roles/lib/inventory/adopt/inventory.js'
import { describeCluster } from '../../../../roles/lib/k3s/adopt/describe.js'
import { listedNodes } from '../../../../roles/lib/k3s/adopt/listed-nodes.js'
import { load } from '../../inventory/support.js'

/** Builds a Node object with the annotations of k3s, in which secrets are masked with asterisks. */
const node = (name: string, address: string, args: string, release = 'v1.34.2+k3s1') => ({
  kind: 'Node',
  metadata: {
    name,
    labels: args.startsWith('server') ? { 'node-role.kubernetes.io/control-plane': 'true' } : {},
    annotations: {
      'k3s.io/node-args': JSON.stringify(args.split(' ')),
      'k3s.io/node-env': '{"K3S_TOKEN":"********"}',
    },
  },
  status: { nodeInfo: { kubeletVersion: release }, addresses: [{ type: 'InternalIP', address }] },
})

function inventoryOf(...nodes: ReturnType<typeof node>[]): string {
  const localNode = { name: nodes[0]!.metadata.name, host: nodes[0]!.status.addresses[0]!.address }
  const listed = listedNodes(nodes as Parameters<typeof listedNodes>[0], localNode)
  return inventoryText(
    describeCluster(
      listed.map((each) => ({ ...each, actual: null })),
      localNode.host,
    ),
    { ansible_user: 'debian' },
  )
}

it('sets shared settings on the group and the others on the host', () => {
  const shared =
    '--disable traefik,servicelb --etcd-snapshot-retention 30 --write-kubeconfig-mode 644 --tls-san api'
  const text = inventoryOf(
    node(
      'a',
      '192.0.2.12',
      `server --server https://192.0.2.11:6443 ${shared} --tls-san a --node-ip 192.0.2.12`,
    ),
    node('b', '192.0.2.11', `server --cluster-init ${shared} --disable-etcd`),
    node(
      'c',
      '192.0.2.21',
      'agent --server https://api:8443 --node-name c --kubelet-arg max-pods=200 --kubelet-arg provider-id=x://c',
    ),
  )
  const { children, vars } = parse(text).k3s_cluster
  expect(Object.keys(children.server.hosts)).toEqual(['b', 'a'])
  expect(children).toEqual({
    server: {
      hosts: {
        a: { ansible_host: '192.0.2.12', cluster_node_ip: '192.0.2.12', extra_server_args: '--tls-san=a' },
        b: { ansible_host: '192.0.2.11', k3s_server_role: 'control-plane' },
      },
      vars: {
        server_config_yaml: {
          disable: ['traefik', 'servicelb'],
          'etcd-snapshot-retention': 30,
          'write-kubeconfig-mode': '644',
          'tls-san': ['api'],
        },
      },
    },
    agent: {
      hosts: {
        c: { ansible_host: '192.0.2.21', extra_agent_args: '--node-name=c --kubelet-arg=provider-id=x://c' },
      },
      vars: { agent_config_yaml: { 'kubelet-arg': ['max-pods=200'] } },
    },
  })
  expect(vars).toEqual({
    ansible_user: 'debian',
    k3s_version: 'v1.34.2+k3s1',
    api_endpoint: 'api',
    api_port: 8443,
    user_kubectl: false,
  })
})

it('adds notes about secrets, mixed releases and unread hosts', () => {
  const text = inventoryOf(
    node(
      'a',
      '192.0.2.11',
      'server --datastore-endpoint ******** --kube-apiserver-arg oidc-client-secret=hush',
    ),
    node('b', '192.0.2.21', 'agent --server https://192.0.2.11:6443', 'v1.33.5+k3s1'),
  )
  expect(text).toMatch(/# - The secret in datastore-endpoint of a\. Put it into k3s_datastore_endpoint/)
  expect(text).toMatch(/# - The secret in kube-apiserver-arg of a\./)
  expect(text).toMatch(/# - The environment and the files of a, b, which could not be read/)
  expect(text).toMatch(/# - k3s_version, because the nodes run v1.34.2\+k3s1 and v1.33.5\+k3s1/)
  expect(text).not.toMatch(/hush|\*\*\*/)
  expect(parse(text).k3s_cluster.vars).toEqual({
    ansible_user: 'debian',
    use_external_database: true,
    user_kubectl: false,
  })
})

it.each(['{{1+1}}', '<%=1+1%>', "it's$HOME"])('does not evaluate the value %s read from a host', (value) => {
  const text = inventoryOf(
    node('a', '192.0.2.11', `server --node-label a=${value}`),
    node('b', '192.0.2.12', 'server'),
  )
  const loaded = load({ 'hosts.yaml': text }, ['hosts.yaml'])
  expect(loaded.value('a', 'server_config_yaml')).toEqual({ 'node-label': [`a=${value}`] })
})
