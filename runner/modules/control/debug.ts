import { z } from 'zod'
import { Float } from '../../expression/float.js'
import { defineControl } from './control.js'

export const debugModule = defineControl({
  name: 'debug',
  doc: {
    summary: 'Print a message or a variable',
    examples: ['- debug: { msg: "joined <%= groups.agent.length %> agents" }', '- debug: { var: facts.os }'],
  },
  args: z
    .strictObject({
      msg: z.unknown().optional().describe('Message or other value to print.'),
      var: z.unknown().optional().describe('Expression whose value is printed.'),
      verbosity: z.coerce
        .number()
        .int()
        .nonnegative()
        .default(0)
        .describe('Print only at this verbosity (number of `-v`) or higher.'),
    })
    .refine((args) => args.msg === undefined || args.var === undefined, 'set either msg or var'),
  readOnly: true,
  expressions: ['var'],
  run(args, { verbosity }) {
    if (args.verbosity > verbosity) {
      const reason = 'Verbosity threshold not met.'
      return { skipped: reason, fields: { skipped: true, skipped_reason: reason } }
    }
    if (args.var !== undefined)
      return { fields: { value: args.var, msg: args.var }, says: toDisplayValue(args.var) }
    const msg = args.msg === undefined ? 'Hello world!' : args.msg
    return { fields: { msg }, says: toDisplayValue(msg) }
  },
})

const toDisplayValue = (value: unknown): unknown => (value instanceof Float ? String(value) : value)
