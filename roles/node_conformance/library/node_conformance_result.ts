import { defineControl, ModuleFailure, z } from 'tsplay'
import { text } from 'tsplay/kit'
import { judge } from 'tsplay/roles/lib/host/conformance/result.js'

export const nodeConformanceResultModule = defineControl({
  name: 'node_conformance_result',
  doc: {
    summary: 'Judge the output of a node conformance test',
    description: 'Fails unless at least one test ran, and all passed.',
    examples: [
      '- node_conformance_result: { output: "<%= conformance_run.stdout %>", saved: conformance/node-1 }',
    ],
  },
  args: z.strictObject({
    output: text.describe('The exit code of the test, and its lines of summary.'),
    saved: text.describe('The directory of the results, for the message.'),
  }),
  readOnly: true,
  run({ output, saved }) {
    const { passed, text } = judge(output)
    const message = `${text}. See ${saved}/output.log`
    if (!passed) throw new ModuleFailure(message).coded('test-failed')
    return { says: message }
  },
})
