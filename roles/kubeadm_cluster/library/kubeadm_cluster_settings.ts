import { defineModule, ModuleFailure, z } from 'tsplay'
import { bool, outputText, path, seconds, shellScript } from 'tsplay/kit'
import {
  type ClusterAnswers,
  readCluster,
  type SystemObject,
} from 'tsplay/roles/lib/kubeadm/adopt/cluster.js'
import { maskSecrets } from 'tsplay/roles/lib/kubeadm/adopt/secrets.js'
import { readinessOf } from 'tsplay/roles/lib/kubernetes/api/fields.js'
import type { Node } from 'tsplay/roles/lib/kubernetes/api/kinds.js'
import { readKubelet } from 'tsplay/roles/lib/kubernetes/api/kubelet.js'
import { list, onFailure } from 'tsplay/roles/lib/kubernetes/api/list.js'
import { clientFor } from 'tsplay/roles/lib/kubernetes/api/module.js'
import { kubectl } from 'tsplay/roles/lib/kubernetes/args.js'
import { type Client, getManaged } from 'tsplay/roles/lib/kubernetes/client.js'

const defaultsScript = shellScript(
  'kubeadm-defaults',
  'probe',
  ['bin'],
  'PATH=$bin:$PATH kubeadm config print init-defaults --component-configs KubeletConfiguration,KubeProxyConfiguration',
)

const namespace = 'kube-system'
const configMaps = ['kubeadm-config', 'kubelet-config', 'kube-proxy'].map((name) => `configmap/${name}`)

/** Asks the kubelets of the Ready nodes. One that does not answer is left out. */
async function readKubelets(client: Client, nodes: readonly Node[]): Promise<ClusterAnswers['kubelets']> {
  const found: Record<string, { config: string; command: string }> = {}
  for (const { metadata } of nodes.filter((node) => readinessOf(node) === 'True')) {
    const read = (page: string) => readKubelet(client, metadata.name, page).catch(onFailure(() => ''))
    const [config, command] = await Promise.all([read('configz'), read('debug/pprof/cmdline')])
    if (config && command) found[metadata.name] = { config, command }
  }
  return found
}

export const kubeadmClusterSettings = defineModule({
  name: 'kubeadm_cluster_settings',
  doc: {
    summary: 'Read the settings that a kubeadm cluster keeps in its API',
    description:
      'Runs on a server. Returns the ConfigMaps of kubeadm, the kubelet and kube-proxy, their `defaults`, and the `nodes`. Changes nothing.',
    examples: [
      '- kubeadm_cluster_settings: { kubectl: <%= kube_kubectl %>, bin: /usr/bin }\n  register: cluster',
    ],
  },
  args: z.strictObject({
    kubectl,
    bin: path.describe('The directory of kubeadm.'),
    kubelets: bool
      .default(false)
      .describe('Also ask the kubelet of each node for its flags and its configuration.'),
    timeout: seconds
      .default(30)
      .describe('Time limit of each request, in seconds. A kubelet gets a sixth of it.'),
  }),
  async probe(host, args) {
    const client = clientFor(host, args)
    const [objects, nodes, pods] = await Promise.all([
      getManaged<SystemObject>(client, namespace, [
        ...configMaps,
        'deployment/coredns',
        'daemonset/kube-proxy',
      ]),
      list(client, 'nodes'),
      list(client, 'pods', { namespace, labelSelector: 'component=kube-apiserver,tier=control-plane' }),
    ])
    const defaults = await host.query(defaultsScript({ bin: args.bin }))
    const kubelets = await readKubelets({ ...client, timeout: args.timeout / 6 }, args.kubelets ? nodes : [])
    const reading = readCluster({ objects, nodes, pods, defaults: outputText(defaults.stdout), kubelets })
    if (reading === null)
      throw new ModuleFailure('the cluster has no ClusterConfiguration in the ConfigMap kubeadm-config')
    return maskSecrets(reading)
  },
  diff: () => undefined,
  apply: async () => ({}),
  result: (_args, reading) => ({ ...reading }),
})
