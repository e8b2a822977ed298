import { defineControl, ModuleFailure, z } from 'tsplay'
import { problemText, reason } from 'tsplay/kit'

export const kubeRefuse = defineControl({
  name: 'kube_refuse',
  doc: {
    summary: 'Fail if a rule has found problems',
    description: 'For rules that apply before or after the plan is made.',
    examples: ['- kube_refuse: { problems: "<%= kubeOldDataProblems(kube_state, kube_servers) %>" }'],
  },
  args: z.strictObject({ problems: z.array(reason).describe('What the rule has returned.') }),
  readOnly: true,
  run({ problems }) {
    if (problems.length > 0) throw new ModuleFailure(problems, { problems: problems.map(problemText) })
    return {}
  },
})
