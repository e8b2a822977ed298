import { basename, join } from 'node:path'
import { pure } from 'tsplay'
import { existsSync, fromYaml } from 'tsplay/kit'
import { kubeControllerPath } from 'tsplay/roles/kube_common/functions/paths.js'
import type { Text } from 'tsplay/roles/lib/cluster/types.js'
import { addressesOf } from 'tsplay/roles/lib/kubernetes/api/fields.js'
import type { Lists, Node } from 'tsplay/roles/lib/kubernetes/api/kinds.js'

interface Container {
  name: string
  image: string
  args?: string[]
  env?: { name: string; value?: string; valueFrom?: object }[]
}

/** The fields that are edited in the flannel and Calico manifests. */
interface NetworkObject {
  kind: string
  data?: Record<string, string>
  spec?: { template?: { spec: { containers: Container[]; initContainers?: Container[] } } }
}

function setEnv(container: Container, ...added: NonNullable<Container['env']>): void {
  const others = (container.env ?? []).filter(({ name }) => !added.some((each) => each.name === name))
  container.env = [...others, ...added]
}

/**
 * Parses a flannel or Calico manifest and sets the pod subnet. Also makes the plugin use the node's address instead of
 * the address of the default route.
 * @param vxlanMode Calico's VXLAN mode; an empty string keeps the mode in the manifest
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

/** Returns the path of the manifest in `airgap_dir` if a file with the URL's base name exists there, otherwise the URL. */
export const kubeadmDefaultManifest = pure((url: string, airgapDir: Text, inventoryDir: string) => {
  const file = airgapDir && join(kubeControllerPath(airgapDir, inventoryDir), basename(url))
  return file && existsSync(file) ? file : url
})

/**
 * Returns a node's route list and CNI configuration for the `bridge` network.
 * @param lines one line per node: name, pod subnet and addresses, separated by `|`
 * @param versions the bridge plugin's response to the CNI VERSION command
 */
export const kubeadmBridgeFiles = pure(
  (listed: readonly Node[], name: string, subnet: string, versions: string) => {
    const nodes = listed.filter(({ spec }) => spec?.podCIDR)
    const podCidr = nodes.find(({ metadata }) => metadata.name === name)?.spec?.podCIDR
    if (podCidr === undefined) return []
    const routes = nodes
      .filter(({ metadata }) => metadata.name !== name)
      .map((node) => `${node.spec!.podCIDR} ${addressesOf(node, 'InternalIP')[0] ?? ''}\n`)
    const cniVersion = versions === '' || /supportedVersions.*"1\.0\.0"/.test(versions) ? '1.0.0' : '0.4.0'
    const ipam = { type: 'host-local', ranges: [[{ subnet: podCidr }]] }
    const plugins = [
      { type: 'bridge', bridge: 'cni0', isDefaultGateway: true, hairpinMode: true, ipam },
      { type: 'portmap', capabilities: { portMappings: true } },
    ]
    return [
      { dest: '/etc/kubernetes/tsplay/routes', content: `${subnet} ${podCidr}\n${routes.join('')}` },
      {
        dest: '/etc/cni/net.d/10-tsplay.conflist',
        content: `${JSON.stringify({ cniVersion, name: 'tsplay', plugins }, null, 2)}\n`,
      },
    ]
  },
)

/** Returns the image and the VXLAN mode of the running Calico. Both are empty without one. */
export const kubeadmCalicoState = pure((found?: Lists): { image: string; mode: string } => {
  const containers = found?.daemonsets?.[0]?.spec?.template?.spec?.containers ?? []
  const mode = containers.flatMap(({ env = [] }) => env).find(({ name }) => name === 'CALICO_IPV4POOL_VXLAN')
  return { image: containers[0]?.image ?? '', mode: mode?.value ?? '' }
})

/** Lists the images of a flannel or Calico manifest. */
export const kubeadmManifestImages = pure((text: string): string[] => {
  const pods = kubeadmNetworkObjects(text, '').flatMap(({ spec }) => spec?.template?.spec ?? [])
  const containers = pods.flatMap(({ initContainers = [], containers }) => [...initContainers, ...containers])
  return [...new Set(containers.map(({ image }) => image))]
})
