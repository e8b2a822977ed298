import { defineControl, z } from 'tsplay'
import { textList } from 'tsplay/kit'
import { unusedVariables, unusedVariablesText } from '../lib/foreign-variables.js'

export const k3sUnusedVariablesModule = defineControl({
  name: 'k3s_unused_variables',
  doc: {
    summary: 'Warn about variables of other k3s playbooks that have no effect here',
    description: 'Returns `unused`: each name with its replacement.',
    examples: ['- k3s_unused_variables: { names: [kube_vip_tag_version, k3s_version] }'],
  },
  args: z.strictObject({ names: textList.describe('Names of all defined variables.') }),
  once: true,
  readOnly: true,
  run({ names }) {
    const unused = unusedVariables(names)
    const hasUnused = Object.keys(unused).length > 0
    return { fields: { unused }, ...(hasUnused ? { says: `warning: ${unusedVariablesText(unused)}` } : {}) }
  },
})
