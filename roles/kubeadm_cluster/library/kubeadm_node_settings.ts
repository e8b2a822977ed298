import { defineModule, ModuleFailure, type ProbeHost, z } from 'tsplay'
import { outputLines, shellScript, withoutNul } from 'tsplay/kit'
import { generatorConfig } from 'tsplay/roles/lib/kubeadm/adopt/control-plane.js'
import { readNode } from 'tsplay/roles/lib/kubeadm/adopt/node.js'
import { obstaclesOf } from 'tsplay/roles/lib/kubeadm/adopt/obstacles.js'
import { maskSecrets } from 'tsplay/roles/lib/kubeadm/adopt/secrets.js'
import type { ClusterReading } from 'tsplay/roles/lib/kubeadm/adopt/types.js'
import { type Found, foundNode } from 'tsplay/roles/lib/kubeadm/found.js'
import { emitFunctions, nodeFilesScript, readTexts, type Texts } from 'tsplay/roles/lib/kubeadm/node-files.js'

const filesScript = shellScript(
  'kubeadm-node-files',
  'probe',
  [],
  `${nodeFilesScript}bin=\${kubelet%/*}
if [ "$bin" = /usr/bin ] && { dpkg -S "$kubelet" || rpm -qf "$kubelet"; } >/dev/null 2>&1; then echo yes | emit package; fi
"$bin/kubeadm" version --output short 2>/dev/null | emit kubeadm
set -- "$bin/kubeadm"
[ ! -e /etc/kubernetes/manifests/kube-apiserver.yaml ] ||
  set -- "$@" "$bin/kubectl" /etc/kubernetes/admin.conf /etc/kubernetes/pki/ca.key /etc/kubernetes/pki/front-proxy-ca.key
[ ! -e /etc/kubernetes/manifests/etcd.yaml ] || set -- "$@" /etc/kubernetes/pki/etcd/ca.key
for file; do [ -e "$file" ] || echo "$file"; done | emit missing`,
)

// A kubeadm dry run writes only under KUBEADM_INIT_DRYRUN_DIR, so this script does not change the host.
const generateScript = shellScript(
  'kubeadm-generate-manifests',
  'probe',
  ['bin', 'config'],
  `# shellcheck disable=SC2317 # not all functions are called
{
${emitFunctions}}
folder=$(mktemp -d) || exit 1
trap 'rm -rf -- "$folder"' EXIT
printf '%s\\n' "$config" >"$folder/config"
dry_run() {
  KUBEADM_INIT_DRYRUN_DIR=$folder "$bin/kubeadm" init phase "$@" --dry-run --config "$folder/config" >/dev/null </dev/null
}
dry_run control-plane all && dry_run etcd local || exit 1
find "$folder" -name '*.yaml' | while read -r file; do emit "/etc/kubernetes/manifests/\${file##*/}" <"$file"; done`,
)

async function generate(host: ProbeHost, cluster: ClusterReading, node: Found): Promise<Texts> {
  const { stdout } = await host.query(
    generateScript({ bin: node.bin, config: generatorConfig(cluster, node) }),
  )
  const texts = readTexts(outputLines(stdout))
  if (Object.keys(texts).length >= 3) return texts
  throw new ModuleFailure('the dry run of kubeadm wrote no manifests to compare with those of the server')
}

export const kubeadmNodeSettings = defineModule({
  name: 'kubeadm_node_settings',
  doc: {
    summary: 'Read the effective settings of a node that kubeadm has made',
    description:
      'Reads the unit of the kubelet with its drop-ins, environment files and configuration. On a server, it compares the static pods ' +
      'with those that kubeadm writes for the ConfigMap. Secrets in the result are masked. Changes nothing.',
    examples: ['- kubeadm_node_settings: { cluster: <%= cluster %> }\n  register: node'],
  },
  args: z.strictObject({
    cluster: withoutNul(z.looseObject({})).describe('The result of `kubeadm_cluster_settings`.'),
  }),
  async probe(host, args) {
    const cluster = args.cluster as unknown as ClusterReading
    const texts = readTexts(outputLines((await host.query(filesScript({}))).stdout))
    const node = foundNode(texts)
    const isComparable = node.server && obstaclesOf(texts, node, cluster).length === 0
    return maskSecrets(
      readNode(texts, node, cluster, isComparable ? await generate(host, cluster, node) : {}),
    )
  },
  diff: () => undefined,
  apply: async () => ({}),
  result: (_args, reading) => ({ ...reading }),
})
