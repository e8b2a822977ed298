import { defineControl, ModuleFailure, z } from 'tsplay'
import { didYouMean, type Problem, path, wrongSetting } from 'tsplay/kit'
import { drainArgs } from 'tsplay/roles/lib/kubernetes/node-args.js'

const setting = 'cluster_drain'
const optionNames = Object.keys(drainArgs.shape)

function optionProblems(issue: z.core.$ZodIssue): Problem[] {
  if (issue.code !== 'unrecognized_keys') {
    const key = String(issue.path[0])
    return [wrongSetting({ setting, path: [key] }, `${key} in ${setting} is invalid: ${issue.message}`)]
  }
  return issue.keys.map((key) => {
    const guess = didYouMean(key, optionNames)
    const remedy = guess ? `Write ${guess}` : `Choose from ${optionNames.join(', ')}`
    return wrongSetting({ setting, path: [key] }, `${setting} has no option '${key}'`, remedy)
  })
}

export const kubeDrainCheckModule = defineControl({
  name: 'kube_drain_check',
  doc: {
    summary: 'Check the drain options and the hooks of a node, before any node is changed',
    examples: ['- kube_drain_check: { drain: { timeout: 60 } }'],
  },
  args: z.strictObject({
    drain: z.record(z.string(), z.unknown()).describe('As `drain` of `k8s_node`.'),
    hooks: z
      .record(z.string(), path)
      .default({})
      .describe('Task files on the controller, by the names of their variables.'),
  }),
  readOnly: true,
  async run({ drain: options, hooks }, { files }) {
    const problems = drainArgs.safeParse(options).error?.issues.flatMap(optionProblems)
    if (problems) throw new ModuleFailure(problems)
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
