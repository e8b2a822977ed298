import { defineControl, ModuleFailure, z } from 'tsplay'
import { path, wrongSetting } from 'tsplay/kit'
import { drainArgs } from 'tsplay/roles/kube_modules/lib/node-args.js'

export const kubeDrainCheckModule = defineControl({
  name: 'kube_drain_check',
  doc: {
    summary: 'Check the drain options and the hooks of a node, before any node is changed',
    examples: ['- kube_drain_check: { k3s_drain: { timeout: 60 } }'],
  },
  args: z.strictObject({
    k3s_drain: drainArgs.describe('As `drain` of `k8s_node`.'),
    hooks: z
      .record(z.string(), path)
      .default({})
      .describe('Task files on the controller, by the names of their variables.'),
  }),
  readOnly: true,
  async run({ hooks }, { files }) {
    for (const [name, file] of Object.entries(hooks))
      await files.readFile(file).catch(() => {
        throw new ModuleFailure(
          wrongSetting(
            name,
            `${name}: cannot read ${file}`,
            'Create the file, or correct its path. Relative paths start in the directory of the inventory',
          ),
        )
      })
    return {}
  },
})
