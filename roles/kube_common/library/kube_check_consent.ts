import { defineControl, ModuleFailure, z } from 'tsplay'
import { consents, standingConsent } from 'tsplay/roles/lib/inventory/consent.js'

export const kubeCheckConsent = defineControl({
  name: 'kube_check_consent',
  doc: {
    summary: 'Refuse consent in the variables of groups that the run has created',
    description: 'The checks before a run do not see `group_vars/k8s_cluster` of a kubespray inventory.',
    examples: ['- kube_check_consent: {}'],
  },
  args: z.strictObject({}),
  readOnly: true,
  run(_, { scope }) {
    const problems = [...consents.keys()].flatMap((name) => {
      const isOfGroup = scope.explain?.(name)?.winner.origin.layer.includes('-group-vars')
      const found = isOfGroup && standingConsent(name, scope.lookup(name)?.value)
      return found ? `${found.message}: ${found.hint}` : []
    })
    if (problems.length > 0) throw new ModuleFailure(problems).coded('wrong-setting')
    return {}
  },
})
