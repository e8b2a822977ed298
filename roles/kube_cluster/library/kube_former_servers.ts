import { defineModule, ModuleFailure, type ProbeHost, z } from 'tsplay'
import {
  joinWords,
  outputLines,
  outputText,
  path,
  refusal,
  seconds,
  shellScript,
  text,
  withCode,
} from 'tsplay/kit'
import { endpointOf } from 'tsplay/roles/lib/cluster/address.js'
import { kubectl, kubectlLine } from 'tsplay/roles/lib/kubernetes/args.js'

const readScript = shellScript('kube-saved-servers', 'probe', ['file'], '[ ! -e "$file" ] || cat -- "$file"')

/** A missing client must not look like a dead server. */
const askScript = shellScript(
  'kube-former-servers',
  'probe',
  ['client', 'urls', 'before', 'after'],
  `ask() { eval "$client \\"\\$1\\""; }
eval "set -- $client"
[ -z "$urls" ] || command -v "$1" >/dev/null 2>&1 || { echo "$1 is missing, so the former servers cannot be asked" >&2; exit 1; }
eval "set -- $urls"
for url; do
  { ask "$before$url$after" </dev/null >/dev/null 2>&1 && echo "$url"; } &
done
wait`,
)

/** Returns the URLs of the servers that an agent of k3s has seen. k3s ignores a damaged file too. */
async function savedServers(host: ProbeHost, dataDir: string): Promise<string[]> {
  const { stdout } = await host.query(
    readScript({ file: `${dataDir}/agent/etc/k3s-agent-load-balancer.json` }),
  )
  try {
    return JSON.parse(outputText(stdout)).ServerAddresses.map((address: string) => `https://${address}`)
  } catch {
    return []
  }
}

const k3sRequest = (command: string, dataDir: string, limit: number) => ({
  client: `${command} ${joinWords([
    '--kubeconfig=/dev/null',
    `--certificate-authority=${dataDir}/agent/server-ca.crt`,
    `--client-certificate=${dataDir}/agent/client-kubelet.crt`,
    `--client-key=${dataDir}/agent/client-kubelet.key`,
    `--request-timeout=${limit}s`,
    ...['get', '--raw', '/readyz'],
  ])}`,
  before: '--server=',
  after: '',
})

/** An agent of kubeadm has no kubectl. */
const kubeadmRequest = (ca: string, dataDir: string, limit: number) => ({
  client: joinWords([
    ...['curl', '-fs', '--globoff', '--noproxy', '*', '--max-time', String(limit)],
    ...['--cacert', ca, '--cert', `${dataDir}/pki/kubelet-client-current.pem`],
  ]),
  before: '',
  after: '/readyz',
})

export const kubeFormerServers = defineModule({
  name: 'kube_former_servers',
  doc: {
    summary: 'Check that an agent reaches no working server that a restore would leave running',
    description: 'Runs on an agent, with the certificate of its kubelet. Changes nothing.',
    examples: [
      '- kube_former_servers: { distribution: k3s, data_dir: /var/lib/rancher/k3s, url: "https://192.0.2.11:6443", stopped: [192.0.2.21] }',
    ],
  },
  args: z.strictObject({
    distribution: z.enum(['k3s', 'kubeadm']).describe('The distribution.'),
    data_dir: path.describe('Its data directory.'),
    url: text.nullable().describe('The URL that the agent joins.'),
    stopped: z.array(text).describe('The addresses of the servers that the restore stops.'),
    kubectl,
    ca: path.default('/etc/kubernetes/pki/ca.crt').describe('With kubeadm, the CA of the cluster.'),
    timeout: seconds.default(5).describe('Time limit of each request, in seconds.'),
  }),
  async probe(host, { distribution, data_dir: dataDir, url, stopped, kubectl, ca, timeout }) {
    const isK3s = distribution === 'k3s'
    const known = new Set([
      ...(url === null ? [] : [url]),
      ...(isK3s ? await savedServers(host, dataDir) : []),
    ])
    const urls = [...known].filter((each) => !stopped.includes(endpointOf(each)?.host ?? ''))
    const limit = Math.ceil(timeout)
    const request = isK3s
      ? k3sRequest(kubectlLine(kubectl), dataDir, limit)
      : kubeadmRequest(ca, dataDir, limit)
    const values = { ...request, urls: joinWords(urls) }
    const working = outputLines((await host.query(askScript(values))).stdout).sort()
    if (working.length === 0) return {}
    const problem = refusal(
      `the cluster still works at ${working.join(', ')}, which the restore would not stop, so there would be two clusters`,
      'To keep that cluster, list its servers in the inventory',
      { text: 'Otherwise turn them off, and repeat the command', repeat: true },
    )
    throw new ModuleFailure(withCode('former-server', problem)).concluding('Nothing was changed')
  },
  neverChanges: true,
  diff: () => undefined,
  apply: async () => ({}),
})
