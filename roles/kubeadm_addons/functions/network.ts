import { basename, join } from 'node:path'
import { pure } from 'tsplay'
import { existsSync, fromYaml } from 'tsplay/kit'
import { kubeControllerPath } from 'tsplay/roles/kube_cluster/functions/paths.js'
import type { Text } from 'tsplay/roles/kube_cluster/lib/types.js'

interface Container {
  name: string
  args?: string[]
  env?: { name: string; value?: string; valueFrom?: object }[]
}

/** The fields of the manifests of flannel and Calico that are changed. */
interface NetworkObject {
  kind: string
  data?: Record<string, string>
  spec?: { template?: { spec: { containers: Container[] } } }
}

function setEnv(container: Container, ...added: NonNullable<Container['env']>): void {
  const others = (container.env ?? []).filter(({ name }) => !added.some((each) => each.name === name))
  container.env = [...others, ...added]
}

/**
 * The objects of a manifest, with the network of the pods. Both plugins must use the address of the node, not of the default route.
 * @param vxlanMode of Calico; empty: that of the manifest
 */
export const kubeadmNetworkObjects = pure((text: string, subnet: string, vxlanMode: string = '') => {
  const objects = text
    .split(/^---(?=\s|$)/m)
    .flatMap((part) => structuredClone(fromYaml(part) as NetworkObject) ?? [])
  const containers = objects.flatMap(({ spec }) => spec?.template?.spec.containers ?? [])
  const agent = containers.find(({ name }) => name === 'kube-flannel' || name === 'calico-node')
  if (agent === undefined)
    throw new Error('kubeadm_network_manifest has no container kube-flannel or calico-node')
  if (agent.name === 'calico-node')
    setEnv(
      agent,
      { name: 'CALICO_IPV4POOL_CIDR', value: subnet },
      { name: 'IP_AUTODETECTION_METHOD', value: 'kubernetes-internal-ip' },
    )
  else {
    setEnv(agent, { name: 'NODE_IP', valueFrom: { fieldRef: { fieldPath: 'status.hostIP' } } })
    agent.args = [...(agent.args ?? []), '--iface=$(NODE_IP)']
  }
  const mode = agent.env?.find(({ name }) => name === 'CALICO_IPV4POOL_VXLAN')
  if (vxlanMode !== '' && mode && mode.value !== 'Never') mode.value = vxlanMode
  for (const { data } of objects)
    if (data?.['net-conf.json'])
      data['net-conf.json'] = JSON.stringify({ ...JSON.parse(data['net-conf.json']), Network: subnet })
  return objects
})

/** The manifest in `airgap_dir` if it is there, by the name of the file in its URL; otherwise that URL. */
export const kubeadmDefaultManifest = pure((url: string, airgapDir: Text, inventoryDir: string) => {
  const file = airgapDir && join(kubeControllerPath(airgapDir, inventoryDir), basename(url))
  return file && existsSync(file) ? file : url
})

/**
 * The files of the network `bridge` for a node.
 * @param lines of each node: name, network of its pods, addresses
 * @param versions the answer of the plugin to the command VERSION
 */
export const kubeadmBridgeFiles = pure(
  (lines: readonly string[], name: string, subnet: string, versions: string) => {
    const nodes = lines.map((line) => line.split('|')).filter(([, pods]) => pods)
    const own = nodes.find(([each]) => each === name)?.[1]
    if (own === undefined) return []
    const routes = nodes
      .filter(([each]) => each !== name)
      .map(([, pods, addresses]) => `${pods} ${addresses!.split(' ')[0]}\n`)
    const cniVersion = versions === '' || /supportedVersions.*"1\.0\.0"/.test(versions) ? '1.0.0' : '0.4.0'
    const ipam = { type: 'host-local', ranges: [[{ subnet: own }]] }
    const plugins = [
      { type: 'bridge', bridge: 'cni0', isDefaultGateway: true, hairpinMode: true, ipam },
      { type: 'portmap', capabilities: { portMappings: true } },
    ]
    return [
      { dest: '/etc/kubernetes/tsplay/routes', content: `${subnet} ${own}\n${routes.join('')}` },
      {
        dest: '/etc/cni/net.d/10-tsplay.conflist',
        content: `${JSON.stringify({ cniVersion, name: 'tsplay', plugins }, null, 2)}\n`,
      },
    ]
  },
)
