import { defineControl, z } from 'tsplay'
import { textList } from 'tsplay/kit'
import { otherInstallers, technoTim } from 'tsplay/roles/kube_inventory/lib/installer-variables.js'

/** Early copies of k3s_cluster call this module, and do not contain it. */
export const k3sUnusedVariablesModule = defineControl({
  name: 'k3s_unused_variables',
  doc: {
    summary: 'Warn about variables of other k3s playbooks that have no effect here',
    examples: ['- k3s_unused_variables: { names: [kube_vip_tag_version, k3s_version] }'],
  },
  args: z.strictObject({ names: textList.describe('Names of all defined variables.') }),
  once: true,
  readOnly: true,
  run({ names }) {
    // Those copies have a variable k3s_state of their own.
    const entries = [...technoTim, ...otherInstallers].filter(
      ([name]) => name !== 'k3s_state' && names.includes(name),
    )
    const unused = Object.fromEntries(entries.map(([name, { instead }]) => [name, instead]))
    const says = `warning: these variables belong to other playbooks and have no effect: ${Object.keys(unused).join(', ')}`
    return { fields: { unused }, ...(entries.length > 0 && { says }) }
  },
})
