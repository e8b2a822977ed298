import { defineModule, ModuleFailure, z } from 'tsplay'
import { bool, outputLines, path, seconds, shellScript, yesNo } from 'tsplay/kit'
import { readCluster } from 'tsplay/roles/lib/kubeadm/adopt/cluster.js'
import { maskSecrets } from 'tsplay/roles/lib/kubeadm/adopt/secrets.js'
import { emitFunctions, readTexts } from 'tsplay/roles/lib/kubeadm/node-files.js'
import { kubectl, kubectlFunction, kubectlLine } from 'tsplay/roles/lib/kubernetes/args.js'

const listScript = shellScript(
  'kubeadm-cluster-settings',
  'probe',
  ['kubectl', 'bin', 'kubelets', 'limit', 'kubelet_limit'],
  `# shellcheck disable=SC2317 # not all functions are called
{
${kubectlFunction}${emitFunctions}}
PATH=$bin:$PATH
# answer KEY COMMAND...
answer() {
  key=$1
  shift
  cmd_output=$("$@") || exit 1
  printf '%s' "$cmd_output" | emit "$key"
}
get() {
  kube get "--request-timeout=$limit" --namespace kube-system --output json "$@"
}
answer objects get --ignore-not-found --show-managed-fields \\
  configmap/kubeadm-config configmap/kubelet-config configmap/kube-proxy deployment/coredns daemonset/kube-proxy
answer nodes get nodes
answer pods get pods --selector component=kube-apiserver,tier=control-plane
answer defaults kubeadm config print init-defaults --component-configs KubeletConfiguration,KubeProxyConfiguration
[ "$kubelets" = yes ] || exit 0
kube get nodes "--request-timeout=$limit" --no-headers | while read -r node status _; do
  case $status in Ready*) ;; *) continue ;; esac
  for page in configz debug/pprof/cmdline; do
    kube get "--request-timeout=$kubelet_limit" --raw "/api/v1/nodes/$node/proxy/$page" 2>/dev/null | emit "\${page##*/}/$node"
  done
done`,
)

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
    const script = listScript(
      {
        kubectl: kubectlLine(args.kubectl),
        bin: args.bin,
        kubelets: yesNo(args.kubelets),
        limit: `${Math.ceil(args.timeout)}s`,
        kubelet_limit: `${Math.ceil(args.timeout / 6)}s`,
      },
      { timeoutMs: args.timeout * 20_000 },
    )
    const { stdout } = await host.query(script)
    const reading = readCluster(readTexts(outputLines(stdout)))
    if (reading === null)
      throw new ModuleFailure('the cluster has no ClusterConfiguration in the ConfigMap kubeadm-config')
    return maskSecrets(reading)
  },
  diff: () => undefined,
  apply: async () => ({}),
  result: (_args, reading) => ({ ...reading }),
})
