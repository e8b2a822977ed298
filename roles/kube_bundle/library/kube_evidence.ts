import { defineModule, z } from 'tsplay'
import { outputText, path, Secret, seconds } from 'tsplay/kit'
import { collectScript } from 'tsplay/roles/lib/status/bundle/collect.js'

export const kubeEvidence = defineModule({
  name: 'kube_evidence',
  doc: {
    summary: 'Read the versions, settings and recent logs of a node',
    description: 'Returns `evidence`, which is secret, for the module `kube_bundle`. Changes nothing.',
    examples: [
      '- kube_evidence: { config: /etc/rancher/k3s, data: /var/lib/rancher/k3s }\n  register: found',
    ],
  },
  args: z.strictObject({
    config: path.describe('The directory with the settings of the distribution.'),
    data: path.describe('Its data directory.'),
    bin: path.default('/usr/local/bin').describe('The directory of its programs.'),
    timeout: seconds.default(10).describe('Time limit of each command, in seconds.'),
  }),
  async probe(host, { config, data, bin, timeout }) {
    const values = { config, data, bin, limit: `${Math.ceil(timeout)}` }
    const { stdout } = await host.run(collectScript(values, { timeoutMs: timeout * 12_000 }))
    return { evidence: new Secret(outputText(stdout)) }
  },
  neverChanges: true,
  diff: () => undefined,
  apply: async () => ({}),
  result: (_args, found) => found,
})
