import { z } from 'zod'
import { ModuleFailure } from '../kit/module.js'
import { defineControl } from './control.js'
import { message, reasonOf } from './fail.js'
import { problemArguments } from './problem.js'

export const assertModule = defineControl({
  name: 'assert',
  doc: {
    summary: 'Fail unless all conditions are true',
    examples: [
      `- assert:
    that:
      - groups.server.length % 2 === 1
    fail_msg: use an odd number of servers`,
    ],
  },
  args: z.strictObject({
    fail_msg: message.optional().describe('Message if a condition is false.'),
    msg: message.optional().describe('Alias of `fail_msg`.'),
    ...problemArguments,
    success_msg: message.optional().describe('Message if all conditions are true.'),
    quiet: z
      .boolean()
      .default(false)
      .describe('Accepted for compatibility: a true assertion is always quiet.'),
  }),
  readOnly: true,
  conditions: ['that'],
  run(args, control) {
    const assertion = control.firstFalse('that')
    if (assertion === undefined) return { fields: { msg: args.success_msg ?? 'All assertions passed' } }
    throw new ModuleFailure(reasonOf(args.fail_msg ?? args.msg ?? `assertion failed: ${assertion}`, args), {
      assertion,
      evaluated_to: false,
    })
  },
})
