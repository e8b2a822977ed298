import { defineControl, ModuleFailure, z } from 'tsplay'
import { problemText, reason, text } from 'tsplay/kit'

export const kubeRefuse = defineControl({
  name: 'kube_refuse',
  doc: {
    summary: 'Fail if a rule has found problems',
    description: 'For rules that apply before or after the plan is made.',
    examples: ['- kube_refuse: { problems: "<%= kubeOldDataProblems(kube_state, kube_servers) %>" }'],
  },
  args: z.strictObject({
    problems: z.array(reason).describe('What the rule has returned.'),
    outcome: text.optional().describe('The last sentence of the message.'),
  }),
  readOnly: true,
  run({ problems, outcome }) {
    if (problems.length === 0) return {}
    const failure = new ModuleFailure(problems, { problems: problems.map(problemText) })
    throw outcome === undefined ? failure : failure.concluding(outcome)
  },
})
