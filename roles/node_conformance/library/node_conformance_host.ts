import { defineModule, ModuleFailure, type ProbeHost, z } from 'tsplay'
import { commandText, fromYaml, outputLines, outputText, shellScript } from 'tsplay/kit'
import { flagOf, type KubeletFiles, readKubelet } from 'tsplay/roles/lib/host/conformance/kubelet.js'

const probeScript = shellScript(
  'node-conformance-host',
  'probe',
  [],
  `for path in /etc/kubernetes/kubelet.conf /var/lib/rancher/k3s/agent /var/lib/rancher/k3s/server /var/lib/rancher/rke2; do
  [ ! -e "$path" ] || echo "cluster $path"
done
docker version >/dev/null 2>&1 || echo 'lacks a running Docker'
command -v crictl >/dev/null || echo 'lacks crictl'
pid=$(systemctl show --property MainPID --value kubelet 2>/dev/null)
if [ "\${pid:-0}" = 0 ]; then echo 'lacks a running service kubelet'; else tr '\\0' '\\n' <"/proc/$pid/cmdline" | sed 's/^/arg /'; fi
cat /proc/net/tcp /proc/net/tcp6 2>/dev/null | awk '$4 == "0A" { sub(/.*:/, "", $2); print "port " $2 }'
date -u '+time %Y%m%dT%H%M%SZ'`,
)

const read = shellScript('node-conformance-read', 'probe', ['path'], 'cat -- "$path"')
const isDirectory = shellScript('node-conformance-directory', 'probe', ['path'], '[ -d "$path" ]')

async function readYaml(host: ProbeHost, path: string | undefined): Promise<object> {
  if (path === undefined) return {}
  return fromYaml(outputText((await host.query(read({ path }))).stdout)) ?? {}
}

const createCheckFailure = (problem: string) =>
  new ModuleFailure([problem]).coded('unfit-host').concluding('Nothing was changed')

export const nodeConformanceHostModule = defineModule({
  name: 'node_conformance_host',
  doc: {
    summary: 'Check that a host can run the node conformance test',
    description:
      'Fails if the host is in a cluster, or lacks Docker, crictl or a kubelet for the test. Returns `manifests` (the directory of static ' +
      'pods), `runtime` (the socket of the runtime) and `time`. Changes nothing.',
    examples: ['- node_conformance_host: {}\n  register: conformance_host'],
  },
  args: z.strictObject({}),
  async probe(host) {
    const lines = outputLines((await host.query(probeScript({}, { timeoutMs: 60_000 }))).stdout)
    const valuesOf = (key: string) =>
      lines.filter((line) => line.startsWith(`${key} `)).map((line) => line.slice(key.length + 1))
    const [[cluster], missing, argv] = [valuesOf('cluster'), valuesOf('lacks'), valuesOf('arg')]
    if (cluster !== undefined)
      throw createCheckFailure(
        `this host is in a cluster (it has ${cluster}), which the test would disturb: use ${commandText('verify')} there`,
      )
    if (missing.length > 0)
      throw createCheckFailure(
        `the test needs ${missing.join(', ')}: see the README of the role node_conformance`,
      )
    const kubeconfig: { clusters?: { cluster?: { server?: string } }[] } = await readYaml(
      host,
      flagOf(argv, 'kubeconfig'),
    )
    const config: KubeletFiles['config'] = await readYaml(host, flagOf(argv, 'config'))
    const kubelet = readKubelet({
      argv,
      config,
      servers: (kubeconfig.clusters ?? []).flatMap((entry) => entry.cluster?.server ?? []),
      listening: valuesOf('port').map((hex) => Number.parseInt(hex, 16)),
    })
    if ('problem' in kubelet) throw createCheckFailure(kubelet.problem)
    if ((await host.run(isDirectory({ path: kubelet.manifests }))).code !== 0)
      throw createCheckFailure(`the test needs the directory of static pods: create ${kubelet.manifests}`)
    return { ...kubelet, time: valuesOf('time')[0] }
  },
  neverChanges: true,
  diff: () => undefined,
  result: (_, found) => found,
  apply: async () => ({}),
})
