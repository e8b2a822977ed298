import { defineModule, z } from 'tsplay'
import { outputLines, seconds, shellScript } from 'tsplay/kit'
import { kubeadmScript, readOthers } from 'tsplay/roles/lib/ownership/installations.js'
import { readInstallation } from 'tsplay/roles/lib/ownership/k3s/read.js'
import { installationScript } from 'tsplay/roles/lib/ownership/k3s/script.js'

const separator = 'end of k3s'

const probe = shellScript(
  'kube_installation',
  'probe',
  ['time_limit'],
  `PATH=$PATH:/usr/local/sbin:/usr/local/bin:/usr/sbin:/sbin
found=$(
${installationScript}
echo '${separator}'
${kubeadmScript}
)
printf '%s\\n' "$found"`,
)

export const kubeInstallation = defineModule({
  name: 'kube_installation',
  doc: {
    summary: 'Read which Kubernetes a host has, and the identity of its cluster',
    description:
      'Returns `k3s`, which equals `facts.k3s`, `kubeadm`, in `other` the name of any other distribution, `hostname` and `machine_id`. Needs root, and changes nothing.',
    examples: ['- kube_installation: {}\n  register: kube_installation'],
  },
  args: z.strictObject({
    gather_timeout: seconds
      .default(30)
      .describe('As in `setup`: k3s gets a third of it to print its release.'),
  }),
  canPrefetch: true,
  ignoresLock: true,
  neverChanges: true,
  async probe(host, args) {
    const script = probe({ time_limit: `${Math.ceil(args.gather_timeout)}` })
    const lines = outputLines((await host.query(script)).stdout)
    const end = lines.indexOf(separator)
    return { k3s: readInstallation(lines.slice(0, end)), ...readOthers(lines.slice(end + 1)) }
  },
  diff: () => undefined,
  apply: async () => ({}),
  result: (_args, found) => found,
})
