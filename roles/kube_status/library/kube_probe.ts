import { defineModule, z } from 'tsplay'
import { bool, joinWords, outputText, path, seconds, text } from 'tsplay/kit'
import { gatewayCommand } from 'tsplay/roles/lib/cluster/datastore/etcd-gateway.js'
import { kubectl } from 'tsplay/roles/lib/kubernetes/args.js'
import { parseProbe, probeScript } from 'tsplay/roles/lib/status/probe.js'

/** The directories that a node writes to, whatever its distribution. */
const commonPaths = ['/', '/var/log', '/var/lib/kubelet']
const runtimePaths: Readonly<Record<string, string>> = {
  containerd: '/var/lib/containerd',
  docker: '/var/lib/docker',
  crio: '/var/lib/containers',
}

export const kubeProbe = defineModule({
  name: 'kube_probe',
  doc: {
    summary: 'Read the evidence for a diagnosis from a node',
    description:
      'Returns `probe`, for the module `kube_status`: disks, addresses, the runtime, the control plane, etcd and recent errors. Changes nothing.',
    examples: [
      '- kube_probe: { distribution: kubeadm, unit: kubelet, runtime: containerd, data_dir: /var/lib/kubelet, datastore: /var/lib/etcd, pki: /etc/kubernetes/pki }',
    ],
  },
  args: z.strictObject({
    distribution: z.enum(['k3s', 'kubeadm']).describe('The distribution.'),
    unit: text.describe('The service of the node.'),
    runtime: text.describe('The container runtime.'),
    data_dir: path.describe('The data directory of the distribution.'),
    datastore: path.describe('The directory of the datastore.'),
    pki: path.describe('The directory with the CAs of a server.'),
    etcd: bool.default(false).describe('Whether the host runs etcd.'),
    kubectl,
    timeout: seconds.default(5).describe('Time limit of the request to etcd, in seconds.'),
  }),
  async probe(
    host,
    { distribution, unit, runtime, data_dir: dataDir, datastore, pki, etcd, kubectl, timeout },
  ) {
    const runtimePath = runtimePaths[runtime]
    const values = {
      unit,
      paths: joinWords([...commonPaths, dataDir, datastore, ...(runtimePath ? [runtimePath] : [])]),
      datastore,
      runtime: runtimePath ? runtime : '',
      gateway: etcd ? gatewayCommand(distribution, kubectl, pki) : '',
      limit: String(Math.ceil(timeout)),
    }
    return { probe: parseProbe(outputText((await host.query(probeScript(values))).stdout)) }
  },
  neverChanges: true,
  diff: () => undefined,
  apply: async () => ({}),
  result: (_args, found) => found,
})
