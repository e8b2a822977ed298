import { defineModule, z } from 'tsplay'
import { copy, path, text } from 'tsplay/kit'
import { firstConfigsText } from 'tsplay/roles/lib/objects/first-configs.js'
import { kubeObject } from 'tsplay/roles/lib/objects/input/source.js'

const args = z.strictObject({
  dest: path.describe('The file in the manifest directory of k3s.'),
  configs: z.array(kubeObject).describe('The HelmChartConfigs.'),
  k3s_release: text.nullable().default(null).describe('The version of k3s.'),
})

type Args = z.output<typeof args> & {
  /** The arguments of `copy`. Added by `prepare`, so that no variable has the encoded secrets. */
  readonly file?: z.output<typeof copy.args>
}

export const kubeFirstConfigsModule = defineModule({
  name: 'kube_first_configs',
  doc: {
    summary: 'Write the HelmChartConfigs that k3s applies at its first start',
    description: 'Values that contain a secret go into a Secret in the same file, as with `kube_objects`.',
    examples: [
      '- kube_first_configs: { dest: /var/lib/rancher/k3s/server/manifests/first.yaml, configs: [] }',
    ],
  },
  args: args as z.ZodType<Args>,
  async prepare(given: Args, controller): Promise<Args> {
    const variables = controller.decryption?.variables() ?? []
    const content = firstConfigsText(given.configs, variables, given.k3s_release)
    const file = await copy.prepare!(copy.args.parse({ content, dest: given.dest, mode: '0600' }), controller)
    return { ...given, file }
  },
  probe: (host, { file }) => copy.probe(host, file!),
  diff({ file }, state) {
    const change = copy.diff(file!, state)
    return change && { ...change, differences: [] }
  },
  apply: (host, { file }, change) => copy.apply(host, file!, change),
})
